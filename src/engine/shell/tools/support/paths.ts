/** Paths as users type them. */

export const joinPath = (directory: string, name: string): string =>
  directory.endsWith('/') ? directory + name : `${directory}/${name}`;

/** As basename(1). */
export const baseName = (typed: string): string =>
  typed.split('/').findLast((name) => name !== '') ?? typed.slice(0, 1);

/** As dirname(1). */
export function directoryName(typed: string): string {
  const names = typed.split('/');
  const last = names.findLastIndex((name) => name !== '');
  const parent = names.findLastIndex((name, i) => i < last && name !== '');
  return names.slice(0, parent + 1).join('/') || (typed.startsWith('/') ? '/' : '.');
}

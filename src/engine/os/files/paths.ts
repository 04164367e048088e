/** An empty name, `.` or `..` in a path. */
const REDUNDANT_NAME = /\/\.{0,2}(?:\/|$)/;

/** An absolute path without `.`, `..` and double slashes. */
export function absolute(path: string, cwd: string): string {
  if (path.startsWith('/') && !REDUNDANT_NAME.test(path)) return path;
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export const parentOf = (path: string): string => path.slice(0, Math.max(1, path.lastIndexOf('/')));

/** The prefix that all paths in a directory share. */
export const prefixOf = (directory: string): string => (directory === '/' ? '/' : `${directory}/`);

export const isWithin = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(prefixOf(directory));

/** Translates other pattern languages to the syntax of `compilePattern`. */

/** A pattern that matches exactly this text. */
export const escapePattern = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** A glob of Go's path/filepath: `*` and `?` stop at a slash, and `[…]` is a class. */
export const fromPathGlob = (glob: string): string =>
  `^${glob
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replaceAll('*', '[^/]*')
    .replaceAll('?', '[^/]')}$`;

/** In a POSIX basic expression, `|(){}+?` are literal unless escaped, and so is a leading `*`. */
const fromBasic = (source: string): string =>
  source.replace(/\\[^]|^\*|[|(){}+?]/g, (token) =>
    token.length === 1 ? `\\${token}` : /[|(){}+?]/.test(token) ? token.slice(1) : token,
  );

/** A pattern of grep or sed. `has` tells whether a flag is set: `E`, `F`, `P`, `w` or `x`. */
export function fromGrep(source: string, has: (flag: string) => boolean): string {
  const extended = has('E') || has('P') ? source : fromBasic(source);
  const pattern = has('F')
    ? escapePattern(source)
    : extended.replace(/\\[^]/g, (escape) => (/[<>]/.test(escape) && !has('P') ? '\\b' : escape));
  if (has('w')) return `\\b(?:${pattern})\\b`;
  return has('x') ? `^(?:${pattern})$` : pattern;
}

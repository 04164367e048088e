/** Translates other pattern languages to the syntax of `compilePattern`. */

/** A pattern that matches exactly this text. */
export const escapePattern = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** A glob of Go's path/filepath: `*` and `?` stop at a slash, and `[…]` is a class. */
export const fromPathGlob = (glob: string): string =>
  `^${glob
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replaceAll('*', '[^/]*')
    .replaceAll('?', '[^/]')}$`;

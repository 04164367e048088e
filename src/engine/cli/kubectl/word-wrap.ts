/** Wraps text at spaces to a given width. */

const SPACE = /[\t-\r \u0085\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]/;

/**
 * Breaks lines at spaces, so that they have at most `width` characters where their words allow it. Models github.com/mitchellh/go-wordwrap, by which
 * kubectl wraps: spaces at a break are dropped, all others stay as they are.
 */
export function wrapWords(text: string, width: number): string {
  let out = '';
  let line = 0;
  let spaces = '';
  let word = '';
  const flush = (): void => {
    out += spaces + word;
    line += spaces.length + word.length;
    spaces = '';
    word = '';
  };
  for (const char of text) {
    if (char === '\n') {
      if (word === '' && line + spaces.length > width) spaces = '';
      flush();
      out += char;
      line = 0;
    } else if (SPACE.test(char)) {
      if (word !== '') flush();
      spaces += char;
    } else {
      word += char;
      if (line + spaces.length + word.length > width && word.length < width) {
        out += '\n';
        line = 0;
        spaces = '';
      }
    }
  }
  if (word === '' && line + spaces.length > width) return out;
  return out + spaces + word;
}

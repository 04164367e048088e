/**
 * Splits lines into arguments, and quotes arguments for output. Models add_param_to_argv in
 * iptables/xshared.c and xtables_save_string in libxtables/xtables.c.
 */

const BLANK = 32;
const TAB = 9;
const QUOTE = 34;

/** Where the quoted text that begins at `from` ends: at its closing quote, or at the end of the line. */
function quoteEnd(line: string, from: number): number {
  let at = from;
  while (at < line.length && line.charCodeAt(at) !== QUOTE) at += line[at] === '\\' ? 2 : 1;
  return Math.min(at, line.length);
}

/** Blanks part words; double quotes keep them together, and within them a backslash keeps the next letter. A closing quote ends its word. */
export function splitArgv(line: string): readonly string[] {
  const words: string[] = [];
  let start = 0;
  for (let at = 0; at <= line.length; at += 1) {
    const letter = at < line.length ? line.charCodeAt(at) : BLANK;
    if (letter === BLANK || letter === TAB) {
      if (at > start) words.push(line.slice(start, at));
      start = at + 1;
    } else if (letter === QUOTE) {
      const end = quoteEnd(line, at + 1);
      const inside = line.slice(at + 1, end);
      words.push(
        line.slice(start, at) + (inside.includes('\\') ? inside.replaceAll(/\\(.)/g, '$1') : inside),
      );
      at = end;
      start = end + 1;
    }
  }
  return words;
}

/** A word as iptables-save writes it: in quotes unless it has only letters, digits, `_` and `-`. */
export function quoted(word: string): string {
  return /^[\w-]+$/.test(word) ? word : `"${word.replaceAll(/["\\']/g, String.raw`\$&`)}"`;
}

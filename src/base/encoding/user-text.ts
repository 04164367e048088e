/** Text as it really arrives: saved by any editor or shell, or pasted from a web page. */

/** Spaces that look like U+0020: no-break, typographic and full-width. */
const SPACES = String.raw`\u00a0\u2000-\u200a\u202f\u205f\u3000`;
/** Soft hyphen, zero-width space, direction marks, word joiner and byte order mark. */
const INVISIBLES = String.raw`\u00ad\u200b\u200e\u200f\u2060\ufeff`;
const SPACE = new RegExp(`[${SPACES}]`);
const LOOKALIKES = new RegExp(`[${SPACES}${INVISIBLES}]`, 'g');

/** The characters strictly between two offsets, such as those of an opening and a closing quote. */
export type Span = readonly [after: number, before: number];

/** Finds the parts of a text that are data and must not change. It sees the text with ordinary spaces. */
export type LiteralFinder = (text: string) => Iterable<Span>;

export const hasLookalikes = (text: string): boolean => text.search(LOOKALIKES) >= 0;

/** Removes a byte order mark and turns CR and CRLF into LF. */
export const normalizeLines = (text: string): string =>
  text.replace(/^\ufeff/, '').replaceAll(/\r\n?/g, '\n');

/** Normalizes line ends. Outside literals, also turns lookalikes into spaces and drops invisible characters. */
export function normalizeText(raw: string, findLiterals: LiteralFinder = () => []): string {
  const text = normalizeLines(raw);
  if (!hasLookalikes(text)) return text;
  const replacement = (character: string) => (SPACE.test(character) ? ' ' : '');
  const plain = text.replaceAll(LOOKALIKES, replacement);
  const isLiteral = new Uint8Array(plain.length + 1);
  for (const [after, before] of findLiterals(plain)) isLiteral.fill(1, after + 1, before);
  let dropped = 0;
  return text.replaceAll(LOOKALIKES, (character, at: number) => {
    const isKept = isLiteral[at - dropped] === 1;
    if (replacement(character) === '') dropped += 1;
    return isKept ? character : replacement(character);
  });
}

const SHELL_TOKEN = /\\[^]|(?<!\S)#.*|('[^']*'|"[^"\\]*(?:\\[^][^"\\]*)*")|<<-?\s*['"]?([\w.]+)['"]?|\n/g;

/** The quoted strings and here-documents of a command line. */
export function* shellLiterals(text: string): Iterable<Span> {
  const tokens = new RegExp(SHELL_TOKEN);
  const delimiters: string[] = [];
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const [token, quoted, delimiter] = match;
    if (quoted !== undefined) yield [match.index, tokens.lastIndex];
    if (delimiter !== undefined) delimiters.push(delimiter);
    if (token !== '\n') continue;
    for (const end of delimiters.splice(0)) {
      const endLine = new RegExp(`^[ \\t]*${end.replaceAll('.', '\\.')}[ \\t]*$`, 'gm');
      endLine.lastIndex = tokens.lastIndex;
      const endAt = endLine.exec(text)?.index ?? text.length;
      yield [tokens.lastIndex - 1, endAt];
      tokens.lastIndex = endAt;
    }
  }
}

export const normalizeCommand = (line: string): string => normalizeText(line, shellLiterals);

/**
 * Texts in quotes as Go writes and reads them (package strconv; util/strutil/quote.go of Prometheus). Bytes that are no UTF-8 stand in a
 * text as lone surrogates U+DC80 … U+DCFF, one for each byte.
 */
import { lookupTable } from '../lookup.ts';

const ESCAPES: Readonly<Record<string, string>> = lookupTable({
  '\u0007': String.raw`\a`,
  '\b': String.raw`\b`,
  '\f': String.raw`\f`,
  '\n': String.raw`\n`,
  '\r': String.raw`\r`,
  '\t': String.raw`\t`,
  '\v': String.raw`\v`,
  '\\': '\\\\',
});
const PRINTABLE = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;
const PLAIN_TEXT = /^[ !#-[\]-~]*$/;
const FIRST_BYTE = 0xdc00;

function escaped(char: string, mark: string): string {
  if (char === mark) return `\\${mark}`;
  const short = ESCAPES[char];
  if (short !== undefined) return short;
  if (PRINTABLE.test(char)) return char;
  const code = char.codePointAt(0) as number;
  const byte = code >= FIRST_BYTE + 0x80 && code <= FIRST_BYTE + 0xff ? code - FIRST_BYTE : code;
  if (byte < 0x80 || byte !== code) return String.raw`\x${byte.toString(16).padStart(2, '0')}`;
  return code < 0x10000
    ? String.raw`\u${code.toString(16).padStart(4, '0')}`
    : String.raw`\U${code.toString(16).padStart(8, '0')}`;
}

/** Like strconv.Quote, and like fmt's %q of a text. */
export function quote(text: string): string {
  if (PLAIN_TEXT.test(text)) return `"${text}"`;
  return `"${Array.from(text, (char) => escaped(char, '"')).join('')}"`;
}

/** Like fmt's %q of a character. */
export function quoteChar(char: string): string {
  return `'${escaped(char, "'")}'`;
}

const SHORT: Readonly<Record<string, string>> = lookupTable({
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
});
const ESCAPE = /\\(?:([0-7]{3})|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|(.))/gsu;

/** What a text in quotes of either kind, or in backquotes, stands for. Its escapes must be sound. */
export function unquote(text: string): string {
  const inner = text.slice(1, -1);
  if (text.startsWith('`') || !inner.includes('\\')) return inner;
  return inner.replace(ESCAPE, (_, octal, hex, four, eight, char: string) => {
    if (char !== undefined) return SHORT[char] ?? char;
    return String.fromCodePoint(
      octal === undefined ? Number.parseInt(hex ?? four ?? eight, 16) : Number.parseInt(octal, 8),
    );
  });
}

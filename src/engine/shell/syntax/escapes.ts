/** Backslash escapes, as in `$'…'`, `echo -e` and `printf`, and quoting for output that a shell can read back. */
import { utf8Text } from '../../../base/encoding/utf8.ts';
import { lookupTable } from '../../../base/lookup.ts';

const LETTERS = lookupTable<string>({
  a: '\u0007',
  b: '\b',
  e: '\u001B',
  E: '\u001B',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
});

/** They differ in octal numbers (`\0101` or `\101`), in quotes, and in whether `\c` ends the output. */
const ESCAPES = {
  string: /\\([0-7]{1,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8}|[^])/g,
  echo: /\\(0[0-7]{0,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8}|[^])/g,
  argument: /\\(0?[0-7]{1,3}|x[\da-fA-F]{1,2}|[^])/g,
} as const;

export type EscapeStyle = keyof typeof ESCAPES;

const RAW_BYTE = 0xdc00;

export const characterOfByte = (byte: number): string =>
  String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE + byte);

function decodeOne(code: string, style: EscapeStyle): string | undefined {
  if (code.startsWith('0') || (style !== 'echo' && /^[1-7]/.test(code)))
    return characterOfByte(Number.parseInt(code, 8) & 255);
  if (code.length === 1)
    return LETTERS[code] ?? (style === 'string' && /['"?]/.test(code) ? code : undefined);
  const value = Number.parseInt(code.slice(1), 16);
  return code.startsWith('x') ? characterOfByte(value) : String.fromCodePoint(Math.min(value, 0x10_ff_ff));
}

/** `isCutOff` reports a `\c`, after which nothing more is printed. */
export function decodeEscapes(source: string, style: EscapeStyle): { text: string; isCutOff: boolean } {
  let [text, from, isCutOff] = ['', 0, false];
  for (const { 0: whole, 1: code = '', index } of source.matchAll(ESCAPES[style])) {
    text += source.slice(from, index);
    from = index + whole.length;
    isCutOff = code === 'c' && style !== 'string';
    if (isCutOff) break;
    text += decodeOne(code, style) ?? whole;
  }
  if (!isCutOff) text += source.slice(from);
  // Escaped bytes may add up to a UTF-8 character.
  const joined = text.replace(/[\uDC80-\uDCFF]{2,}/gu, (bytes) =>
    utf8Text(
      Array.from(bytes, (byte) => byte.charCodeAt(0) - RAW_BYTE),
      (byte) => RAW_BYTE + byte,
    ),
  );
  return { text: joined, isCutOff };
}

export const singleQuoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

export const quotedIfNeeded = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : singleQuoted(text);

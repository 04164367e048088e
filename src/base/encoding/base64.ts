/** Base64 (RFC 4648), in the standard alphabet and the URL-safe one. */
import { CODES_PER_CALL, utf8Bytes, utf8Text } from './utf8.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const URL_DIGITS = `${DIGITS.slice(0, 62)}-_`;
const DIGIT_BY_CODE = Int8Array.from({ length: 128 }, (_, code) =>
  Math.max(DIGITS.indexOf(String.fromCharCode(code)), URL_DIGITS.indexOf(String.fromCharCode(code))),
);

function encoded(bytes: ArrayLike<number>, digits: string, filler: string): string {
  const size = 4 * Math.ceil(bytes.length / 3);
  // Of the size that it will have: an array that grows is copied again and again.
  const codes = new Array<number>(Math.min(size, CODES_PER_CALL));
  let used = 0;
  // A text that grows digit by digit would stay a chain of its pieces, twenty times its size.
  let out = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const bits = ((bytes[i] ?? 0) << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0);
    codes[used++] = digits.charCodeAt(bits >> 18);
    codes[used++] = digits.charCodeAt((bits >> 12) & 63);
    codes[used++] = digits.charCodeAt((bits >> 6) & 63);
    codes[used++] = digits.charCodeAt(bits & 63);
    if (used < CODES_PER_CALL) continue;
    out += String.fromCharCode(...codes);
    used = 0;
  }
  if (used > 0) out += String.fromCharCode(...(used < codes.length ? codes.slice(0, used) : codes));
  const missing = (3 - (bytes.length % 3)) % 3;
  return missing === 0 ? out : out.slice(0, -missing) + filler.repeat(missing);
}

/** Bytes with the `=` at the end. */
export const base64 = (bytes: ArrayLike<number>): string => encoded(bytes, DIGITS, '=');

/** For URLs: `-` and `_`, and no `=`. */
export const base64Url = (bytes: ArrayLike<number>): string => encoded(bytes, URL_DIGITS, '');

/** Decodes unpadded digits of either alphabet. Undefined if there is any other character. */
export function fromBase64Url(text: string): readonly number[] | undefined {
  const bytes: number[] = [];
  let bits = 0;
  let count = 0;
  for (let i = 0; i < text.length; i += 1) {
    const digit = DIGIT_BY_CODE[text.charCodeAt(i)] ?? -1;
    if (digit < 0) return undefined;
    bits = ((bits << 6) | digit) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push((bits >> count) & 255);
  }
  return bytes;
}

const NOT_A_DIGIT = /[^A-Za-z0-9+/]/g;

/** Encodes the UTF-8 bytes of a text. */
export const encodeBase64 = (text: string): string => base64(utf8Bytes(text));

/** Decodes to UTF-8 text, skipping every character that is not in the standard alphabet. */
export const textOfBase64 = (text: string): string =>
  utf8Text(fromBase64Url(text.replace(NOT_A_DIGIT, '')) ?? []);

/** Decodes to UTF-8 text; undefined for invalid Base64. Line breaks are ignored and padding is optional. */
export function decodeBase64(text: string): string | undefined {
  const digits = text.replace(/[\r\n]/g, '').replace(/=+$/, '');
  return digits.length % 4 === 1 || digits.search(NOT_A_DIGIT) >= 0 ? undefined : textOfBase64(digits);
}

/** The error of Go's decoder, which requires padding. */
export function base64Error(text: string): string | undefined {
  const plain = text.replaceAll('\n', '').replaceAll('\r', '');
  for (let i = 0; i < plain.length; i += 1) {
    const c = plain[i] as string;
    const isCode =
      (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c === '+' || c === '/';
    if (!isCode && !(c === '=' && i >= plain.length - 2 && i % 4 >= 2))
      return `illegal base64 data at input byte ${i}`;
  }
  return plain.length % 4 === 0
    ? undefined
    : `illegal base64 data at input byte ${plain.length - (plain.length % 4)}`;
}

/** UTF-8 for the engine, which is compiled without TextEncoder and TextDecoder. */

export function utf8Bytes(text: string): Uint8Array {
  // Most text is ASCII, a byte for each unit.
  const plain = new Uint8Array(text.length);
  let size = 0;
  for (; size < text.length; size += 1) {
    const code = text.charCodeAt(size);
    if (code >= 0x80) break;
    plain[size] = code;
  }
  if (size === text.length) return plain;
  // A unit of UTF-16 takes three bytes at most: a pair of them takes four.
  const bytes = new Uint8Array(3 * text.length);
  bytes.set(plain.subarray(0, size));
  const continued = (code: number, shift: number) => {
    bytes[size++] = 0x80 | ((code >> shift) & 63);
  };
  for (let i = size; i < text.length; i += 1) {
    const code = text.codePointAt(i) as number;
    if (code < 0x80) {
      bytes[size++] = code;
    } else if (code < 0x800) {
      bytes[size++] = 0xc0 | (code >> 6);
      continued(code, 0);
    } else if (code < 0x10000) {
      bytes[size++] = 0xe0 | (code >> 12);
      continued(code, 6);
      continued(code, 0);
    } else {
      i += 1;
      bytes[size++] = 0xf0 | (code >> 18);
      continued(code, 12);
      continued(code, 6);
      continued(code, 0);
    }
  }
  return bytes.subarray(0, size);
}

/** The smallest code point that needs 1, 2 or 3 continuation bytes. Anything lower is an overlong form. */
const MIN_CODE_POINT = [0, 0x80, 0x800, 0x10000];

/** The code point that starts at `at` and its length in bytes; undefined for an invalid sequence. */
function codePointAt(
  bytes: ArrayLike<number>,
  at: number,
): readonly [code: number, length: number] | undefined {
  const first = bytes[at] as number;
  if (first < 0x80) return [first, 1];
  if (first < 0xc0 || first >= 0xf8) return undefined;
  const following = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : 1;
  let code = first & (0x3f >> following);
  for (let i = 1; i <= following; i += 1) {
    const byte = bytes[at + i] ?? 0;
    if (byte >> 6 !== 2) return undefined;
    code = (code << 6) | (byte & 63);
  }
  const isSurrogate = code >= 0xd800 && code < 0xe000;
  if (isSurrogate || code < (MIN_CODE_POINT[following] as number) || code > 0x10ffff) return undefined;
  return [code, following + 1];
}

/** As many arguments as every engine takes in one call. */
export const CODES_PER_CALL = 4096;

/** Decodes as Go does: each invalid byte is replaced on its own, by default with U+FFFD. */
export function utf8Text(bytes: ArrayLike<number>, replace: (byte: number) => number = () => 0xfffd): string {
  let text = '';
  const codes: number[] = [];
  for (let at = 0; at < bytes.length;) {
    const [code, length] = codePointAt(bytes, at) ?? [replace(bytes[at] as number), 1];
    if (codes.push(code) === CODES_PER_CALL) text += String.fromCodePoint(...codes.splice(0));
    at += length;
  }
  return text + String.fromCodePoint(...codes);
}

const BEYOND_ASCII = /[\u0080-\uffff]/;

/** How many bytes a text takes. */
export function utf8Size(text: string): number {
  let size = text.length;
  if (!BEYOND_ASCII.test(text)) return size;
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    if (code < 0x80) continue;
    // Both halves of a pair come by here: four bytes in all.
    size += code < 0x800 || (code >= 0xd800 && code < 0xe000) ? 1 : 2;
  }
  return size;
}

/** Converts between file contents (see `FileSystem`) and byte strings, which have one character for each byte. */
import { CODES_PER_CALL, utf8Bytes, utf8Text } from '../../../../base/encoding/utf8.ts';

const BEYOND_ASCII = /[\u0080-\uffff]/;
/** With the `u` flag, the first alternative matches only a surrogate that is not part of a pair. */
const NON_ASCII_RUN = /([\udc80-\udcff])|[\u0080-\udc7f\udd00-\u{10ffff}]+/gu;
const ESCAPE_BASE = 0xdc00;

export function byteStringOf(bytes: ArrayLike<number>): string {
  let text = '';
  for (let at = 0; at < bytes.length;) {
    const codes: number[] = [];
    while (at < bytes.length && codes.length < CODES_PER_CALL) codes.push(bytes[at++] as number);
    text += String.fromCharCode(...codes);
  }
  return text;
}

export function bytesOf(byteString: string): Uint8Array {
  const bytes = new Uint8Array(byteString.length);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = byteString.charCodeAt(i);
  return bytes;
}

export const toByteString = (text: string): string =>
  text.replace(NON_ASCII_RUN, (run, escaped?: string) =>
    escaped === undefined
      ? byteStringOf(utf8Bytes(run))
      : String.fromCharCode(run.charCodeAt(0) - ESCAPE_BASE),
  );

export const fromByteString = (byteString: string): string =>
  BEYOND_ASCII.test(byteString) ? utf8Text(bytesOf(byteString), (byte) => ESCAPE_BASE + byte) : byteString;

const UNITS = 'KMGTPE';

/** `10`, `4k`, `1MiB`, `2MB` or `3b` (blocks of 512), in bytes. Undefined for anything else. */
export function parseSize(text: string): number | undefined {
  const [, digits, unit, suffix] = /^(\d+)(?:([bckKmMgGTPE])(B|iB)?)?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  let size = Number(digits) * (unit === 'b' ? 512 : 1);
  for (let i = UNITS.indexOf(unit?.toUpperCase() ?? '-'); i >= 0; i -= 1)
    size *= suffix === 'B' ? 1000 : 1024;
  return Number.isSafeInteger(size) ? size : undefined;
}

/** `4.0K`, as `ls -h` and `du -h` print it. GNU rounds up; BusyBox always shows one decimal. */
export function humanSize(sizeInBytes: number, isGnu: boolean): string {
  let [value, unit] = [sizeInBytes, -1];
  for (; value >= 1024; unit += 1) value /= 1024;
  if (unit < 0) return String(value);
  if (!isGnu) return `${value.toFixed(1)}${UNITS[unit]}`;
  const tenths = Math.ceil(value * 10);
  return `${tenths < 100 ? (tenths / 10).toFixed(1) : Math.ceil(value)}${UNITS[unit]}`;
}

const CONTROL_ESCAPES = 'abtnvfr';

/** The control character for the letter of an escape such as `\n`, if it has one. */
const controlCharacter = (letter: string): string | undefined =>
  letter.length === 1 && CONTROL_ESCAPES.includes(letter)
    ? String.fromCharCode(7 + CONTROL_ESCAPES.indexOf(letter))
    : undefined;

/** Reads C's backslash escapes. Before any other character the backslash is dropped, or kept on request. */
export const unescapeText = (text: string, keepsBackslash = false): string =>
  text.replace(
    /\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|([^]))/g,
    (whole, octal?: string, hex?: string, other = '') => {
      const digits = octal ?? hex;
      if (digits !== undefined)
        return fromByteString(
          String.fromCharCode(Number.parseInt(digits, octal === undefined ? 16 : 8) & 255),
        );
      return controlCharacter(other) ?? (keepsBackslash && !'\\"/'.includes(other) ? whole : other);
    },
  );

export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

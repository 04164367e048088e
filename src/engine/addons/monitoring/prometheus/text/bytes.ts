/**
 * The exposition format is read byte by byte, and its errors show bytes. A byte text has one character for each byte; for plain ASCII it is
 * the text itself.
 */
import { utf8Bytes, utf8Text } from '../../../../../base/encoding/utf8.ts';

const ASCII = /^[\0-\u007F]*$/;

export function toByteText(text: string): string {
  if (ASCII.test(text)) return text;
  const bytes = utf8Bytes(text);
  let byteText = '';
  // In pieces: a call takes only so many arguments.
  for (let i = 0; i < bytes.length; i += 8192)
    byteText += String.fromCharCode(...bytes.subarray(i, i + 8192));
  return byteText;
}

/** Decodes a byte text. Invalid bytes become lone surrogates U+DC80 … U+DCFF, as `quote` expects. */
export function fromByteText(byteText: string): string {
  if (ASCII.test(byteText)) return byteText;
  const bytes = Array.from(byteText, (char) => char.charCodeAt(0));
  return utf8Text(bytes, (byte) => 0xdc00 + byte);
}

/** Whether a text that `fromByteText` gave holds bytes that are no UTF-8. */
export function hasForeignBytes(text: string): boolean {
  return /[\uDC80-\uDCFF]/u.test(text);
}

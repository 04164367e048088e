/** Converts between bytes and the engine's text, in which each byte that is not UTF-8 is a lone surrogate. */
import { isUtf8 } from 'node:buffer';
import { utf8Text } from '../../../base/encoding/utf8.ts';

const ESCAPE = 0xdc00;

export function textOf(bytes: Buffer): string {
  return isUtf8(bytes) ? bytes.toString() : utf8Text(bytes, (byte) => ESCAPE + byte);
}

export function bytesOf(text: string): Buffer {
  // `split` puts the captured runs at the odd indices.
  const pieces = text.split(/([\uDC80-\uDCFF]+)/u);
  return Buffer.concat(
    pieces.map((piece, i) =>
      i % 2 === 0
        ? Buffer.from(piece)
        : Buffer.from(Array.from(piece, (unit) => unit.charCodeAt(0) - ESCAPE)),
    ),
  );
}

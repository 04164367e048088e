/** A Markdown document in any encoding that the shared decoder reads. */
import { decodeWithEncoding, type TextEncoding } from '../../../src/base/encoding/decode-text.ts';
import { InputError } from './failure.ts';
import { encodeGb18030 } from './gb18030.ts';
import { type MarkedBlock, withFigures } from './marked-blocks.ts';

export interface Document {
  readonly bytes: Buffer;
  readonly text: string;
  readonly encoding: TextEncoding;
}

/** `orrery` in UTF-16 or UTF-32, when the file was read as something else. */
// oxlint-disable-next-line no-control-regex
const MISREAD_MARK = /o\0+r\0+r\0+e\0+r\0+y/;

const isUtf16 = (encoding: TextEncoding): boolean => encoding === 'utf-16le' || encoding === 'utf-16be';

export function documentOf(bytes: Buffer): Document {
  const { text, encoding } = decodeWithEncoding(bytes);
  if ((isUtf16(encoding) && bytes.length % 2 !== 0) || MISREAD_MARK.test(text))
    throw new InputError('The encoding of the file is unclear or mixed. Save it as UTF-8.');
  return { bytes, text, encoding };
}

/**
 * Only the figures are encoded. The rest is edited as code units, because GB18030 has characters that would come
 * back as other bytes. No encoding has the unit of a line ending inside a character.
 */
export function bytesWithFigures(
  { bytes, encoding }: Document,
  figures: ReadonlyMap<MarkedBlock, string>,
): Buffer {
  if (isUtf16(encoding)) {
    const ordered = (given: Buffer) => (encoding === 'utf-16be' ? Buffer.from(given).swap16() : given);
    return ordered(Buffer.from(withFigures(ordered(bytes).toString('utf16le'), figures), 'utf16le'));
  }
  const unitsOf = (text: string) =>
    (encoding === 'gb18030' ? encodeGb18030(text) : Buffer.from(text)).toString('latin1');
  return Buffer.from(withFigures(bytes.toString('latin1'), figures, unitsOf), 'latin1');
}

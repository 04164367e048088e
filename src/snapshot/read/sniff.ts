import { streamDecoder } from '../../base/encoding/decode-text.ts';
import { GzipError, unpacked } from './unpack.ts';

/** More than any file that the terminal or an editor would keep. */
export const SNIFFED_LENGTH = 4 * 2 ** 20;

/** The start of a file as text, also if it is compressed. */
export async function startOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  let start = '';
  let decode: ((bytes: Uint8Array) => string) | undefined;
  try {
    for await (const chunk of unpacked(chunks)) {
      decode ??= streamDecoder(chunk);
      start += decode(chunk.subarray(0, 2 * SNIFFED_LENGTH));
      if (start.length >= SNIFFED_LENGTH) break;
    }
  } catch (error) {
    if (!(error instanceof GzipError)) throw error;
  }
  return start;
}

/** A dumped folder also has logs, which can look like JSON. */
export const isDataFile = (path: string): boolean => /\.(?:json|ya?ml)(?:\.gz)?$/i.test(path);

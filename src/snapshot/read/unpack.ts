/** Decompresses gzip as it arrives, and passes other bytes through. */
import { Gunzip } from 'fflate';

/** gzip can expand a thousandfold, so small pieces keep each step short. */
const GZIP_PIECE_IN_BYTES = 8192;
/** Enough to recognize an encoding or an archive. */
const HEAD_IN_BYTES = 512;

export class GzipError extends Error {}

/** A pipe may deliver a few bytes at a time. */
async function* withWholeHead(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | undefined = new Uint8Array();
  for await (const chunk of chunks) {
    const all: Uint8Array = head?.length ? Uint8Array.from([...head, ...chunk]) : chunk;
    head = head && all.length < HEAD_IN_BYTES ? all : undefined;
    if (head === undefined) yield all;
  }
  if (head?.length) yield head;
}

async function* inflated(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const output: Uint8Array[] = [];
  let sizeInBytes = 0;
  let tail: readonly number[] = [];
  const gunzip = new Gunzip((bytes) => {
    output.push(bytes);
    sizeInBytes += bytes.length;
  });
  gunzip.onmember = () => (sizeInBytes = 0);
  const inflate = (piece: Uint8Array, isLast: boolean): readonly Uint8Array[] => {
    tail = [...tail, ...piece.subarray(-4)].slice(-4);
    try {
      gunzip.push(piece, isLast);
    } catch (cause) {
      throw new GzipError('invalid gzip data', { cause });
    }
    return output.splice(0);
  };
  let isGzip: boolean | undefined;
  for await (const chunk of chunks) {
    isGzip ??= chunk[0] === 0x1f && chunk[1] === 0x8b;
    if (!isGzip) yield chunk;
    else
      for (let at = 0; at < chunk.length; at += GZIP_PIECE_IN_BYTES)
        yield* inflate(chunk.subarray(at, at + GZIP_PIECE_IN_BYTES), false);
  }
  if (!isGzip) return;
  yield* inflate(new Uint8Array(), true);
  // fflate does not notice every truncation. A whole file ends with its size.
  if (tail.reduceRight((size, byte) => size * 256 + byte) !== sizeInBytes)
    throw new GzipError('truncated gzip data');
}

/** The first chunk is long enough to tell what the file is. */
export const unpacked = (chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> =>
  withWholeHead(inflated(withWholeHead(chunks)));

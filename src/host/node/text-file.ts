import { createReadStream, readFileSync, statSync } from 'node:fs';
import { Readable } from 'node:stream';
import { getSystemErrorMap } from 'node:util';
import { decodeText, EncodingError } from '../../base/encoding/decode-text.ts';

/** A pipe, such as `<(kubectl get …)`, gives its bytes only once. */
const pipes = new Map<string, Buffer>();

/** The bytes of a user's file. It may be opened several times. */
export function streamOf(path: string): AsyncIterable<Uint8Array> {
  const stats = statSync(path);
  if (!stats.isFIFO() && !stats.isSocket()) return createReadStream(path, { highWaterMark: 2 ** 20 });
  if (!pipes.has(path)) pipes.set(path, readFileSync(path));
  return Readable.from([pipes.get(path)]);
}

/** Reads a user's file. Throws an Error that names the file and the cause. */
export function readTextFile(path: string): string {
  try {
    return decodeText(pipes.get(path) ?? readFileSync(path));
  } catch (cause) {
    if (cause instanceof EncodingError) throw new Error(`cannot read ${path}: ${cause.message}`, { cause });
    const { errno = 0 } = cause as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.[1] ?? 'it is too large';
    throw new Error(`cannot read ${path}: ${reason}`, { cause });
  }
}

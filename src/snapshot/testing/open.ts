import { Readable } from 'node:stream';
import { type ReadOptions, readSnapshot } from '../read/read.ts';
import type { ClusterSnapshot } from '../snapshot.ts';

/** Reads texts or bytes as the files `1`, `2` and so on, in chunks of the given sizes. */
export function open(
  contents: readonly (string | Uint8Array)[],
  {
    nextChunkSize = () => 2 ** 20,
    ...options
  }: Partial<ReadOptions> & { readonly nextChunkSize?: () => number } = {},
): Promise<ClusterSnapshot> {
  const files = contents.map((content, i) => {
    const bytes = Buffer.from(content);
    const chunks: Buffer[] = [];
    for (let at = 0; at < bytes.length;) chunks.push(bytes.subarray(at, (at += nextChunkSize())));
    return { name: String(i + 1), sizeInBytes: bytes.length, open: () => Readable.from(chunks) };
  });
  return readSnapshot(files, { bytesMax: 2 ** 26, objectsMax: 10_000, ...options });
}

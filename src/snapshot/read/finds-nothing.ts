import { SnapshotError } from './error.ts';
import { readSnapshot } from './read.ts';

/** Whether the reader gets through the data without finding a Node or a Pod. A damaged dump is not "nothing". */
export function findsNothingIn(bytes: Uint8Array): Promise<boolean> {
  async function* open(): AsyncGenerator<Uint8Array> {
    yield bytes;
  }
  const limits = { bytesMax: Number.POSITIVE_INFINITY, objectsMax: Number.POSITIVE_INFINITY };
  return readSnapshot([{ name: '', sizeInBytes: bytes.length, open }], limits).then(
    () => false,
    (error: unknown) => error instanceof SnapshotError && error.text.code === 'snapshot.error.nothing',
  );
}

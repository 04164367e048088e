/** Reads the files of a snapshot as streams. */
import { skimText, streamDecoder } from '../../base/encoding/decode-text.ts';
import { LIMITS } from '../../base/limits.ts';
import { type ClusterSnapshot, clusterSnapshotOf } from '../snapshot.ts';
import { text } from '../texts.ts';
import { Collector } from './collector.ts';
import { SnapshotError } from './error.ts';
import { Splitter } from './splitter.ts';
import { GzipError, unpacked } from './unpack.ts';

export interface SnapshotFile {
  readonly name: string;
  /** 0 if it is not known. */
  readonly sizeInBytes: number;
  readonly open: () => AsyncIterable<Uint8Array>;
}

export interface ReadOptions {
  /** For all files together, after decompression. */
  readonly bytesMax: number;
  readonly objectsMax: number;
  /** Awaited after each short step. It can let the page render, or throw to cancel. */
  readonly onStep?: (objectCount: number) => Promise<void>;
}

const STEP_IN_BYTES = 2 ** 17;

const isArchive = (head: Uint8Array): boolean =>
  skimText(head.subarray(257, 262)) === 'ustar' || skimText(head.subarray(0, 4)) === 'PK\x03\x04';

/** A small gzip file can expand to gigabytes of something else. */
function checkSkipped(length: number): void {
  if (length > LIMITS.snapshotGapInBytes)
    throw new SnapshotError(text('snapshot.error.noObjects', { size: LIMITS.snapshotGapInBytes / 2 ** 20 }));
}

/** False if the file breaks off after a complete list, as an interrupted `cluster-info dump` does. */
function endFile(splitter: Splitter, collector: Collector, listsBefore: number): boolean {
  try {
    splitter.end();
    return true;
  } catch (error) {
    const isTruncated = error instanceof SnapshotError && error.text.code === 'snapshot.error.truncated';
    if (!isTruncated || collector.completeListCount === listsBefore) throw error;
    collector.abandonList();
    return false;
  }
}

/** Resolves to whether the file is complete. */
async function readFile(
  file: SnapshotFile,
  collector: Collector,
  onRead: (byteCount: number) => Promise<void>,
): Promise<boolean> {
  collector.startScope();
  const listsBefore = collector.completeListCount;
  const splitter = new Splitter(collector);
  let decode: ((bytes: Uint8Array) => string) | undefined;
  let skippedLength = 0;
  try {
    for await (const chunk of unpacked(file.open())) {
      if (decode === undefined && isArchive(chunk)) throw new SnapshotError(text('snapshot.error.archive'));
      decode ??= streamDecoder(chunk);
      for (let at = 0; at < chunk.length; at += STEP_IN_BYTES) {
        const bytes = chunk.subarray(at, at + STEP_IN_BYTES);
        const [piece, seenBefore] = [decode(bytes), collector.seenCount];
        splitter.push(piece);
        skippedLength =
          splitter.isInLog || collector.seenCount > seenBefore ? 0 : skippedLength + piece.length;
        checkSkipped(skippedLength);
        await onRead(bytes.length);
      }
    }
    return endFile(splitter, collector, listsBefore);
  } catch (cause) {
    const error = cause instanceof GzipError ? new SnapshotError(text('snapshot.error.gzip')) : cause;
    if (error instanceof SnapshotError) error.file = file.name;
    throw error;
  }
}

/** Rejects with a SnapshotError if the input is at fault. Of two objects with one name, the later one counts. */
export async function readSnapshot(
  files: readonly SnapshotFile[],
  { bytesMax, objectsMax, onStep }: ReadOptions,
): Promise<ClusterSnapshot> {
  const checkSize = (byteCount: number) => {
    if (byteCount > bytesMax)
      throw new SnapshotError(text('snapshot.error.large', { size: bytesMax / 2 ** 20 }));
  };
  checkSize(files.reduce((sum, { sizeInBytes }) => sum + sizeInBytes, 0));
  const collector = new Collector(objectsMax);
  let total = 0;
  let isTruncated = false;
  for (const file of files) {
    const isComplete = await readFile(file, collector, async (byteCount) => {
      total += byteCount;
      checkSize(total);
      await onStep?.(collector.count);
    });
    isTruncated ||= !isComplete;
  }
  const objects = collector.index();
  if (objects.list('nodes').length + objects.list('pods').length === 0)
    throw new SnapshotError(text(total === 0 ? 'snapshot.error.empty' : 'snapshot.error.nothing'));
  await onStep?.(collector.count);
  return clusterSnapshotOf(objects, [...collector.ignoredKinds].sort(), isTruncated);
}

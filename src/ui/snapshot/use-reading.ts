/** Reads a snapshot on the page's thread in short slices, so that its objects never have to be copied. */
import { useEffect, useState } from 'react';
import { LIMITS } from '../../base/limits.ts';
import type { Text } from '../../protocol/text.ts';
import { SnapshotError } from '../../snapshot/read/error.ts';
import { readSnapshot } from '../../snapshot/read/read.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { chunksOf } from '../session/snapshot-files.ts';

const SLICE_IN_MS = 30;

export type Reading =
  | { readonly state: 'idle' }
  | { readonly state: 'reading'; readonly share: number; readonly objectCount: number }
  | {
      readonly state: 'failed';
      readonly file: string;
      readonly line: number | undefined;
      readonly text: Text;
    }
  | { readonly state: 'done'; readonly snapshot: ClusterSnapshot };

/** A timer would be slowed down in a background tab. */
const nextTask = (): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(null);
  });

async function read(
  files: readonly File[],
  signal: AbortSignal,
  onProgress: (reading: Reading) => void,
): Promise<Reading> {
  const totalInBytes = files.reduce((sum, { size }) => sum + size, 0);
  let [readInBytes, pausedAtMs] = [0, performance.now()];
  const onStep = async (objectCount: number) => {
    signal.throwIfAborted();
    if (performance.now() - pausedAtMs < SLICE_IN_MS) return;
    onProgress({ state: 'reading', share: readInBytes / totalInBytes, objectCount });
    await nextTask();
    pausedAtMs = performance.now();
  };
  try {
    const snapshot = await readSnapshot(
      files.map((file) => ({
        name: file.name,
        sizeInBytes: file.size,
        open: () => chunksOf(file, (count) => (readInBytes += count)),
      })),
      { bytesMax: LIMITS.snapshotOnPageInBytes, objectsMax: LIMITS.snapshotObjectsOnPage, onStep },
    );
    return { state: 'done', snapshot };
  } catch (error) {
    const {
      file = '',
      line,
      text = { code: 'snapshot.unreadable', params: { error: String(error) } },
    } = error instanceof SnapshotError ? error : {};
    return { state: 'failed', file, line, text };
  }
}

/** Other files cancel the reading. */
export function useReading(files: readonly File[]): Reading {
  const [latest, setLatest] = useState<{ readonly files: readonly File[]; readonly reading: Reading }>();
  useEffect(() => {
    if (files.length === 0) return undefined;
    const controller = new AbortController();
    const show = (reading: Reading) => controller.signal.aborted || setLatest({ files, reading });
    void read(files, controller.signal, show).then(show);
    return () => controller.abort();
  }, [files]);
  if (latest?.files === files) return latest.reading;
  return files.length === 0 ? { state: 'idle' } : { state: 'reading', share: 0, objectCount: 0 };
}

/** Keeps the files of a snapshot out of the terminal and the editors, whose contents are saved and shared. */
import { looksLikeLargeSnapshot, looksLikeSnapshot } from '../../snapshot/detect.ts';
import { isDataFile, SNIFFED_LENGTH, startOf } from '../../snapshot/read/sniff.ts';
import { openSnapshot } from './snapshot-request.ts';

const CHUNK_IN_BYTES = 2 ** 20;

export async function* chunksOf(
  file: Blob,
  onRead?: (byteCount: number) => void,
): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += CHUNK_IN_BYTES) {
    const bytes = new Uint8Array(await file.slice(at, at + CHUNK_IN_BYTES).arrayBuffer());
    yield bytes;
    onRead?.(bytes.length);
  }
}

/** The files by their paths. Inside a folder, only JSON and YAML files count. */
export const dataFilesOf = (found: ReadonlyMap<string, File>): readonly File[] =>
  [...found].flatMap(([path, file]) =>
    !path.includes('/') || isDataFile(path) ? new File([file], path) : [],
  );

export async function hasSnapshot(files: Iterable<Blob>): Promise<boolean> {
  for (const file of files) {
    const start = await startOf(chunksOf(file));
    if (looksLikeSnapshot(start) || (start.length >= SNIFFED_LENGTH && looksLikeLargeSnapshot(start)))
      return true;
  }
  return false;
}

/** If any of the files is a snapshot, opens them all on the snapshot page and returns true. */
export async function divertSnapshot(files: readonly File[]): Promise<boolean> {
  const isSnapshot = await hasSnapshot(files);
  if (isSnapshot) openSnapshot(files);
  return isSnapshot;
}

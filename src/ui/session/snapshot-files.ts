/** Keeps the files of a snapshot out of the terminal and the editors, whose contents are saved and shared. */
import { looksLikeLargeSnapshot, looksLikeSnapshot } from '../../snapshot/detect.ts';
import { isDataFile, SNIFFED_LENGTH, startOf } from '../../snapshot/read/sniff.ts';
import { askHowToUse, kindOfSuspect, type SnapshotAnswer, type TextKind } from './snapshot-question.ts';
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

/** An editor checks a drop as a whole and then each file, but must ask only once. */
const accepted = new WeakSet<Blob>();

async function kindOfFile(file: Blob, hasAllFiles: boolean): Promise<TextKind> {
  const start = await startOf(chunksOf(file));
  if (start.length >= SNIFFED_LENGTH && looksLikeLargeSnapshot(start)) return 'snapshot';
  if (!looksLikeSnapshot(start)) return 'manifest';
  return hasAllFiles ? kindOfSuspect(start) : 'snapshot';
}

/** Asks one question for all files, if any is from a real cluster. Without `hasAllFiles`, the Nodes and Pods may be in others. */
export async function askAboutFiles(files: readonly Blob[], hasAllFiles = true): Promise<SnapshotAnswer> {
  let kind: TextKind = 'manifest';
  for (const file of files) {
    const own = accepted.has(file) ? 'manifest' : await kindOfFile(file, hasAllFiles);
    if (own !== 'manifest') kind = own;
    if (kind === 'snapshot') break;
  }
  return askHowToUse(kind);
}

/** Returns false if the caller may use the files, and true if they have opened as a snapshot or the user has cancelled. */
export async function divertSnapshot(files: readonly File[]): Promise<boolean> {
  const answer = await askAboutFiles(files);
  if (answer === 'snapshot') openSnapshot(files);
  if (answer === 'manifest') for (const file of files) accepted.add(file);
  return answer !== 'manifest';
}

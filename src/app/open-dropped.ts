/** Decides what to do with a drop: open one of the page's own files, or save to the home directory. */
import { skimFile } from '../base/encoding/decode-text.ts';
import { LIMITS } from '../base/limits.ts';
import { isGrading } from '../ui/labs/assignments/store.ts';
import { bridgeTarget } from '../ui/session/kubectl-bridge/terminal-state.ts';
import { isPlaceReady } from '../ui/session/place.ts';
import type { Session } from '../ui/session/session.ts';
import { openSnapshotFrom, uploadFiles } from '../ui/widgets/upload/upload-files.ts';
import { isSnapshotOpen } from '../ui/session/snapshot-request.ts';

const isJson = (start: string): boolean => /^\s*(?:(?:\[\s*)?\{|\/[/*])/.test(start);

/** The text that tells what a file is. The keys of a JSON file may be in any order, so more of it is read. */
async function skim(file: File | undefined): Promise<string> {
  if (file === undefined) return '';
  // A folder cannot be read.
  const start = await skimFile(file).catch(() => '');
  return isJson(start) ? skimFile(file, LIMITS.classFileInBytes) : start;
}

/** A lesson, a playlist, a lab, a moment or a trace. */
function isPageFile(name: string, text: string): boolean {
  if (/\.(?:lesson|playlist|lab)\b/.test(name)) return true;
  if (/^\s*\{\s*"(?:apiVersion|kind|items)"/.test(text)) return false;
  if (!isJson(text)) return /^(?:playlist|world):/m.test(text) && !/^apiVersion:/m.test(text);
  const isMoment = ['"version"', '"world"', '"acts"'].every((key) => text.includes(key));
  return (
    isMoment ||
    /^\s*\{\s*"version":\s*\d|"(?:kubeOrreryMoment|traceEvents|ph)"\s*:/.test(text.slice(0, 4_000))
  );
}

const isAssignmentOrHandIn = (text: string): boolean =>
  /"kubeOrrery(?:Assignment|HandIn)"/.test(isJson(text) ? text : text.slice(0, 400));

/** Returns false if the items are not among the files that the page writes. */
export async function openIfPageFile(
  session: Session,
  items: readonly (File | FileSystemEntry)[],
  first: File | undefined,
): Promise<boolean> {
  const text = await skim(first);
  if (isGrading(session) || isAssignmentOrHandIn(text)) {
    const { openClassFiles } = await import('../ui/labs/assignments/open-inputs.ts');
    await openClassFiles(session, items);
    return true;
  }
  const isOneFile = items.length === 1 && !items.some((item) => 'isDirectory' in item && item.isDirectory);
  const isLabRun = text.includes('"kubeOrreryLabRun":');
  if (first === undefined || !isOneFile || !(isLabRun || isPageFile(first.name, text))) return false;
  const open =
    isLabRun || /\.lab\b/.test(first.name)
      ? (await import('../ui/labs/player/open-lab-file.ts')).openLabFile
      : (await import('./share/open-file.ts')).openFile;
  await open(session, first);
  return true;
}

export async function openDropped(
  session: Session,
  items: readonly (File | FileSystemEntry)[],
  first: File | undefined,
): Promise<void> {
  if (isSnapshotOpen() && isPlaceReady(session.state)) return openSnapshotFrom(items);
  if (!(await openIfPageFile(session, items, first)))
    await uploadFiles(bridgeTarget.getState().session ?? session, items);
}

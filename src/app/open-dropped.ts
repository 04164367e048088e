/** Decides what to do with a drop: open one of the page's own files, or save to the home directory. */
import { skimFile } from '../base/encoding/decode-text.ts';
import { isGrading } from '../ui/labs/assignments/store.ts';
import { bridgeTarget } from '../ui/session/kubectl-bridge/terminal-state.ts';
import type { Session } from '../ui/session/session.ts';
import { uploadFiles } from '../ui/panels/terminal/upload/upload-files.ts';

/** A lesson, a playlist, a lab, a moment or a trace. */
async function isPageFile(file: File): Promise<boolean> {
  if (/\.(?:lesson|playlist|lab)\b/.test(file.name)) return true;
  const start = await skimFile(file);
  if (!/^\s*(?:\[\s*)?\{/.test(start))
    return /^(?:playlist|world):/m.test(start) && !/^apiVersion:/m.test(start);
  return /^\s*\{\s*"version":\s*\d|"(?:kubeOrreryMoment|traceEvents|ph)"\s*:/.test(start);
}

async function isAssignmentOrHandIn(file: File | undefined): Promise<boolean> {
  // A folder cannot be read.
  const start = file === undefined ? '' : await skimFile(file, 400).catch(() => '');
  return /"kubeOrrery(?:Assignment|HandIn)"/.test(start);
}

export async function openDropped(
  session: Session,
  items: readonly (File | FileSystemEntry)[],
  first: File | undefined,
): Promise<void> {
  if (isGrading(session) || (await isAssignmentOrHandIn(first))) {
    const { openClassFiles } = await import('../ui/labs/assignments/open-inputs.ts');
    return openClassFiles(session, items);
  }
  const isOneFile = items.length === 1 && !items.some((item) => 'isDirectory' in item && item.isDirectory);
  if (first === undefined || !isOneFile || !(await isPageFile(first)))
    return uploadFiles(bridgeTarget.getState().session ?? session, items);
  if (/\.lab\b/.test(first.name)) {
    const { openLabFile } = await import('../ui/labs/player/open-lab-file.ts');
    return openLabFile(session, first);
  }
  session.set({ isInLabs: false });
  const { openFile } = await import('../ui/panels/share/open-file.ts');
  return openFile(session, first);
}

import type { CriFile } from '../../wires/cri.ts';
import { draftOf } from './draft.ts';
import type { RuntimeState } from './types.ts';

/** The node's disk after the kubelet wrote to it. */
export function withDisk(state: RuntimeState, files: readonly CriFile[]): RuntimeState {
  let { disk } = state;
  for (const [path, text] of files) disk = text === null ? disk.without(path) : disk.with(path, text);
  if (files.length === 0) return state;
  const next = draftOf(state);
  next.disk = disk;
  return next;
}

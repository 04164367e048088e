import { type Action, withoutReplayNotes } from '../../protocol/action.ts';
import { generatedNamesIn } from '../../protocol/generated-names.ts';
import { identityOf, knownObjectsOf } from '../../protocol/object-identity.ts';
import type { TraceWindow } from './trace-window.ts';

/**
 * Records what the generated names in a new action mean at `atUs`: an object, or none. A replay with other names
 * then finds the same object, and does not take a mistyped name for one from an earlier release.
 */
export function withReplayNotes(trace: TraceWindow, action: Action, atUs: number): Action {
  const plain = withoutReplayNotes(action);
  const names = generatedNamesIn(action);
  if (names.length === 0) return plain;
  const objects = knownObjectsOf(trace.objectWrites.slice(0, trace.objectEpoch(atUs)));
  const missing = names.filter((name) => !objects.some((one) => one.name === name && !one.isDeleted));
  const targets = names.flatMap((name) => identityOf(objects, name) ?? []);
  return { ...plain, ...(missing.length > 0 && { missing }), ...(targets.length > 0 && { targets }) };
}

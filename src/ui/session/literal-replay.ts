/**
 * Release 0.1.0 did not record which names were missing when they were typed, so a wrong name in its work gets
 * retargeted. Its fingerprint can settle the question: if the run matches with the names as typed, they were wrong.
 */
import type { SessionStep } from '../../protocol/action.ts';
import { generatedNamesIn } from '../../protocol/generated-names.ts';
import type { BranchInfo } from '../../protocol/update.ts';

export const RELEASE_WITHOUT_MISSING_NAMES = '0.1.0';

/** A second replay, with `after` in place of the saved steps. */
export interface LiteralReplay {
  readonly before: readonly SessionStep[];
  readonly after: readonly SessionStep[];
}

/** Marks every name that was retargeted on these branches as missing. Null if there is none. */
export function literalReplayOf(
  before: readonly SessionStep[],
  branches: readonly BranchInfo[],
): LiteralReplay | null {
  const changes = branches.flatMap(({ journal }) => journal).flatMap(({ action }) => action.retargeted ?? []);
  if (changes.length === 0) return null;
  const unknown = new Set(changes.map(({ from }) => from));
  const after = before.map((step) => {
    if (step.kind !== 'act') return step;
    const missing = generatedNamesIn(step.action).filter((name) => unknown.has(name));
    return missing.length === 0 ? step : { ...step, action: { ...step.action, missing } };
  });
  return { before, after };
}

/** Typing in the past starts a branch. The attempt is only the current one, so the task keeps the others. */
import { recordOf } from '../../../labs/attempt.ts';
import { type JournalEntry, type SessionStep, stepsOf } from '../../../protocol/action.ts';
import { branchRegistryOf } from '../../storage/branch-registry.ts';
import type { LabTask } from '../state/store.ts';

/** The last instant at which the journals are the same. */
function forkUsOf(before: readonly JournalEntry[], next: readonly JournalEntry[]): number {
  const differing = before.findIndex((entry, i) => JSON.stringify(entry) !== JSON.stringify(next[i]));
  const shared = differing < 0 ? before.length : differing;
  const firstUs = Math.min(before[shared]?.atUs ?? Infinity, next[shared]?.atUs ?? Infinity);
  return firstUs === Infinity ? (before.at(-1)?.atUs ?? 0) : Math.max(0, firstUs - 1);
}

/** The steps that build the task's branches again, and by ID where each of the other branches ends. */
export function branchStepsOf({ lab, attempt, branches = [] }: LabTask, playheadUs: number) {
  const endsUs: Record<string, number> = {};
  if (branches.length === 0) return { steps: stepsOf(recordOf(lab, attempt.actions)), endsUs };
  const steps: SessionStep[] = [];
  let before: readonly JournalEntry[] | undefined;
  let current = '';
  for (const { name, actions, endUs = 0 } of branches) {
    const acts = stepsOf(recordOf(lab, actions ?? attempt.actions)).filter((step) => step.kind === 'act');
    const journal = acts.map(({ atUs, action }) => ({ atUs, action }));
    const forkUs = before === undefined ? -1 : forkUsOf(before, journal);
    if (before !== undefined) steps.push({ kind: 'fork', atUs: forkUs });
    const branch = branchRegistryOf(steps).current;
    steps.push({ kind: 'rename-branch', branch, name }, ...acts.filter(({ atUs }) => atUs > forkUs));
    if (actions === undefined) current = branch;
    else endsUs[branch] = Math.max(lab.startUs, endUs, (actions.at(-1)?.atUs ?? 0) + 1);
    before = journal;
  }
  steps.push({ kind: 'switch-branch', branch: current, untilUs: playheadUs });
  return { steps, endsUs };
}

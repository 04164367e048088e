/** Combines a run that storage returns late with what the student has done in it meanwhile. */
import type { Attempt } from '../../../labs/attempt.ts';
import type { SavedTask, SavedWork } from './saved-runs.ts';

const startsWith = (actions: Attempt['actions'], first: Attempt['actions']): boolean =>
  first.every((entry, i) => JSON.stringify(entry) === JSON.stringify(actions[i]));

/** A task that has ended stays ended. Otherwise the version with more actions continues, with the other as a branch. */
function joinTasks(stored: SavedTask, recent: SavedTask): SavedTask {
  const isAhead =
    !stored.attempt.isSubmitted &&
    (recent.attempt.isSubmitted || recent.attempt.actions.length > stored.attempt.actions.length);
  const [kept, other] = isAhead ? [recent, stored] : [stored, recent];
  const { actions, endUs, hints } = other.attempt;
  const own = kept.branches ?? [{ name: 'main' }];
  const added = [{ actions, endUs }, ...(other.branches ?? [])]
    .filter((branch) => !startsWith(kept.attempt.actions, branch.actions ?? []))
    .map((branch, i) => ({ ...branch, name: `branch-${own.length + i + 1}` }));
  return {
    ...kept,
    ...(!kept.attempt.isSubmitted && {
      attempt: { ...kept.attempt, hints: Math.max(hints, kept.attempt.hints) },
    }),
    ...(added.length > 0 && { branches: [...own, ...added] }),
  };
}

/** The clock that started first keeps running. */
export const joinRuns = <T extends SavedWork>(stored: SavedWork, recent: T): T => ({
  ...recent,
  tasks: recent.tasks.map((task, i) => joinTasks(stored.tasks[i] ?? task, task)),
  deadlineInMs: stored.deadlineInMs ?? recent.deadlineInMs,
});

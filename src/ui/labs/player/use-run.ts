/** The effects of a run: its cluster, its clock and grading. */
import { useEffect } from 'react';
import { useLeaveWarning } from '../../kit/use-leave-warning.ts';
import { useSession } from '../../session/hooks.ts';
import { useConnectEngine } from '../state/check-lab.ts';
import { isRunFinished, type LabTask, useLabs } from '../state/store.ts';
import { playTask } from './play-task.ts';
import { finishRun, gradeEndedTasks, isUngraded } from './submit.ts';

function useTaskSession(): void {
  const page = useSession();
  const connect = useConnectEngine();
  const generation = useLabs((state) => (state.page === 'run' ? state.generation : null));
  useEffect(
    () => (generation === null ? undefined : playTask(page, connect, generation)),
    [page, connect, generation],
  );
}

/** Polls, because a timeout does not count the time in which the computer sleeps. */
function useDeadline(): void {
  const deadlineInMs = useLabs((state) => (isRunFinished(state) ? null : state.deadlineInMs));
  useEffect(() => {
    if (deadlineInMs === null) return undefined;
    const check = () => Date.now() >= deadlineInMs && finishRun();
    check();
    const timer = setInterval(check, 250);
    return () => clearInterval(timer);
  }, [deadlineInMs]);
}

/** After a failure, closing its message tries again. */
function useGrading(): void {
  const connect = useConnectEngine();
  const isDue = useLabs(
    ({ tasks, isSubmitting, error }) => !isSubmitting && error === null && tasks.some(isUngraded),
  );
  useEffect(() => {
    if (isDue) void gradeEndedTasks(connect);
  }, [connect, isDue]);
}

const hasQueuedCommands = ({ attempt, typedAhead = [] }: LabTask): boolean =>
  !attempt.isSubmitted && typedAhead.some(({ commands }) => commands.length > 0);

export function useRun(): void {
  // After a reload, queued commands no longer run by themselves. The open task's terminals warn about their own.
  useLeaveWarning(useLabs(({ tasks }) => tasks.some(hasQueuedCommands)));
  useDeadline();
  useTaskSession();
  useGrading();
}

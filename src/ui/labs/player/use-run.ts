/** The effects of a run: its cluster, its clock, saving and grading. */
import { useEffect } from 'react';
import { useSession } from '../../session/hooks.ts';
import { bridgeTarget } from '../../session/kubectl-bridge/terminal-state.ts';
import { whenReady } from '../../session/when-ready.ts';
import { saveRun } from '../state/actions.ts';
import { useConnectEngine } from '../state/check-lab.ts';
import { currentTask, isRunFinished, labsStore, useLabs } from '../state/store.ts';
import { followTask } from './follow-task.ts';
import { openLabSession } from './lab-session.ts';
import { finishRun, gradeEndedTasks, isUngraded } from './submit.ts';

const SAVE_EVERY_IN_MS = 3_000;

/** The clock starts when the first cluster is ready. */
function startClock(): void {
  const { run, deadlineInMs } = labsStore.getState();
  if (run === null || run.limitInSeconds === null || deadlineInMs !== null) return;
  labsStore.setState({ deadlineInMs: Date.now() + run.limitInSeconds * 1_000 });
}

function useTaskSession(): void {
  const page = useSession();
  const connect = useConnectEngine();
  const generation = useLabs((state) => (state.page === 'run' ? state.generation : null));
  useEffect(() => {
    const task = currentTask();
    if (generation === null || task === undefined) return undefined;
    const { session, reveal, close } = openLabSession(
      page,
      connect,
      task,
      labsStore.getState().run?.mode === 'exam',
    );
    let stopFollowing = task.attempt.isSubmitted ? undefined : followTask(session, task.lab);
    // At once, and not when React cleans up: after a restart, the old cluster must not write to the attempt.
    const unsubscribe = labsStore.subscribe((state) => {
      const isReplaced = state.generation !== generation || state.page !== 'run';
      if (!isReplaced && currentTask(state)?.attempt.isSubmitted !== true) return;
      stopFollowing?.();
      stopFollowing = undefined;
      if (!isReplaced) reveal();
    });
    void whenReady(session.store).then(startClock);
    labsStore.setState({ session });
    bridgeTarget.setState({ session });
    return () => {
      unsubscribe();
      stopFollowing?.();
      close();
      labsStore.setState({ session: null });
      bridgeTarget.setState({ session: null });
    };
  }, [page, connect, generation]);
}

/** Saves at once what the student did, and the passing time every few seconds. */
function useSavedRun(): void {
  const page = useSession();
  const progress = useLabs(({ generation, deadlineInMs, tasks }) =>
    JSON.stringify([
      generation,
      deadlineInMs,
      tasks.map(({ attempt, grade }) => [
        attempt.actions.length,
        attempt.hints,
        attempt.isSubmitted,
        grade?.score,
      ]),
    ]),
  );
  useEffect(() => {
    let hasFailed = false;
    const save = () => {
      if (saveRun() || hasFailed) return;
      hasFailed = true;
      const session = labsStore.getState().session ?? page;
      session.say({ id: 'lab-storage', tone: 'problem', text: { code: 'lab.error.storage' } });
    };
    save();
    const timer = setInterval(() => document.visibilityState === 'visible' && save(), SAVE_EVERY_IN_MS);
    window.addEventListener('pagehide', save);
    return () => {
      clearInterval(timer);
      window.removeEventListener('pagehide', save);
    };
  }, [page, progress]);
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

export function useRun(): void {
  useDeadline();
  useTaskSession();
  useSavedRun();
  useGrading();
}

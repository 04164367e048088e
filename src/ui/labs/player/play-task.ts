import { bridgeTarget } from '../../session/kubectl-bridge/terminal-state.ts';
import type { Session } from '../../session/session.ts';
import { whenReady } from '../../session/when-ready.ts';
import { suspendTerminals } from '../../widgets/terminal-input/terminal-input.ts';
import type { ConnectEngine } from '../state/check-lab.ts';
import { currentTask, labsStore, updateTask } from '../state/store.ts';
import { followTask } from './follow-task.ts';
import { keepTerminalInput } from './keep-terminal-input.ts';
import { openLabSession } from './lab-session.ts';

/** The clock starts when the first cluster is ready. */
function startClock(): void {
  const { run, deadlineInMs } = labsStore.getState();
  if (run === null || run.limitInSeconds === null || deadlineInMs !== null) return;
  labsStore.setState({ deadlineInMs: Date.now() + run.limitInSeconds * 1_000 });
}

/** Starts the current task's cluster and records the attempt. Returns a function that closes the cluster. */
export function playTask(
  page: Session,
  connect: ConnectEngine,
  generation: number,
): (() => void) | undefined {
  const task = currentTask();
  if (task === undefined) return undefined;
  const isExam = labsStore.getState().run?.mode === 'exam';
  const { session, reveal, close } = openLabSession(page, connect, task, isExam);
  let stopFollowing = task.attempt.isSubmitted ? undefined : followTask(session, task.lab);
  const stopKeepingInput = task.attempt.isSubmitted ? undefined : keepTerminalInput(session, task);
  updateTask(task.lab, () => ({ typedAhead: [] }));
  // At once, and not when React cleans up: after a restart, the old cluster must not write to the attempt.
  const unsubscribe = labsStore.subscribe((state) => {
    const isReplaced = state.generation !== generation || state.page !== 'run';
    if (!isReplaced && currentTask(state)?.attempt.isSubmitted !== true) return;
    const stop = stopFollowing;
    stopFollowing = undefined;
    stop?.();
    const isLeft = currentTask(state)?.lab !== task.lab;
    if (stop !== undefined) stopKeepingInput?.({ isOver: !isLeft });
    if (!isReplaced) reveal();
    else if (stop !== undefined && isLeft) {
      const typedAhead = suspendTerminals(session);
      updateTask(task.lab, () => ({ typedAhead }));
    }
  });
  void whenReady(session.store).then(startClock);
  labsStore.setState({ session });
  bridgeTarget.setState({ session });
  return () => {
    unsubscribe();
    stopFollowing?.();
    stopKeepingInput?.({ isOver: false });
    close();
    labsStore.setState({ session: null });
    bridgeTarget.setState({ session: null });
  };
}

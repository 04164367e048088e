/** Measures the time spent on tasks by the clock, because timers fire late in a busy or hidden tab. */
import type { Lab } from '../../../labs/format/lab.ts';
import { currentTask, labsStore, updateAttempt } from '../state/store.ts';

/** Without a time limit, a student who is away for longer is no longer just reading documentation. */
const ABSENCE_MAX_IN_SECONDS = 600;

const nowInSeconds = (): number => Math.floor(Date.now() / 1_000);

function addTime(lab: Lab, seconds: number): void {
  if (seconds > 0) updateAttempt(lab, ({ spentInSeconds }) => ({ spentInSeconds: spentInSeconds + seconds }));
}

/** With a time limit, the tasks' times add up to the run's clock. An open task gets what is missing. */
export function catchUpWithClock(): void {
  const { run, tasks, deadlineInMs } = labsStore.getState();
  const open = [currentTask(), ...tasks].find((task) => task?.attempt.isSubmitted === false);
  if (!run?.limitInSeconds || deadlineInMs === null || open === undefined) return;
  const leftInSeconds = Math.max(0, Math.ceil((deadlineInMs - Date.now()) / 1_000));
  const countedInSeconds = tasks.reduce((sum, { attempt }) => sum + attempt.spentInSeconds, 0);
  addTime(open.lab, run.limitInSeconds - leftInSeconds - countedInSeconds);
}

/** Returns a function that stops measuring. */
export function measureTime(lab: Lab, isReady: () => boolean): () => void {
  let countedToInSeconds = nowInSeconds();
  let seenAtInSeconds = countedToInSeconds;
  const timer = setInterval(() => {
    const atInSeconds = nowInSeconds();
    if (labsStore.getState().run?.limitInSeconds) catchUpWithClock();
    else if (isReady())
      addTime(lab, Math.min(atInSeconds, seenAtInSeconds + ABSENCE_MAX_IN_SECONDS) - countedToInSeconds);
    countedToInSeconds = atInSeconds;
    if (document.visibilityState === 'visible') seenAtInSeconds = atInSeconds;
  }, 1_000);
  return () => clearInterval(timer);
}

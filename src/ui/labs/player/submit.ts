/** Grades tasks and ends runs. */
import { type Attempt, type Grade, gradeOf, regradeRequest } from '../../../labs/attempt.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import { fileEditsOf } from '../../session/file-edits.ts';
import type { Session } from '../../session/session.ts';
import { recordGrade } from '../progress/store.ts';
import { type ConnectEngine, checkByReplay, checkLab } from '../state/check-lab.ts';
import { isSingleLab } from '../state/run.ts';
import {
  currentTask,
  endedAttempt,
  type LabsState,
  type LabTask,
  labsStore,
  updateTask,
} from '../state/store.ts';
import { recordAttempt } from './follow-task.ts';
import { keepTypedFiles } from './keep-typed-files.ts';
import { catchUpWithClock } from './time-spent.ts';
import { attemptsWithUnwritten } from './unwritten-files.ts';

/** The running cluster saves a replay. If it fails or is closed meanwhile, the replay takes over. */
function finalResults(
  connect: ConnectEngine,
  { lab, attempt }: LabTask,
  session: Session | null,
): Promise<readonly CheckResult[]> {
  const request = regradeRequest(lab, attempt);
  if (session === null || session.trace.frontierUs < request.atUs) return checkByReplay(connect, request);
  const { record: _record, ...onBranch } = request;
  return new Promise<readonly CheckResult[]>((resolve, reject) => {
    const unsubscribe = labsStore.subscribe(
      (state) => state.session === session || reject(new Error('closed')),
    );
    void checkLab(session, onBranch).then(resolve, reject).finally(unsubscribe);
  }).catch(() => checkByReplay(connect, request));
}

interface Graded {
  readonly attempt: Attempt;
  readonly grade: Grade;
}

/** Half-finished text can break what worked, so an unwritten file is left out if it lowers the score. */
async function bestGrade(connect: ConnectEngine, task: LabTask, session: Session | null): Promise<Graded> {
  const graded: Graded[] = [];
  for (const attempt of attemptsWithUnwritten(task)) {
    const results = await finalResults(
      connect,
      { ...task, attempt },
      attempt === task.attempt ? session : null,
    );
    const grade = gradeOf(task.lab, results, attempt.hints);
    if (grade.passed) return { attempt, grade };
    graded.push({ attempt, grade });
  }
  return graded.reduce((best, one) => (one.grade.score > best.grade.score ? one : best));
}

const unstableIn = ({ results }: Grade, live: readonly CheckResult[]): CheckResult | undefined =>
  results.find(({ id, passed }) => !passed && live.some((one) => one.id === id && one.passed));

function storeGrade({ lab, attempt: { actions } }: LabTask, { attempt, grade }: Graded): void {
  const { run, review } = labsStore.getState();
  updateTask(lab, (task) => ({
    grade,
    unstableId: unstableIn(grade, task.live)?.id,
    ...(attempt.isSubmitted && { attempt, unwritten: [] }),
  }));
  // The open cluster lacks the files that have joined the attempt.
  if (attempt.actions !== actions && currentTask()?.lab === lab)
    labsStore.setState(({ generation }) => ({ session: null, generation: generation + 1 }));
  if (run === null || review !== null) return;
  recordGrade(lab, attempt, grade, run.mode);
}

/** Runs one grading job at a time, and reports a failure. The attempt is kept either way. */
async function whileSubmitting(work: () => Promise<void>): Promise<void> {
  if (labsStore.getState().isSubmitting) return;
  labsStore.setState({ isSubmitting: true });
  try {
    await work();
  } catch (error) {
    const text = { code: 'lab.error.grading', params: { message: (error as Error).message } };
    labsStore.setState({ error: { text, problems: [] } });
  }
  labsStore.setState({ isSubmitting: false });
}

const taskOf = (lab: Lab): LabTask | undefined => labsStore.getState().tasks.find((task) => task.lab === lab);

/** Grades the current task. It ends if it passes, in exam mode, and if the student gives up. */
export function submitTask(connect: ConnectEngine, { givesUp = false } = {}): Promise<void> {
  return whileSubmitting(async () => {
    const { session, run, deadlineInMs } = labsStore.getState();
    const lab = currentTask()?.lab;
    if (session === null || lab === undefined) return;
    session.player.leave();
    await fileEditsOf(session).save();
    recordAttempt(session, lab);
    catchUpWithClock();
    const task = taskOf(lab);
    if (task === undefined) return;
    const submittedInMs = Date.now();
    const isLast = givesUp || run?.mode === 'exam';
    // Time stands still meanwhile, so that the debrief ends where the graded attempt does.
    session.playhead.pause();
    const { attempt, grade } = await bestGrade(
      connect,
      isLast ? task : { ...task, unwritten: [] },
      session,
    ).finally(() => {
      if (labsStore.getState().session === session) session.playhead.play();
    });
    const endsTask = grade.passed || isLast;
    if (endsTask) session.playhead.pause();
    storeGrade(task, {
      attempt: endsTask ? endedAttempt(attempt, submittedInMs, deadlineInMs) : attempt,
      grade,
    });
  });
}

/** Ends all open tasks at once. `gradeEndedTasks` then grades them. */
export function finishRun(): void {
  const state = labsStore.getState();
  const lab = currentTask(state)?.lab;
  if (state.run === null) return;
  if (state.session !== null && lab !== undefined) {
    recordAttempt(state.session, lab);
    keepTypedFiles(state.session, lab);
  }
  catchUpWithClock();
  state.session?.playhead.pause();
  const tasks = labsStore
    .getState()
    .tasks.map((task) =>
      task.attempt.isSubmitted
        ? task
        : { ...task, grade: null, attempt: endedAttempt(task.attempt, Date.now(), state.deadlineInMs) },
    );
  labsStore.setState({ tasks, page: isSingleLab(state.run) ? 'run' : 'results' });
}

export const isUngraded = ({ attempt, grade }: LabTask): boolean => attempt.isSubmitted && grade === null;

/** A task without a single action scores 0, so a long run need not replay it. */
export function gradeEndedTasks(connect: ConnectEngine): Promise<void> {
  return whileSubmitting(async () => {
    for (;;) {
      const { tasks } = labsStore.getState();
      const task = tasks.find(isUngraded);
      if (task === undefined) return;
      const { lab, attempt } = task;
      const isSkipped = attempt.actions.length === 0 && tasks.length > 1;
      storeGrade(
        task,
        isSkipped
          ? { attempt, grade: gradeOf(lab, [], attempt.hints) }
          : await bestGrade(connect, task, null),
      );
    }
  });
}

/** The index of the next open task, other than the current one. */
export function nextOpenTask({ tasks, current }: LabsState): number | undefined {
  const order = tasks.map((_, i) => (current + 1 + i) % tasks.length);
  return order.find((i) => i !== current && tasks[i]?.attempt.isSubmitted === false);
}

/** Keeps a task's attempt and live checks up to date with its cluster. */
import type { Lab } from '../../../labs/format/lab.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { type CheckResult, isStudentAction } from '../../../protocol/lab.ts';
import { draftsOf } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { checkLab } from '../state/check-lab.ts';
import { currentTask, type LabTask, labsStore, updateAttempt, updateTask } from '../state/store.ts';
import { saveFilesOnLeaving } from './keep-typed-files.ts';
import { measureTime } from './time-spent.ts';
import { recordUnwritten } from './unwritten-files.ts';

const CHECK_EVERY_IN_MS = 1_000;
/** Checks share the worker with the student's commands, and take at most this share of its time. */
const CHECK_TIME_SHARE_MAX = 0.2;

const isUp = ({ state }: Session): boolean => state.engine === 'ready' || state.engine === 'busy';

/** The latest instant of the current branch, also while the student looks at the past. */
export const nowUsOf = ({ playhead }: Session): number => Math.floor(playhead.playedToUs);

/** The same journal gives the same array, so that the run is saved only when its actions change. */
const actionsByJournal = new WeakMap<readonly JournalEntry[], readonly JournalEntry[]>();

/** The student may leave the task before the engine confirms an action. One in the past replaces those after it. */
function expectedJournal({ state }: Session): readonly JournalEntry[] | undefined {
  let journal = state.branches.find(({ id }) => id === state.branch)?.journal;
  for (const sent of state.unconfirmed.filter(({ action }) => isStudentAction(action)))
    journal &&= [...journal.filter(({ atUs }) => atUs <= sent.atUs), sent];
  return journal;
}

function actionsOf(journal: readonly JournalEntry[]): readonly JournalEntry[] {
  const actions =
    actionsByJournal.get(journal) ??
    journal.map(({ atUs, action: { retargeted: _retargeted, ...action } }) => ({ atUs, action }));
  actionsByJournal.set(journal, actions);
  return actions;
}

function branchesOf({ state, positions }: Session): LabTask['branches'] {
  if (state.branches.length < 2) return undefined;
  return state.branches.map(({ id, name, journal }) =>
    id === state.branch
      ? { name }
      : { name, actions: actionsOf(journal), endUs: Math.floor(positions.playedToUs(id)) },
  );
}

/** The attempt is the current branch's journal. */
export function recordAttempt(session: Session, lab: Lab): void {
  const journal = expectedJournal(session);
  if (!isUp(session) || journal === undefined) return;
  const actions = actionsOf(journal);
  // First, because the change of the attempt saves the run.
  updateTask(lab, ({ attempt }) => (attempt.isSubmitted ? {} : { branches: branchesOf(session) }));
  recordUnwritten(session, lab, nowUsOf(session));
  updateAttempt(lab, () => ({ actions, endUs: Math.max(nowUsOf(session), actions.at(-1)?.atUs ?? 0) }));
}

/** The task's state after checks that were evaluated at `atUs`. */
export function withLiveResults(
  { lab, attempt, passingSinceUs }: LabTask,
  live: readonly CheckResult[],
  atUs: number,
): Pick<LabTask, 'live' | 'passingSinceUs'> {
  const isUntouched = attempt.actions.length === 0 && Object.keys(passingSinceUs).length === 0;
  const sinceUs = (id: string) => Math.min(atUs, passingSinceUs[id] ?? (isUntouched ? lab.startUs : atUs));
  const passing = live.filter(({ passed }) => passed).map(({ id }) => [id, sinceUs(id)] as const);
  return { live, passingSinceUs: Object.fromEntries(passing) };
}

/** Returns a function that stops following. One check runs at a time. */
export function followTask(session: Session, lab: Lab): () => void {
  const { checks, startUs } = lab;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  let checked = '';
  // A mock exam has neither checks nor hints until it ends.
  const isMockExam = labsStore.getState().run?.mockExam !== undefined;
  const isFresh = currentTask()?.attempt.actions.length === 0;
  const check = async () => {
    const startedAtInMs = performance.now();
    // A command that was typed while the cluster loaded has run by now, and must not get credit for the setup.
    const atUs = isFresh && checked === '' ? startUs : Math.min(nowUsOf(session), session.trace.frontierUs);
    const moment = `${session.state.branch} ${session.trace.cuts} ${atUs}`;
    const isIdle = !session.playhead.isActing && !labsStore.getState().isSubmitting;
    if (isUp(session) && isIdle && moment !== checked) {
      checked = moment;
      recordAttempt(session, lab);
      // The session reports an engine failure itself.
      const request = { checks, startUs, atUs, isFinal: false };
      const live = isMockExam ? null : await checkLab(session, request).catch(() => null);
      if (isStopped) return;
      if (live !== null) updateTask(lab, (task) => withLiveResults(task, live, atUs));
    }
    const delayInMs = Math.max(CHECK_EVERY_IN_MS, (performance.now() - startedAtInMs) / CHECK_TIME_SHARE_MAX);
    timer = setTimeout(() => void check(), delayInMs);
  };
  const unsubscribe = session.store.subscribe((state, before) => {
    // A restarted engine reports its journal before it is up, and a new branch before it is the current one.
    if (
      state.branches !== before.branches ||
      state.branch !== before.branch ||
      state.unconfirmed !== before.unconfirmed ||
      state.engine !== before.engine
    )
      recordAttempt(session, lab);
    if (before.engine === 'starting' && isUp(session)) timer ??= setTimeout(() => void check());
  });
  const stopMeasuring = measureTime(lab, () => isUp(session));
  const stopSavingFiles = saveFilesOnLeaving(session, lab);
  const stopFollowingDrafts = draftsOf(session).subscribe(
    () => isUp(session) && recordUnwritten(session, lab, nowUsOf(session)),
  );
  return () => {
    isStopped = true;
    clearTimeout(timer);
    stopMeasuring();
    stopSavingFiles();
    stopFollowingDrafts();
    unsubscribe();
  };
}

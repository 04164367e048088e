/** Starts, changes and leaves runs. `session` can be any session: it is used to switch the page to Labs. */
import { type Attempt, type Grade, HINT_COSTS, labAtRevision, type LabRef } from '../../../labs/attempt.ts';
import { labCards, loadLabSource } from '../../../labs/catalog.ts';
import { type Lab, LAB_REVISION } from '../../../labs/format/lab.ts';
import { fileEditsOf, saveInLab } from '../../session/file-edits.ts';
import { isInLabs, isPlaceReady } from '../../session/place.ts';
import { goTo } from '../../session/places/navigator.ts';
import type { Session } from '../../session/session.ts';
import { records } from '../../storage/record-store.ts';
import { placeOfLabs, searchOfLab, searchOfPage } from './labs-place.ts';
import { joinRuns } from './late-run.ts';
import { isSingleLab, type LabMode, type LabRun, randomSeed, runKeyOf } from './run.ts';
import { ownRun, type RunOwner } from './run-owner.ts';
import {
  actionCountOf,
  isUnfinished,
  recordKeyOf,
  savedRunIn,
  savedRunOf,
  type SavedRun,
  type SavedWork,
} from './saved-runs.ts';
import {
  currentTask,
  endedAttempt,
  isRunFinished,
  type LabsError,
  type LabsState,
  type LabTask,
  labsStore,
  NO_RUN,
  OVERVIEW_PAGES,
  type OverviewPage,
  updateAttempt,
  updateTask,
} from './store.ts';
import './texts.ts';

const SHOWN_ID_LENGTH_MAX = 60;

/** One request at a time asks for a run, so that it never finds the lock held by this tab. */
let opening = Promise.resolve();
let owner: RunOwner | null = null;

async function loadLab({ id, seed, source }: LabRef): Promise<Lab | LabsError> {
  const params = { id: id.slice(0, SHOWN_ID_LENGTH_MAX) };
  const [files, { readLab }] = await Promise.all([
    source ?? loadLabSource(id),
    import('../../../labs/format/read-lab.ts'),
  ]);
  if (files === undefined) return { text: { code: 'lab.error.unknown', params }, problems: [] };
  const { lab, problems } = readLab(files, seed);
  return lab ?? { text: { code: 'lab.error.invalid', params }, problems };
}

/** Loads labs, and then calls `show`. If one is invalid, Labs stays as it was and says why. */
async function open(
  session: Session,
  refs: readonly LabRef[],
  show: (labs: readonly Lab[], isLatest: () => boolean) => Promise<void> | void,
  search?: string,
): Promise<void> {
  const title = refs.length === 1 ? labCards.find(({ id }) => id === refs[0]?.id)?.title : undefined;
  session.page.set({ overlay: null });
  await goTo(session, { kind: 'lab', ...(title && { title }), ...(search && { search }) }, async (loader) => {
    const isLatest = () => !loader.isLeft;
    const loaded = await loader.wait(() => Promise.all(refs.map(loadLab)));
    const error = loaded.find((one): one is LabsError => !('id' in one));
    if (error !== undefined) return showError(session, error);
    const labs = loaded.filter((one): one is Lab => 'id' in one);
    const shown = opening.then(() => (isLatest() ? show(labs, isLatest) : undefined));
    opening = shown.catch(() => undefined);
    await shown;
  });
}

function releaseRun(): void {
  owner?.release();
  owner = null;
}

function replaceRun(state: Partial<LabsState>): void {
  releaseRun();
  const generation = labsStore.getState().generation + 1;
  labsStore.setState({ ...NO_RUN, page: 'run', error: null, session: null, generation, ...state });
}

/** Shows Labs as it is in the store. */
export function showLabs(session: Session): void {
  if (labsStore.getState().page === 'loading') labsStore.setState({ page: 'index' });
  void goTo(session, placeOfLabs(labsStore.getState()), () => undefined);
}

export function showError(session: Session, error: LabsError): void {
  const { page } = session;
  page.set({ overlay: null });
  labsStore.setState({ error });
  if (!isInLabs(page.state) || !isPlaceReady(page.state)) showLabs(page);
}

function freshTask(lab: Lab, { id, seed, source }: LabRef): LabTask {
  const ref = { id, seed, ...(source && { source }) };
  const attempt = {
    ...ref,
    actions: [],
    endUs: lab.startUs,
    hints: 0,
    spentInSeconds: 0,
    isSubmitted: false,
    revision: LAB_REVISION,
  };
  return { lab, attempt, branches: undefined, unwritten: [], live: [], passingSinceUs: {}, grade: null };
}

function runState(
  run: LabRun,
  labs: readonly Lab[],
  saved: (SavedWork & Partial<SavedRun>) | undefined,
): Partial<LabsState> {
  const { current = 0, deadlineInMs = null, savedAtInMs = Date.now() } = saved ?? {};
  const tasks = labs.map((lab, i) => {
    const [task, kept] = [freshTask(lab, run.labs[i] ?? lab), saved?.tasks[i]];
    if (kept === undefined) return task;
    const stored = { ...task.attempt, revision: 1, ...kept.attempt };
    // Before 2.0.0, no time was recorded. The task had ended by the last save.
    const attempt = stored.isSubmitted ? endedAttempt(stored, savedAtInMs, deadlineInMs) : stored;
    return { ...task, ...kept, lab: labAtRevision(lab, attempt), attempt };
  });
  const page = isRunFinished({ tasks }) && !isSingleLab(run) ? 'results' : 'run';
  return { page, run, tasks, current, deadlineInMs };
}

export interface StartOptions {
  /** Starts a finished run from the beginning, instead of showing its results. */
  readonly isRetake?: boolean;
  /** Stops the tab in which the run is open. */
  readonly takesOver?: boolean;
  /** The run as a file has it. The browser's own copy wins unless it has fewer actions. */
  readonly imported?: SavedWork;
}

async function showRun(
  run: LabRun,
  labs: readonly Lab[],
  isLatest: () => boolean,
  { isRetake = false, takesOver = false, imported }: StartOptions = {},
): Promise<void> {
  const key = runKeyOf(run);
  // The link was opened again in the tab that plays it, which saves and reopens it like any other tab.
  if (owner?.key === key) {
    releaseRun();
    labsStore.setState({ ...NO_RUN, page: 'loading' });
  }
  const next = await ownRun(key, takesOver);
  if (!isLatest()) return next?.release();
  if (next === null) return replaceRun({ page: 'open-elsewhere', run });
  const { saved } = next;
  const own = isRetake && saved && !isUnfinished(saved) ? undefined : saved;
  const isAhead = imported && (own === undefined || actionCountOf(imported) > actionCountOf(own));
  replaceRun(runState(run, labs, isAhead ? imported : own));
  owner = next;
  owner.startSaving();
  void next.late?.then((stored) => {
    if (stored && (!isRetake || isUnfinished(stored))) restoreLate(key, labs, stored);
  });
}

/** The writes that waited for storage are about to replace `stored`, so it joins the run wherever that is now. */
function restoreLate(key: string, labs: readonly Lab[], stored: SavedRun): void {
  if (owner?.key !== key)
    return void records.update(recordKeyOf(key), (record) => {
      const recent = savedRunIn(recordKeyOf(key), record);
      return recent === undefined ? stored : joinRuns(stored, recent);
    });
  const state = labsStore.getState();
  // The time of the earlier save dates tasks that ended before 2.0.0.
  const joined = { ...joinRuns(stored, savedRunOf(key, state)), savedAtInMs: stored.savedAtInMs };
  labsStore.setState({
    ...runState(joined.run, labs, joined),
    session: null,
    generation: state.generation + 1,
  });
  const stop = labsStore.subscribe(({ session, page }) => {
    if (session !== null || page !== 'run') stop();
    session?.say({ id: 'joined', tone: 'note', text: { code: 'lab.storage.joined' } });
  });
}

/** Resumes the run if this browser has started it before. */
export function startRun(session: Session, run: LabRun, options?: StartOptions): Promise<void> {
  return open(session, run.labs, (labs, isLatest) => showRun(run, labs, isLatest, options));
}

/** Starts one lab, by default a random variant. In exam mode, its expected time is the limit. */
export function startLab(
  session: Session,
  { seed = randomSeed(), ...rest }: Omit<LabRef, 'seed'> & { readonly seed?: number | undefined },
  mode: LabMode = 'practice',
): Promise<void> {
  const refs = [{ ...rest, seed }];
  return open(
    session,
    refs,
    (labs, isLatest) => {
      const limitInSeconds = mode === 'exam' ? (labs[0]?.minutes ?? 0) * 60 : null;
      return showRun({ title: '', mode, limitInSeconds, labs: refs }, labs, isLatest);
    },
    rest.source === undefined ? searchOfLab(rest.id, seed, mode) : undefined,
  );
}

/** Shows somebody's attempt with its debrief. Without a `grade`, the player computes it. */
export function reviewAttempt(
  session: Session,
  attempt: Attempt,
  student: string,
  grade: Grade | null = null,
): Promise<void> {
  const returnTo = OVERVIEW_PAGES.find((page) => page === labsStore.getState().page) ?? 'index';
  return open(session, [attempt], (labs) =>
    replaceRun({
      run: { title: '', mode: 'practice', limitInSeconds: null, labs: [attempt] },
      tasks: labs.map((lab) => ({
        ...freshTask(labAtRevision(lab, attempt), attempt),
        attempt: { ...attempt, isSubmitted: true },
        grade,
      })),
      review: { student, returnTo },
    }),
  );
}

/** Shows the index or one of the teacher's pages. A run in progress is saved. */
export function openLabsPage(
  session: Session,
  page: OverviewPage = labsStore.getState().review?.returnTo ?? 'index',
): void {
  session.page.set({ overlay: null });
  afterEditorSave(
    () => void goTo(session, { kind: 'labs', search: searchOfPage(page) }, () => leaveRun(page)),
  );
}

/** The run is saved, and `startRun` resumes it. Its clock keeps running. */
export function leaveRun(page: OverviewPage): void {
  releaseRun();
  labsStore.setState({ ...NO_RUN, page });
}

/** The Editor's text must reach the attempt first. On a tablet, a tap on a button leaves the focus in the Editor. */
function afterEditorSave(leave: () => void): void {
  const { session } = labsStore.getState();
  if (session !== null) saveInLab(session);
  const saving = session === null ? undefined : fileEditsOf(session).pendingSave;
  if (saving === undefined) leave();
  else void saving.finally(() => labsStore.getState().session === session && leave());
}

export function showTask(index: number): void {
  afterEditorSave(() => switchTask(index));
}

function switchTask(index: number): void {
  const { page, current, generation } = labsStore.getState();
  if (page !== 'run' || index !== current)
    labsStore.setState({ page: 'run', current: index, session: null, generation: generation + 1 });
}

/** Opens the current task's next hint. After the task has ended, it no longer counts. */
export function openHint(): void {
  const lab = currentTask()?.lab;
  if (lab !== undefined)
    updateAttempt(lab, ({ hints }) => ({ hints: Math.min(HINT_COSTS.length, hints + 1) }));
}

export function toggleFlag(): void {
  const lab = currentTask()?.lab;
  if (lab !== undefined) updateTask(lab, ({ isFlagged }) => ({ isFlagged: !isFlagged }));
}

/** Resets the cluster. Hints and time stay, unless the task had ended. */
export function restartTask(): void {
  const task = currentTask();
  if (task === undefined) return;
  const { lab, attempt } = task;
  const fresh = freshTask(lab, attempt);
  const kept = attempt.isSubmitted ? {} : { hints: attempt.hints, spentInSeconds: attempt.spentInSeconds };
  updateTask(lab, () => ({ ...fresh, attempt: { ...fresh.attempt, ...kept } }));
  labsStore.setState(({ generation, deadlineInMs }) => ({
    session: null,
    generation: generation + 1,
    deadlineInMs: attempt.isSubmitted ? null : deadlineInMs,
  }));
}

/** Starts, leaves and resumes lessons, each on its own branch. */
import { withInside, without, withView } from '../session/canvas.ts';
import { fastForwardLesson, prepareOpening } from './fast-forward.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { legacyPresetOf, needsLegacyCluster } from '../storage/worlds.ts';
import { readPreset } from '../../protocol/presets.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { lessonAfter } from '../../lessons/catalog.ts';
import { formerTitlesOf } from '../../lessons/former-titles.ts';
import { translatorFor } from '../kit/i18n.ts';
import { setMode } from '../session/mode.ts';
import { setPace } from '../session/pace.ts';
import { loadTrace } from '../session/load-trace.ts';
import type { Session } from '../session/session.ts';
import { whenReady } from '../session/when-ready.ts';
import { lessonPosition } from './current-lesson.ts';
import { allLessonCards, loadAnyLesson } from './custom-lessons.ts';
import {
  type ProgressByLesson,
  allProgress,
  savedProgressOf,
  saveProgress,
  replaceAllProgress,
} from './progress.ts';

/** Resolves when the page shows such a branch, computed to its first picture. */
export function whenBranchShown(session: Session, isWanted: (branch: string) => boolean): Promise<void> {
  const isThere = () => isWanted(session.trace.branch) && session.trace.frontierUs >= BOOT_UNTIL_US;
  if (isThere()) return Promise.resolve();
  return new Promise((done) => {
    const stop = session.trace.subscribe(() => {
      if (!isThere()) return;
      stop();
      done();
    });
  });
}

/** The world and branch that the Playground showed when the user left it for a lesson. */
const playgroundPlaces = new WeakMap<Session, { readonly world: string; readonly branch: string }>();

/** Where a lesson was suspended. A switch between branches does not restore the playhead by itself. */
const lessonPlaces = new WeakMap<Session, { readonly branch: string; readonly us: number }>();

function enterLearn(session: Session): void {
  const { mode, world, branch, hasActed } = session.state;
  if (mode === 'playground' && hasActed) playgroundPlaces.set(session, { world, branch });
  setMode(session, 'learn');
  // Lessons are written for slow motion: at a higher speed they would be over before anyone had read them.
  if (session.state.pace === 'live') setPace(session, 'slow');
  if (session.playhead.speed > 1) session.playhead.setPace({ mode: 'human', speed: 1 });
  session.playhead.pause();
}

/** Runs a change of world or branch that the page explains by itself, without the usual notices. */
async function withoutNotices(session: Session, change: () => Promise<void>): Promise<void> {
  const stop = session.store.subscribe(() => {
    for (const id of ['world', 'branch']) session.unsay(id);
  });
  await change().finally(stop);
}

async function showBranch(session: Session, branch: string): Promise<void> {
  if (branch === session.trace.branch) return;
  session.switchBranch(branch);
  await whenBranchShown(session, (shown) => shown === branch);
}

async function showWorld(session: Session, world: string): Promise<void> {
  if (session.state.compare !== null) session.compare(null);
  if (world !== '' && world !== session.state.world) await session.changeWorld(world);
  if (session.state.engine === 'starting') await whenReady(session.store);
}

/** Leaves the running lesson for a freshly booted cluster, paused, on a new branch with this name. */
export async function startCluster(session: Session, world: string, name: string): Promise<void> {
  enterLearn(session);
  await withoutNotices(session, async () => {
    await showWorld(session, world);
    const before = session.trace.branch;
    await session.begin(name);
    await whenBranchShown(session, (branch) => branch !== before);
  });
  session.set({ lesson: null });
  session.playhead.seek(BOOT_UNTIL_US);
}

/** Starts a lesson in a fresh cluster, on a branch named after it. Earlier work stays on its own branch. */
export async function startLesson(session: Session, id: string): Promise<void> {
  const lesson = await prepare(session, id);
  const hasOpened = lesson !== undefined && lessonPosition(session, lesson).index >= 0;
  if (hasOpened && !session.state.reducedMotion) playOnceNarrated(session);
}

/**
 * The player attaches some frames after the start. The first steps can be a microsecond apart, so playing on
 * without it would pass them. A pause ends the wait.
 */
function playOnceNarrated(session: Session): void {
  const { playhead } = session;
  const { lesson } = session.state;
  playhead.play();
  const release = playhead.hold();
  const unsubscribe = playhead.subscribe(() => {
    if (
      playhead.playing &&
      session.state.lesson === lesson &&
      !session.storySteps.some(({ kind }) => kind === 'lesson')
    )
      return;
    unsubscribe();
    release();
  });
}

/** After the last lesson, and after a teacher's own, Learn's home page opens. */
export async function startLessonAfter(session: Session, id: string): Promise<void> {
  const next = lessonAfter(id);
  if (next !== undefined) return startLesson(session, next.id);
  await withoutNotices(session, () => leaveLesson(session));
  session.set({ isOnLearnHome: true });
}

/** The same, up to its first sentence, where it stands still. Answers the lesson; undefined if there is none of this name. */
async function prepare(session: Session, id: string): Promise<Lesson | undefined> {
  const lesson = await loadAnyLesson(id);
  if (lesson === undefined) return undefined;
  await startCluster(session, lesson.world, lesson.texts[session.state.locale].title);
  await prepareOpening(session, lesson);
  const { branch } = session.trace;
  setResumableLesson(null);
  saveProgress(id, { branch, world: lesson.world, said: {}, read: [], step: 0 });
  // Older lesson files do not choose their views.
  const isDirected = lesson.steps.some(({ subjects }) => subjects.length > 0);
  const showsRuntimes = !isDirected && readPreset(lesson.world).addOns.includes('runtimes');
  const cluster = withView(without(session.state.canvas, 'inside'), 'cluster');
  const canvas = showsRuntimes ? withInside(cluster, { part: 'runtimes' }) : cluster;
  session.set({ lesson: id, depth: 1, canvas, drawerOpen: false, hasActed: true });
  return lesson;
}

/** True if the branch that a lesson ran on is still there: then one can go on with it. */
export function canResumeLesson(session: Session, id: string): boolean {
  if (needsLegacyCluster(id, session.state.world)) return false;
  const { branch } = savedProgressOf(id);
  const found = session.state.branches.find((known) => known.id === branch);
  // Another session may have a branch of the same id; it does not have the lesson's name.
  return found !== undefined && isBranchOfLesson(session, branch, id);
}

/** Whether a branch was begun for this lesson, here or where a link came from. */
export function isBranchOfLesson(session: Session, branch: string, id: string): boolean {
  const card = allLessonCards().find((known) => known.id === id);
  return [...Object.values(card?.title ?? {}), ...formerTitlesOf(id)].some(
    (title) => title === rootName(session, branch),
  );
}

/**
 * The name of the branch that this one came from in the end: acting in the past of a lesson leaves it for a
 * branch of its own.
 */
function rootName(session: Session, id: string): string | undefined {
  const { branches } = session.state;
  let branch = branches.find((known) => known.id === id);
  for (let i = 0; i < branches.length && branch !== undefined && branch.parent !== ''; i += 1) {
    const { parent } = branch;
    branch = branches.find((known) => known.id === parent);
  }
  return branch?.name;
}

/**
 * Whether the reader is in the middle of a lesson: on its branch here, in another world, or by what a file
 * says of another browser.
 */
export function isLessonInProgress(session: Session, id: string): boolean {
  const { isDone, step } = savedProgressOf(id);
  return !isDone && (step > 1 || canResumeLesson(session, id));
}

/** The way back is offered at once, and must not overtake the way out. */
const leaving = new WeakMap<Session, Promise<void>>();

/**
 * Resumes a lesson at the step where it was left. If its branch is gone, or was never in this browser, a new
 * branch is fast-forwarded to that step.
 */
export async function resumeLesson(session: Session, id: string): Promise<void> {
  await leaving.get(session);
  const { branch, world, step } = savedProgressOf(id);
  enterLearn(session);
  const preset = needsLegacyCluster(id, world) ? legacyPresetOf(world) : world;
  await withoutNotices(session, () => showWorld(session, preset));
  if (!canResumeLesson(session, id)) {
    const lesson = await prepare(session, id);
    return lesson === undefined ? undefined : fastForwardLesson(session, lesson, Math.max(1, step));
  }
  const place = lessonPlaces.get(session);
  lessonPlaces.delete(session);
  await withoutNotices(session, () => showBranch(session, branch));
  if (place?.branch === branch) {
    await session.waitForFrontier(place.us);
    session.playhead.seek(place.us);
  }
  await loadTrace(session);
  saveProgress(id, { isLeft: false });
  session.set({ lesson: id, hasActed: true });
}

/** The lesson that runs on a branch, the current one if none is named; undefined if none does. */
export function lessonOnBranch(session: Session, branch = session.state.branch): string | undefined {
  return allLessonCards().find(
    ({ id }) => savedProgressOf(id).branch === branch && canResumeLesson(session, id),
  )?.id;
}

/** The lesson to which a way back is offered; null = none. */
export function setResumableLesson(left: string | null): void {
  const all = Object.entries(allProgress()).map(([id, saved]) => [id, { ...saved, isLeft: id === left }]);
  replaceAllProgress(Object.fromEntries(all) as ProgressByLesson);
}

/**
 * The same cluster at the same instant to play with, on a branch of its own; the free story tells of it. The
 * lesson stays as it is.
 */
export async function leaveLesson(session: Session): Promise<void> {
  const { lesson: id, locale } = session.state;
  if (id === null) return;
  const { title } = allLessonCards().find((card) => card.id === id) ?? {};
  setResumableLesson(id);
  session.set({ lesson: null, canvas: without(session.state.canvas, 'decision') });
  const before = session.trace.branch;
  const left = session
    .fork(translatorFor(locale)('lessons.own', { title: title?.[locale] ?? id }))
    .then(() => whenBranchShown(session, (branch) => branch !== before));
  leaving.set(session, left);
  await left;
  // The way back says it already.
  session.unsay('branch');
}

/** Leaves the lesson for the Playground: for the cluster that the user had there, or else a copy of this one. */
export async function suspendLesson(session: Session): Promise<void> {
  const place = playgroundPlaces.get(session);
  const { lesson, world, branches } = session.state;
  const exists = (branch: string) => session.state.branches.some(({ id }) => id === branch);
  const isDeleted = place?.world === world && !branches.some(({ id }) => id === place.branch);
  if (place === undefined || isDeleted) return withoutNotices(session, () => leaveLesson(session));
  lessonPlaces.set(session, { branch: session.trace.branch, us: Math.floor(session.playhead.us) });
  setResumableLesson(lesson);
  session.set({ lesson: null });
  const left = withoutNotices(session, async () => {
    await showWorld(session, place.world);
    if (exists(place.branch)) await showBranch(session, place.branch);
  });
  leaving.set(session, left);
  await left;
}

/** False once the user has dismissed the way back, or started another lesson. */
export const isLessonSuspended = (id: string): boolean => savedProgressOf(id).isLeft;

/** Starts, leaves and resumes lessons, each on its own branch. */
import { lessonAfter, lessonCardOf } from '../../lessons/catalog.ts';
import { openCounterexample } from '../../lessons/counterexamples.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { readPreset } from '../../protocol/presets.ts';
import { translatorFor } from '../kit/i18n.ts';
import { setInside } from '../session/change-canvas.ts';
import { loadTrace } from '../session/load-trace.ts';
import { lessonOf, type LessonPlace, type PlaceOf } from '../session/place.ts';
import { LoadError, type Loader } from '../session/places/loader.ts';
import { goTo } from '../session/places/navigator.ts';
import {
  beginCluster,
  copyCluster,
  playLive,
  showBranch,
  showWorld,
} from '../session/places/open-cluster.ts';
import { openPrepared } from '../session/places/open-prepared.ts';
import type { Session } from '../session/session.ts';
import { legacyPresetOf, needsLegacyCluster } from '../storage/worlds.ts';
import { allLessonCards, loadAnyLesson } from './custom-lessons.ts';
import { fastForwardLesson, prepareOpening } from './fast-forward.ts';
import { canResumeLesson, isRunOfCounterexample } from './lesson-branches.ts';
import { savedProgressOf, saveProgress } from './progress.ts';

export function lessonPlaceOf(id: string, step = 1): LessonPlace {
  const title = allLessonCards().find((card) => card.id === id)?.title ?? { en: id, 'zh-CN': id };
  return { kind: 'lesson', id, title, step };
}

const loaded = new WeakMap<Session, Lesson>();

/** The lesson or counterexample that was loaded last, so that its player can attach before the first frame. */
export const loadedLessonOf = (session: Session): Lesson | undefined => loaded.get(session);

/** Loads a lesson for the place, and sets the speed that lessons are written for. */
export async function loadLesson(
  loader: Loader,
  id: string,
  load: (id: string) => Promise<Lesson | undefined> = loadAnyLesson,
): Promise<Lesson> {
  const { session } = loader;
  const lesson = await loader.wait(() => load(id));
  if (lesson === undefined) throw new LoadError({ code: 'place.failed.lesson', params: { id } });
  loaded.set(session, lesson);
  slowDown(session);
  return lesson;
}

function slowDown({ playhead }: Session): void {
  if (playhead.speed > 1) playhead.setSpeed(1);
}

const isBuiltIn = (id: string): boolean => lessonCardOf(id) !== undefined;

/** Loads what `startLesson` will need, while the user reads something else. */
export async function prefetchLesson(session: Session, id: string, step?: number): Promise<void> {
  if (isBuiltIn(id)) await Promise.allSettled([loadAnyLesson(id), session.prefetch(id, step)]);
}

async function beginLesson(loader: Loader, lesson: Lesson, step: number | undefined): Promise<void> {
  const { session } = loader;
  const name = lesson.texts[session.state.locale].title;
  if (!isBuiltIn(lesson.id) || !(await openPrepared(loader, lesson.id, { step, name }))) {
    await showWorld(loader, lesson.world);
    await beginCluster(loader, name);
  }
  // The session of another world brings its own speed.
  slowDown(session);
  if (step === undefined) await prepareOpening(session, lesson, loader);
  else await fastForwardLesson(session, lesson, step, loader);
  saveProgress(lesson.id, { branch: session.trace.branch, world: lesson.world, said: {}, read: [], step: 0 });
  // Older lesson files do not choose their views.
  const isDirected = lesson.steps.some(({ subjects }) => subjects.length > 0);
  session.set({ canvas: { kind: 'cluster' }, drawerOpen: false, hasActed: true });
  if (!isDirected && readPreset(lesson.world).addOns.includes('runtimes'))
    setInside(session, { part: 'runtimes' });
}

/** Starts a lesson in a fresh cluster. It plays from its opening, or waits at `step`. */
export function startLesson(session: Session, id: string, step?: number): Promise<boolean> {
  return goTo(session, lessonPlaceOf(id, step), async (loader) => {
    await beginLesson(loader, await loadLesson(loader, id), step);
    // Before the player attaches, because Play skips a caption that is already shown.
    if (step === undefined && !loader.session.state.reducedMotion) loader.session.playhead.play();
  });
}

/** After the last lesson, and after a teacher's own, Learn opens. */
export function startLessonAfter(session: Session, id: string): Promise<boolean> {
  const next = lessonAfter(id);
  return next === undefined ? goTo(session, { kind: 'learn' }) : startLesson(session, next.id);
}

async function deleteRunOf(loader: Loader, place: PlaceOf<'counterexample'>): Promise<void> {
  const { branch = '', misconception } = place;
  const scene = await loader.wait(() => openCounterexample(misconception));
  if (scene === undefined || !isRunOfCounterexample(loader.session, branch, scene)) return;
  await loader.run(() => loader.session.deleteBranch(branch));
  await loader.whenReady();
}

/** Returns to the lesson's branch. If that is gone, or was never in this tab, a new one is brought to the step. */
export async function prepareLesson(loader: Loader, { id, step }: LessonPlace): Promise<void> {
  const { session, from } = loader;
  const lesson = await loadLesson(loader, id);
  const { branch, world } = savedProgressOf(id);
  await showWorld(loader, needsLegacyCluster(id, world) ? legacyPresetOf(world) : world || lesson.world);
  if (!canResumeLesson(session, id)) return beginLesson(loader, lesson, step);
  await showBranch(loader, branch);
  if (from?.kind === 'counterexample' && from.returnTo.id === id) await deleteRunOf(loader, from);
  slowDown(session);
  await loader.run(() => loadTrace(session));
  // The page may have been left during the setup.
  await prepareOpening(session, lesson, loader);
  session.set({ hasActed: true });
}

export function resumeLesson(session: Session, id: string): Promise<boolean> {
  const place = lessonPlaceOf(id, Math.max(1, savedProgressOf(id).step));
  return goTo(session, place, (loader) => prepareLesson(loader, place));
}

/** Copies the cluster on screen, which is the run of the lesson or the tour with this title. */
export async function copyRun(loader: Loader, title: string): Promise<void> {
  const { session } = loader;
  await copyCluster(loader, translatorFor(session.state.locale)('lessons.own', { title }));
  session.markUsed(0);
}

/** Continues in the Playground with a copy of the lesson's cluster. The lesson stays as it is. */
export async function tryLessonByHand(session: Session): Promise<void> {
  const id = lessonOf(session.state);
  if (id === null) return;
  await goTo(session, { kind: 'playground', view: 'cluster' }, async (loader) => {
    await copyRun(loader, lessonPlaceOf(id).title[session.state.locale]);
    session.say({ id: 'lesson-copy', tone: 'note', text: { code: 'shell.banner.lessonCopy' } });
    session.placeSignal.addEventListener('abort', () => session.unsay('lesson-copy'));
    playLive(session);
  });
}

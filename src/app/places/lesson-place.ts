/** The places of lessons: the lesson itself, its counterexamples and What if. They load on demand. */
import { preloadView } from '../../ui/kit/lazy-view.ts';
import {
  activateCounterexample,
  activateLesson,
  followToOtherCluster,
} from '../../ui/learn/player/running-lesson.ts';
import { prepareCounterexample } from '../../ui/learn/player/what-if-run.ts';
import { prepareDetour, recordCopy } from '../../ui/lesson-state/detour.ts';
import { lessonOnBranch, setResumableLesson } from '../../ui/lesson-state/lesson-branches.ts';
import {
  copyRun,
  lessonPlaceOf,
  prepareLesson,
  resumeLesson,
} from '../../ui/lesson-state/lesson-lifecycle.ts';
import { updateMergedLessonNotice } from '../../ui/lesson-state/merged-lesson-notice.ts';
import { savedProgressOf } from '../../ui/lesson-state/progress.ts';
import { preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import type { LessonPlace, PlaceOf } from '../../ui/session/place.ts';
import { onClusterChange } from '../../ui/session/places/cluster-change.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import type { PlaceDefinition } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import { LessonLayer } from '../canvas-views.ts';

const download = () => Promise.all([preloadView(LessonLayer), preloadClusterPicture()]);

export const lessonPlace = (session: Session): PlaceDefinition<LessonPlace> => ({
  download,
  prepare: prepareLesson,
  activate: ({ id }) => activateLesson(session, id),
});

/** A detour follows its own forks, and ends when the user chooses another cluster. */
const followForks = (session: Session, onFork: () => void): (() => void) =>
  onClusterChange(session, (change) => (change.isFork ? onFork() : followToOtherCluster(session, change)));

export const counterexamplePlace = (session: Session): PlaceDefinition<PlaceOf<'counterexample'>> => ({
  download,
  prepare: prepareCounterexample,
  activate: () => {
    const stops = [activateCounterexample(session), followForks(session, () => undefined)];
    return () => stops.forEach((stop) => stop());
  },
});

export const whatIfPlace = (session: Session): PlaceDefinition<PlaceOf<'what-if'>> => ({
  download,
  prepare: prepareDetour,
  activate: ({ returnTo }) => {
    const unfollow = followForks(session, () => {
      session.markUsed(0);
      recordCopy(session);
    });
    if (returnTo.kind === 'lesson') return unfollow;
    // The tour's cluster needs the whole width.
    const { isTerminalFolded } = session.state;
    session.set({ isTerminalFolded: true });
    return () => {
      unfollow();
      session.set({ isTerminalFolded });
    };
  },
});

/** The lesson that was on screen when the page was closed. */
export function lessonToContinue(session: Session): LessonPlace | undefined {
  const id = lessonOnBranch(session);
  const { isLeft, step } = savedProgressOf(id ?? '');
  return id === undefined || isLeft ? undefined : lessonPlaceOf(id, Math.max(1, step));
}

/** The page has loaded in another place, which then offers the way back to that lesson. */
export function suspendOpenLesson(session: Session): void {
  const lesson = lessonToContinue(session);
  if (lesson !== undefined) setResumableLesson(lesson.id);
}

/** Returns true if the branch is a lesson's, which then resumes. */
export function resumeLessonOnBranch(session: Session): boolean {
  const id = lessonOnBranch(session);
  if (id !== undefined) void resumeLesson(session, id);
  return id !== undefined;
}

/** Returns false, and does nothing, unless a lesson's run is on screen. */
export async function copyLessonRun(loader: Loader): Promise<boolean> {
  const id = lessonOnBranch(loader.session);
  if (id !== undefined) await copyRun(loader, lessonPlaceOf(id).title[loader.session.state.locale]);
  return id !== undefined;
}

export { updateMergedLessonNotice };

/** Opens a shared moment in the place that it belongs to. */
import { translatorFor } from '../../ui/kit/i18n.ts';
import { allLessonCards } from '../../ui/lesson-state/custom-lessons.ts';
import { canResumeLesson } from '../../ui/lesson-state/lesson-branches.ts';
import { lessonPlaceOf, loadLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { saveProgress } from '../../ui/lesson-state/progress.ts';
import { loadTrace } from '../../ui/session/load-trace.ts';
import type { Place } from '../../ui/session/place.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { goTo } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { finishOpening } from './finish-opening.ts';
import './texts.ts';

/** The run of a lesson that has been merged, or that this browser lacks, is an ordinary run. */
function placeOf({ view: { lesson, view = 'cluster', layer } }: SharedMoment): Place {
  if (lesson && allLessonCards().some(({ id }) => id === lesson)) return lessonPlaceOf(lesson);
  if (view === 'architecture') return { kind: 'architecture', cluster: 'own', layer };
  return { kind: 'playground', view };
}

async function showMoment(loader: Loader, moment: SharedMoment, open: () => Promise<void>): Promise<void> {
  const { session } = loader;
  loader.report('cluster');
  await loader.wait(() => session.asLoader(open));
  await loader.whenReady();
  await loader.run(() => finishOpening(session, moment));
}

/** Opens a moment as a session of its own. The user's is kept. */
export function openMoment(session: Session, moment: SharedMoment): Promise<boolean> {
  const place = placeOf(moment);
  return goTo(session, place, async (loader) => {
    if (place.kind === 'lesson') await loadLesson(loader, place.id);
    await showMoment(loader, moment, () => session.openShared(moment));
    if (place.kind !== 'lesson') return;
    await loader.run(() => loadTrace(session));
    const { branch, world } = session.state;
    // The lesson continues on the link's branch, and asks its questions again.
    saveProgress(place.id, {
      branch,
      world,
      ...(!canResumeLesson(session, place.id) && { said: {}, read: [] }),
    });
  });
}

/** Opens a moment as a new branch under its sender's name, or like a link if it is from another world. */
export function openAsBranch(session: Session, moment: SharedMoment): Promise<boolean> {
  const named = moment.saved.steps.find((step) => step.kind === 'rename-branch');
  const name = moment.by ?? named?.name ?? translatorFor(session.state.locale)('state.beside.none');
  session.set({ overlay: null });
  if (moment.saved.place.preset !== session.state.world) return openMoment(session, moment);
  return goTo(session, { kind: 'playground' }, async (loader) => {
    await loader.whenReady();
    await showMoment(loader, moment, () => session.openAsBranch(moment, name));
  });
}

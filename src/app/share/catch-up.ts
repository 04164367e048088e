import { mergedStepNumber } from '../../lessons/catalog.ts';
import { currentLessonId, MERGED_LESSONS, mergedStepsOf } from '../../lessons/merged-lessons.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { Session } from '../../ui/session/session.ts';
import { fastForwardLesson } from '../../ui/lesson-state/fast-forward.ts';
import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { loadAnyLesson, customLessonId } from '../../ui/lesson-state/custom-lessons.ts';
import { type StepReference, resolveStep } from './step-reference.ts';
import './texts.ts';

/** A reference to a merged lesson leads to the step that now covers its own. */
function currentStepReference(reference: StepReference): StepReference {
  const { lesson, step, isPermanent } = reference;
  if (!MERGED_LESSONS.has(lesson)) return reference;
  const number = mergedStepNumber(lesson, step, isPermanent);
  if (number > 0) return { lesson: currentLessonId(lesson), step: number, isPermanent: false };
  const most = mergedStepsOf(lesson, isPermanent).length;
  throw new UnreadableLinkError({ code: 'state.bad.step', params: { lesson, most } });
}

/** Brings a late-comer to the step that the class is at, in a fresh cluster. What came before can be stepped back to; what was done here stays on its own branch. */
export async function catchUpToStep(session: Session, asked: StepReference): Promise<void> {
  const place = currentStepReference(asked);
  const lesson = (await loadAnyLesson(place.lesson)) ?? (await loadAnyLesson(customLessonId(place.lesson)));
  if (lesson === undefined)
    throw new UnreadableLinkError({ code: 'state.bad.lesson', params: { lesson: place.lesson } });
  const { most, count } = resolveStep(lesson, place);
  if (count === 0)
    throw new UnreadableLinkError({ code: 'state.bad.step', params: { lesson: place.lesson, most } });
  session.set({ overlay: null });
  const banner = {
    id: 'moment',
    tone: 'note',
    text: { code: 'state.catching', params: { step: place.step } },
  };
  session.say(banner as Parameters<Session['say']>[0]);
  await startLesson(session, lesson.id);
  await fastForwardLesson(session, lesson, count);
  session.unsay('moment');
}

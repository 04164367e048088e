import { mergedStepNumber } from '../../lessons/catalog.ts';
import { currentLessonId, MERGED_LESSONS, mergedStepsOf } from '../../lessons/merged-lessons.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { loadAnyLesson, customLessonId } from '../../ui/lesson-state/custom-lessons.ts';
import { parseStepReference, type StepReference, resolveStep } from './step-reference.ts';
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

/** A lesson's ID alone stands for its first step. Null if no lesson has this ID. */
export async function firstStepOf(text: string): Promise<StepReference | null> {
  const reference = parseStepReference(`${text}:1`);
  return reference && (await loadAnyLesson(reference.lesson)) ? reference : null;
}

/** The lesson and the step on screen that a reference names. Throws UnreadableLinkError if there is none. */
export async function findStep(
  asked: StepReference,
): Promise<{ readonly id: string; readonly step: number }> {
  const place = currentStepReference(asked);
  const lesson = (await loadAnyLesson(place.lesson)) ?? (await loadAnyLesson(customLessonId(place.lesson)));
  if (lesson === undefined)
    throw new UnreadableLinkError({ code: 'state.bad.lesson', params: { lesson: place.lesson } });
  const { most, count } = resolveStep(lesson, place);
  if (count === 0)
    throw new UnreadableLinkError({ code: 'state.bad.step', params: { lesson: place.lesson, most } });
  return { id: lesson.id, step: count };
}

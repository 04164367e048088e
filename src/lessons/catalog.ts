/** The lesson catalog: cards, numbers and search terms of all lessons, and the loader for a single lesson. */
import { FIRST_PAGE } from './course.ts';
import type { BuiltInCard, Lesson } from './format/lesson.ts';
import { currentLessonId, mergedStepsOf } from './merged-lessons.ts';
import { numberLessons } from './number-lessons.ts';

const cards = import.meta.glob<BuiltInCard>('./content/*/lesson.yaml', {
  query: '?card',
  import: 'default',
  eager: true,
});
const lessons = import.meta.glob<Lesson>('./content/*/lesson.yaml', { import: 'default' });

/** Every lesson file, in the order of its number on the page. */
export const lessonCards: readonly BuiltInCard[] = numberLessons(Object.values(cards));

/** The lesson with the next number. */
export const lessonAfter = (id: string): BuiltInCard | undefined =>
  lessonCards.find((_, i) => (lessonCards[i - 1]?.id ?? FIRST_PAGE) === id);

/** The card of a lesson, or of the one that it was merged into. */
export const lessonCardOf = (id: string): BuiltInCard | undefined =>
  lessonCards.find((card) => card.id === currentLessonId(id));

/** The number on screen of the step to which a merged lesson's step leads; 0 if it had no such step. */
export function mergedStepNumber(id: string, number: number, isPermanent = false): number {
  const step = mergedStepsOf(id, isPermanent)[number - 1] ?? '';
  return (lessonCardOf(id)?.stepIds ?? []).indexOf(step) + 1;
}

/** Fetches a lesson with its texts; undefined if there is none of this name. */
export async function openLesson(id: string): Promise<Lesson | undefined> {
  return lessons[`./content/${id}/lesson.yaml`]?.();
}

/** The lesson catalog: cards, numbers and search terms of all lessons, and the loader for a single lesson. */
import { COURSE, FIRST_PAGE } from './course.ts';
import { type BuiltInCard, LESSON_TOPICS, type Lesson, type LessonCard } from './format/lesson.ts';
import { currentLessonId, mergedStepsOf } from './merged-lessons.ts';

const cards = import.meta.glob<BuiltInCard>('./content/*/lesson.yaml', {
  query: '?card',
  import: 'default',
  eager: true,
});
const lessons = import.meta.glob<Lesson>('./content/*/lesson.yaml', { import: 'default' });

/** `9` before `9b` before `10`; who has no number comes last, by name. */
function byNumber(a: LessonCard, b: LessonCard): number {
  const place = ({ number }: LessonCard) =>
    number === '' ? Number.POSITIVE_INFINITY : Number.parseInt(number, 10);
  if (place(a) !== place(b)) return place(a) - place(b);
  return `${a.number} ${a.id}` < `${b.number} ${b.id}` ? -1 : 1;
}

function sectionOf({ id, topic }: BuiltInCard): number {
  const inCourse = COURSE.findIndex((entry) => entry.id === id);
  return inCourse >= 0 ? inCourse : COURSE.length + LESSON_TOPICS.findIndex((known) => known === topic);
}

/**
 * Every lesson file in the order of its number on the page: the course, then the others by topic. Lesson 1 is the
 * first page. The `number` in a file only orders the lessons of a topic.
 */
export const lessonCards: readonly BuiltInCard[] = Object.values(cards)
  .toSorted((a, b) => sectionOf(a) - sectionOf(b) || byNumber(a, b))
  .map((card, i) => ({ ...card, number: String(i + 2) }));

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

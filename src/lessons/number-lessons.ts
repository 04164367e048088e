import { COURSE } from './course.ts';
import { type BuiltInCard, LESSON_TOPICS, type LessonCard } from './format/lesson.ts';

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
 * The cards in the order of their numbers on the page: the course, then the others by topic. Lesson 1 is the
 * first page. The `number` in a file only orders the lessons of a topic.
 */
export const numberLessons = (cards: readonly BuiltInCard[]): readonly BuiltInCard[] =>
  cards
    .toSorted((a, b) => sectionOf(a) - sectionOf(b) || byNumber(a, b))
    .map((card, i) => ({ ...card, number: String(i + 2) }));

/** The lesson catalog: cards, levels and search terms of all lessons, and the loader for a single lesson. */
import { COURSE } from './course.ts';
import type { BuiltInCard, Lesson, LessonCard } from './format/lesson.ts';
import { currentLessonId, mergedStepsOf } from './merged-lessons.ts';

/** How far one has come with Kubernetes, by the numbers of the curriculum; `more` has lessons without a number. */
export type Level = 'first' | 'working' | 'inside' | 'more';

/** Each level ends with this number. */
const LEVELS: readonly (readonly [Level, number])[] = [
  ['first', 13],
  ['working', 34],
  ['inside', 99],
];

const cards = import.meta.glob<BuiltInCard>('./content/*/lesson.yaml', {
  query: '?card',
  import: 'default',
  eager: true,
});
const lessons = import.meta.glob<Lesson>('./content/*/lesson.yaml', { import: 'default' });

const levelOf = ({ number }: LessonCard): Level =>
  number === '' ? 'more' : (LEVELS.find(([, last]) => Number.parseInt(number, 10) <= last)?.[0] ?? 'more');

/** `9` before `9b` before `10`; who has no number comes last, by name. */
function byNumber(a: LessonCard, b: LessonCard): number {
  const place = ({ number }: LessonCard) =>
    number === '' ? Number.POSITIVE_INFINITY : Number.parseInt(number, 10);
  if (place(a) !== place(b)) return place(a) - place(b);
  return `${a.number} ${a.id}` < `${b.number} ${b.id}` ? -1 : 1;
}

const ordered = Object.values(cards).toSorted(byNumber);
const levels = ordered.map(levelOf);

/** Every lesson in curriculum order, numbered consecutively. The `number` in a lesson's file only sets its place. */
export const lessonCards: readonly BuiltInCard[] = ordered.map((card, i) => ({
  ...card,
  number: String(i + 1),
}));

export const lessonLevels: readonly { readonly id: Level; readonly cards: readonly BuiltInCard[] }[] = [
  ...LEVELS.map(([id]) => id),
  'more' as const,
]
  .map((id) => ({ id, cards: lessonCards.filter((_, i) => levels[i] === id) }))
  .filter(({ cards: ofLevel }) => ofLevel.length > 0);

/** The course's next lesson, or else the curriculum's. */
export function lessonAfter(id: string): BuiltInCard | undefined {
  const order: readonly { readonly id: string }[] = COURSE.some((one) => one.id === id)
    ? COURSE
    : lessonCards;
  const next = order.find((_, i) => order[i - 1]?.id === id);
  return lessonCards.find((card) => card.id === next?.id);
}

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

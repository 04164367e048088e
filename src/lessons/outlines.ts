import type { LessonOutline } from './format/lesson.ts';

const outlines = import.meta.glob<LessonOutline>('./content/*/lesson.yaml', {
  query: '?outline',
  import: 'default',
  eager: true,
});

/** What the index says of each lesson beside its card, by id. */
export const lessonOutlines: ReadonlyMap<string, LessonOutline> = new Map(
  Object.entries(outlines).map(([path, outline]) => [path.split('/').at(-2) ?? '', outline]),
);

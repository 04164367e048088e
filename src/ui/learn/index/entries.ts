import { lessonOutlines } from '../../../lessons/outlines.ts';
import { lessonCards } from '../../../lessons/catalog.ts';
import type { LessonIndexEntry } from './find-lessons.ts';

/** Every lesson in the order of the curriculum. */
export const lessonEntries: readonly LessonIndexEntry[] = lessonCards.flatMap((card) => {
  const outline = lessonOutlines.get(card.id);
  return outline === undefined ? [] : [{ card, outline }];
});

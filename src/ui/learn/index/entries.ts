import { lessonOutlines } from '../../../lessons/outlines.ts';
import { lessonCards } from '../../../lessons/catalog.ts';
import type { BuiltInCard, LessonOutline } from '../../../lessons/format/lesson.ts';

export interface LessonIndexEntry {
  readonly card: BuiltInCard;
  readonly outline: LessonOutline;
}

/** Every lesson in the order of the curriculum. */
export const lessonEntries: readonly LessonIndexEntry[] = lessonCards.flatMap((card) => {
  const outline = lessonOutlines.get(card.id);
  return outline === undefined ? [] : [{ card, outline }];
});

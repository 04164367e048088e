import { lessonOutlines } from '../../../lessons/outlines.ts';
import { lessonCards } from '../../../lessons/shelf.ts';
import type { Entry } from './find-lessons.ts';

/** Every lesson in the order of the curriculum. */
export const lessonEntries: readonly Entry[] = lessonCards.flatMap((card) => {
  const outline = lessonOutlines.get(card.id);
  return outline === undefined ? [] : [{ card, outline }];
});

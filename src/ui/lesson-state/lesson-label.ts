import { lessonCardOf } from '../../lessons/catalog.ts';
import type { Translate } from '../kit/i18n.ts';

/** "Lesson 5". An imported lesson has no number. */
export function lessonNumberLabel(t: Translate, id: string): string | undefined {
  const card = lessonCardOf(id);
  return card && t('lessons.number', { number: card.number });
}

/** "Lesson 5 · Service types". */
export const lessonLabel = (t: Translate, id: string, title: string): string =>
  [lessonNumberLabel(t, id), title].filter(Boolean).join(' · ');

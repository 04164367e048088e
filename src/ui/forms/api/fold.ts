/** Bounds a list, and counts what is left out. */
import type { Child } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Scale, word } from '../../shapes/basics.ts';

/** The items that get a place, in their order. Those with the highest priority get one first. */
export function keepTop<Item>(
  items: readonly Item[],
  max: number,
  priorityOf: (item: Item) => number,
): Item[] {
  const kept = new Set(items.toSorted((a, b) => priorityOf(b) - priorityOf(a)).slice(0, max));
  return items.filter((item) => kept.has(item));
}

export const moreNote = (n: number, { label }: Scale, t: Translate): Child =>
  n > 0 && word(t('form.pods.more', { n }), label, 'var(--t2)');

/** The first `max` boxes, and a note that counts the others. */
export const bounded = (boxes: readonly Child[], max: number, scale: Scale, t: Translate): Child[] => [
  ...boxes.slice(0, max),
  moreNote(boxes.length - max, scale, t),
];

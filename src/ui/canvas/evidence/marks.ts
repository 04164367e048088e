/** Where the picture marks the fields that the panel highlights. */
import type { Item } from '../../diagram/frame.ts';
import { boundsOf, centreOf, inflate, overlaps, type Rect } from '../../diagram/geometry.ts';

/** A highlighter would not show on a solid block, so its text gets an outline. */
const INKS_ON_FILL = new Set(['var(--s1)', 'var(--pill-ink)', 'var(--nowink)']);

export interface Mark {
  readonly id: string;
  readonly box: Rect;
  readonly isHighlighted: boolean;
}

/** The pieces of one name share a mark. */
export function marksOf(items: readonly Item[]): readonly Mark[] {
  const marks: Mark[] = [];
  for (const { id, rect, paint } of items) {
    const box = inflate(rect, 2);
    const isHighlighted = paint?.kind === 'text' && !INKS_ON_FILL.has(paint.colour);
    const last = marks.at(-1);
    const isJoined =
      last?.isHighlighted === isHighlighted &&
      overlaps(inflate(last.box, 3), box) &&
      Math.abs(centreOf(last.box).y - centreOf(box).y) < 2;
    if (isJoined) marks.splice(-1, 1, { ...last, box: boundsOf([last.box, box]) });
    else marks.push({ id, box, isHighlighted });
  }
  return marks;
}

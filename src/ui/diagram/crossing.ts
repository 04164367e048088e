/** Finds the cards that would slide through another card on their way from one frame to the next. */
import type { Item } from './frame.ts';
import { centreOf, inflate, lerpRect, overlaps, type Rect } from './geometry.ts';

/** In a larger frame, cards are too small for it to show, and pairs too many. */
const CARDS_MAX = 80;
const SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
/** Edges may touch. */
const TOLERANCE = 2;

interface Move {
  readonly id: string;
  readonly from: Rect;
  readonly to: Rect;
}

/** Records and Pods. One with a way of its own is meant to pass others. */
export const isCard = ({ target, paint, way }: Item): boolean =>
  paint !== undefined && way === undefined && (target?.kind === 'record' || target?.kind === 'pod');

const meetAt = (a: Move, b: Move, share: number): boolean =>
  overlaps(inflate(lerpRect(a.from, a.to, share), -TOLERANCE), lerpRect(b.from, b.to, share));

const cross = (a: Move, b: Move): boolean =>
  !meetAt(a, b, 0) && !meetAt(a, b, 1) && SHARES.some((share) => meetAt(a, b, share));

function lengthOf({ from, to }: Move): number {
  const [start, end] = [centreOf(from), centreOf(to)];
  return Math.hypot(end.x - start.x, end.y - start.y);
}

/** Cards of about the same size have the same rank. */
const rankOf = ({ from, to }: Move): number =>
  Math.round(Math.log(Math.max(from.width * from.height, to.width * to.height, 1)));

/** The IDs of the items that must not glide: the smaller of two cards, or the one with the longer way, and all that is on it. */
export function crossingItems(before: readonly Item[], after: readonly Item[]): ReadonlySet<string> {
  const starts = new Map(before.filter(isCard).map(({ id, rect }) => [id, rect]));
  const moves = after.filter(isCard).flatMap(({ id, rect }): Move | [] => {
    const from = starts.get(id);
    return from ? { id, from, to: rect } : [];
  });
  const crossing = new Set<string>();
  if (moves.length > CARDS_MAX) return crossing;
  const gliding: Move[] = [];
  for (const move of moves.toSorted((a, b) => rankOf(b) - rankOf(a) || lengthOf(a) - lengthOf(b)))
    if (gliding.some((other) => cross(move, other))) crossing.add(move.id);
    else gliding.push(move);
  // An item comes after its parent.
  for (const { id, parent } of crossing.size > 0 ? [...before, ...after] : [])
    if (crossing.has(parent)) crossing.add(id);
  return crossing;
}

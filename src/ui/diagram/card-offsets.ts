/** Finds a free place for a card that the user moves. */
import { inflate, overlaps, type Point, type Rect } from './geometry.ts';

/** How far cards stand from their given places, in px, by id. */
export type CardOffsets = ReadonlyMap<string, Point>;

export interface PlacedCards {
  readonly cards: ReadonlyMap<string, Rect>;
  /** An area that no card may enter. */
  readonly nodesFrame: Rect | null;
}

export const ZERO_OFFSET: Point = { x: 0, y: 0 };

export const offsetBy = <T extends Point>(thing: T, by: Point = ZERO_OFFSET): T => ({
  ...thing,
  x: thing.x + by.x,
  y: thing.y + by.y,
});

/** Cards snap to this, so that they can be lined up and put back by hand. */
const GRID_IN_PX = 8;
/** Room for a wire between two cards. */
const APART_IN_PX = 24;
const SEARCHED_IN_STEPS = 60;

/** Whether a card may be shifted so: on no other. */
export function isOffsetFree(given: PlacedCards, shifts: CardOffsets, id: string, shift: Point): boolean {
  const card = given.cards.get(id);
  if (card === undefined) return false;
  const there = offsetBy(card, shift);
  if (given.nodesFrame !== null && overlaps(inflate(there, APART_IN_PX), given.nodesFrame)) return false;
  return [...given.cards].every(([other, rect]) => {
    // Cards that are given nearer than that may stay so, and slide along each other.
    const apartInPx = overlaps(inflate(card, APART_IN_PX), rect) ? 4 : APART_IN_PX;
    return other === id || !overlaps(inflate(there, apartInPx), offsetBy(rect, shifts.get(other)));
  });
}

/** The nearest shift to a wanted one at which the card lies on no other. */
export function nearestFreeOffset(given: PlacedCards, shifts: CardOffsets, id: string, wanted: Point): Point {
  const snapped = (px: number): number => Math.round(px / GRID_IN_PX) * GRID_IN_PX + 0;
  let best = shifts.get(id) ?? ZERO_OFFSET;
  let least = Number.POSITIVE_INFINITY;
  for (let ring = 0; ring <= SEARCHED_IN_STEPS && ring < least; ring += 1) {
    for (const step of ringOf(ring)) {
      const shift = {
        x: snapped(wanted.x) + step.x * GRID_IN_PX,
        y: snapped(wanted.y) + step.y * GRID_IN_PX,
      };
      const far = Math.hypot(step.x, step.y);
      if (far < least && isOffsetFree(given, shifts, id, shift)) [least, best] = [far, shift];
    }
  }
  return best;
}

const ringOf = (radius: number): readonly Point[] =>
  Array.from({ length: 2 * radius + 1 }, (_, at) => at - radius).flatMap((along) => [
    { x: along, y: -radius },
    { x: along, y: radius },
    { x: -radius, y: along },
    { x: radius, y: along },
  ]);

const NUDGE_IN_PX = 24;

/** One step in a direction; over whatever is in the way. */
export function nudgedOffset(given: PlacedCards, shifts: CardOffsets, id: string, way: Point): Point {
  const from = shifts.get(id) ?? ZERO_OFFSET;
  for (let steps = 1; steps <= SEARCHED_IN_STEPS; steps += 1) {
    const shift = offsetBy(from, { x: way.x * steps * NUDGE_IN_PX, y: way.y * steps * NUDGE_IN_PX });
    if (isOffsetFree(given, shifts, id, shift)) return shift;
  }
  return from;
}

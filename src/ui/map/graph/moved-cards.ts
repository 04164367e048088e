/** The given layout with cards where a reader put them. */
import type { CardMoves } from '../../storage/card-arrangement.ts';
import type { Layout } from './layout.ts';
import type { MapForm, Graph } from './model.ts';
import type { Point } from './path.ts';
import { boundingRect, inflateRect, overlap, type Rect } from './rect.ts';

/** How far cards stand from their given places, in px, by id. */
export type CardOffsets = ReadonlyMap<string, Point>;

/**
 * Under which name the moves of a form are kept, and how large it is beside the fullest of that name: forms that only differ by the room they are
 * given share their moves, so that a link looks alike on another screen. Two halves of a comparison have none.
 */
const MAPS: Readonly<Record<MapForm, readonly [name: string, scale: number] | null>> = {
  story: ['story', 1],
  wide: ['parts', 1],
  compact: ['parts', 0.72],
  small: ['wire', 1],
  'story-road': ['story-road', 1],
  road: ['road', 1],
  'small-road': ['road', 0.72],
  pair: null,
};

/** Nodes in a grid share one trunk, so a drag on them pans the map. The portrait map has no room to spare. */
export const movableCards = (graph: Graph, layout: Layout): readonly string[] =>
  MAPS[graph.form] === null || graph.portrait !== null
    ? []
    : graph.nodes.filter(({ kind }) => kind !== 'machine' || layout.nodesFrame === null).map(({ id }) => id);

export function cardOffsetsOf(graph: Graph, layout: Layout, moves: CardMoves): CardOffsets {
  const [name, scale] = MAPS[graph.form] ?? ['', 1];
  const shifts = new Map<string, Point>();
  for (const id of movableCards(graph, layout)) {
    const move = moves[`${name} ${id}`];
    if (move) shifts.set(id, { x: Math.round(move[0] * scale), y: Math.round(move[1] * scale) });
  }
  return shifts;
}

export function withCardOffset(moves: CardMoves, form: MapForm, id: string, { x, y }: Point): CardMoves {
  const [name, scale] = MAPS[form] ?? ['', 1];
  const { [`${name} ${id}`]: _before, ...others } = moves;
  if (x === 0 && y === 0) return others;
  return { ...others, [`${name} ${id}`]: [Math.round(x / scale), Math.round(y / scale)] };
}

export const ZERO_OFFSET: Point = { x: 0, y: 0 };

export const offsetBy = <T extends Point>(thing: T, by: Point = ZERO_OFFSET): T => ({
  ...thing,
  x: thing.x + by.x,
  y: thing.y + by.y,
});

/** The card on which an anchor lies: itself, or the machine that has it as a chip. */
export function cardOfAnchor(given: Layout, anchor: string): string {
  const rect = given.anchors.get(anchor);
  if (rect === undefined || given.cards.has(anchor)) return anchor;
  return [...given.cards].find(([, card]) => overlap(card, rect))?.[0] ?? anchor;
}

/** The picture's own size stays: see `boundsOf`. */
export function movedLayout(given: Layout, shifts: CardOffsets): Layout {
  const cards = new Map([...given.cards].map(([id, card]) => [id, offsetBy(card, shifts.get(id))]));
  const anchors = new Map(
    [...given.anchors].map(([id, rect]) => [id, offsetBy(rect, shifts.get(cardOfAnchor(given, id)))]),
  );
  const { controlPlane, onDisk, waiting } = given;
  return {
    ...given,
    cards,
    anchors,
    controlPlane: controlPlane && frameAround(controlPlane, given, cards, shifts),
    onDisk: onDisk && offsetBy(onDisk, shifts.get('kube-apiserver')),
    // Only in a Story they stand right below the scheduler.
    waiting:
      waiting && given.machineForm === 'story' ? offsetBy(waiting, shifts.get('kube-scheduler')) : waiting,
  };
}

const FRAME_PAD = 8;

/** The frame grows with its cards, unless it would then claim one that is not of it. */
function frameAround(frame: Rect, given: Layout, cards: Layout['cards'], shifts: CardOffsets): Rect {
  const isOfIt = (id: string): boolean => overlap(given.cards.get(id) ?? frame, frame);
  const moved = [...cards].filter(([id]) => isOfIt(id) && shifts.has(id));
  return moved.reduce((before, [, own]) => {
    const wider = boundingRect([before, inflateRect(own, FRAME_PAD)]);
    return [...cards].some(([id, card]) => !isOfIt(id) && overlap(card, wider)) ? before : wider;
  }, frame);
}

/** What the camera has to show: the given picture, and cards that were put outside it. */
export const boundsOf = ({ width, height, cards }: Layout): Rect =>
  boundingRect([{ x: 0, y: 0, width, height }, ...cards.values()]);

/** Cards snap to this, so that they can be lined up and put back by hand. */
const GRID_IN_PX = 8;
/** Room for a wire between two cards. */
const APART_IN_PX = 24;
const SEARCHED_IN_STEPS = 60;

/** Whether a card may be shifted so: on no other. */
export function isOffsetFree(given: Layout, shifts: CardOffsets, id: string, shift: Point): boolean {
  const card = given.cards.get(id);
  if (card === undefined) return false;
  const there = offsetBy(card, shift);
  if (given.nodesFrame !== null && overlap(inflateRect(there, APART_IN_PX), given.nodesFrame)) return false;
  return [...given.cards].every(([other, rect]) => {
    // Cards that are given nearer than that may stay so, and slide along each other.
    const apartInPx = overlap(inflateRect(card, APART_IN_PX), rect) ? 4 : APART_IN_PX;
    return other === id || !overlap(inflateRect(there, apartInPx), offsetBy(rect, shifts.get(other)));
  });
}

/** The nearest shift to a wanted one at which the card lies on no other. */
export function nearestFreeOffset(given: Layout, shifts: CardOffsets, id: string, wanted: Point): Point {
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
export function nudgedOffset(given: Layout, shifts: CardOffsets, id: string, way: Point): Point {
  const from = shifts.get(id) ?? ZERO_OFFSET;
  for (let steps = 1; steps <= SEARCHED_IN_STEPS; steps += 1) {
    const shift = offsetBy(from, { x: way.x * steps * NUDGE_IN_PX, y: way.y * steps * NUDGE_IN_PX });
    if (isOffsetFree(given, shifts, id, shift)) return shift;
  }
  return from;
}

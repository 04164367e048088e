/** The given layout with cards where a reader put them. */
import { type CardOffsets, offsetBy } from '../../diagram/card-offsets.ts';
import type { CardMoves } from '../../storage/card-arrangement.ts';
import type { Layout } from './layout.ts';
import type { MapForm, Graph } from './model.ts';
import type { Point } from './path.ts';
import { boundingRect, inflateRect, overlap, type Rect } from './rect.ts';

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

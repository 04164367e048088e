/** Routes a wire between two things inside cards, such as two Pods, for which the layout has no edge. */
import type { Point } from './path.ts';
import type { Rect } from './rect.ts';

export interface LinkEnd {
  readonly rect: Rect;
  /** The card that contains it. */
  readonly card: Rect;
}

/** Wires run in the gap left of the nodes, between the nodes' border and the lanes of kube-apiserver. */
const LANE = { first: 16, step: 7, count: 3 } as const;
/** Something this close to its card's left border has nothing in its way. */
const LEFTMOST_WITHIN = 20;
const NEIGHBOUR_GAP_MAX = 32;
const PORT_INSET = 12;

const middleOf = ({ y, height }: Rect): number => Math.round(y + height / 2);

/** From an end to the lane at `x`. */
function exitOf({ rect, card }: LinkEnd, x: number): readonly Point[] {
  if (card.x < x) {
    const y = card.y + card.height - PORT_INSET;
    return [
      { x: card.x + card.width, y },
      { x, y },
    ];
  }
  if (rect.x - card.x < LEFTMOST_WITHIN)
    return [
      { x: rect.x, y: middleOf(rect) },
      { x, y: middleOf(rect) },
    ];
  const port = { x: rect.x + PORT_INSET, y: rect.y };
  return [port, { x: port.x, y: rect.y - 2 }, { x, y: rect.y - 2 }];
}

/** A bracket below two things in one row. Those further apart get a deeper one. */
function belowRow(left: Rect, right: Rect, card: Rect): readonly Point[] {
  const areNeighbours = right.x - left.x - left.width <= NEIGHBOUR_GAP_MAX;
  const share = areNeighbours ? 0.75 : 0.4;
  const y = card.y + card.height + (areNeighbours ? 16 : 34);
  const [from, to] = [left.x + left.width * share, right.x + right.width * (1 - share)];
  return [
    { x: from, y: left.y + left.height },
    { x: from, y },
    { x: to, y },
    { x: to, y: right.y + right.height },
  ];
}

function withinRow(left: LinkEnd, right: LinkEnd, nodesX: number): readonly Point[] | undefined {
  if (left.card.x < nodesX) return belowRow(left.rect, right.rect, left.card);
  const [from, y] = [left.rect.x + left.rect.width, middleOf(left.rect)];
  const gap = right.rect.x - from;
  return gap > PORT_INSET && gap <= NEIGHBOUR_GAP_MAX
    ? [
        { x: from, y },
        { x: right.rect.x, y },
      ]
    : undefined;
}

/** `nodesX` is the left border of the nodes, and `index` numbers the wires so that each has its own lane. */
export function linkRoute(from: LinkEnd, to: LinkEnd, nodesX: number, index: number): readonly Point[] {
  if (from.card.x === to.card.x && from.card.y === to.card.y && from.rect.y === to.rect.y) {
    const direct =
      from.rect.x < to.rect.x ? withinRow(from, to, nodesX) : withinRow(to, from, nodesX)?.toReversed();
    if (direct !== undefined) return direct;
  }
  const x = nodesX - LANE.first - (index % LANE.count) * LANE.step;
  return [...exitOf(from, x), ...exitOf(to, x).toReversed()];
}

/**
 * Finds an orthogonal route between two cards at any position. The fixed lanes cover only the default layout.
 */
import type { Point } from './path.ts';
import { inflateRect, overlap, type Rect } from './rect.ts';

/** What a way should keep clear of. */
export interface Obstacles {
  readonly cards: readonly Rect[];
  readonly wires: readonly (readonly Point[])[];
}

/** A card at which a way ends, and the port that it has had there. */
export interface RouteEnd {
  readonly card: Rect;
  readonly port: Point;
  /** No other port will do. */
  readonly isFixed?: boolean;
}

/** A way leaves its card by so much before it turns, and passes others at this distance. */
const CLEAR_IN_PX = 16;
/** Nearer than this a way seems to be a card's border. */
const BESIDE_IN_PX = 6;
const PORTS_APART_IN_PX = 20;
/** In px of way. */
const COST = { bend: 30, otherPort: 40, crossing: 90, alongWire: 1_500, overCard: 10_000 } as const;

interface PortCandidate {
  readonly port: Point;
  /** A little way out from there. */
  readonly out: Point;
  readonly cost: number;
}

function portCandidatesOf({ card, port, isFixed }: RouteEnd, other: RouteEnd): readonly PortCandidate[] {
  const { x, y, width, height } = card;
  const door = (at: Point, cost: number): PortCandidate => {
    const dx = Number(at.x >= x + width) - Number(at.x <= x);
    const dy = dx === 0 ? Number(at.y >= y + height) - Number(at.y <= y) : 0;
    return { port: at, out: { x: at.x + dx * CLEAR_IN_PX, y: at.y + dy * CLEAR_IN_PX }, cost };
  };
  if (isFixed) return [door(port, 0)];
  const along = (from: number, length: number, facing: readonly number[]): readonly number[] =>
    [...[0, -1, 1].map((n) => Math.round(from + length / 2) + n * PORTS_APART_IN_PX), ...facing].filter(
      (at) => at >= from + 12 && at <= from + length - 12,
    );
  const xs = along(x, width, [other.port.x, Math.round(other.card.x + other.card.width / 2)]);
  const ys = along(y, height, [other.port.y, Math.round(other.card.y + other.card.height / 2)]);
  const ports = [
    ...xs.flatMap((at) => [y, y + height].map((side) => ({ x: at, y: side }))),
    ...ys.flatMap((at) => [x, x + width].map((side) => ({ x: side, y: at }))),
  ];
  return [door(port, 0), ...ports.map((at) => door(at, COST.otherPort))];
}

const runsOf = (points: readonly Point[]): readonly Rect[] =>
  points.slice(1).map((to, at) => {
    const { x, y } = points[at] ?? to;
    return {
      x: Math.min(x, to.x),
      y: Math.min(y, to.y),
      width: Math.abs(to.x - x),
      height: Math.abs(to.y - y),
    };
  });

/** Whether a way runs over a card; to end on its border is not that. */
export const crossesCard = (points: readonly Point[], card: Rect): boolean =>
  runsOf(points).some((run) => overlap(run, card));

const isStraight = (a: Point, b: Point, c: Point): boolean =>
  (a.x === b.x && b.x === c.x) || (a.y === b.y && b.y === c.y);

/** Without points that lie twice or on a straight run: else a way that goes back on itself would be drawn with a stump. */
function tidy(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const last = kept.at(-1);
    const before = kept.at(-2);
    if (last && before && isStraight(before, last, point)) kept.pop();
    const end = kept.at(-1);
    if (end?.x !== point.x || end.y !== point.y) kept.push(point);
  }
  return kept;
}

interface Clearance {
  readonly cards: readonly Rect[];
  /** Around each run of another wire. */
  readonly wires: readonly Rect[];
}

const isLevel = (run: Rect): boolean => run.width > run.height;

const widened = ({ x, y, width, height }: Rect): Rect =>
  width > height
    ? { x, y: y - BESIDE_IN_PX, width, height: 2 * BESIDE_IN_PX }
    : { x: x - BESIDE_IN_PX, y, width: 2 * BESIDE_IN_PX, height };

function costOf(points: readonly Point[], { cards, wires }: Clearance, limit: number): number {
  const runs = runsOf(points);
  let cost = runs.reduce((sum, run) => sum + run.width + run.height + COST.bend, 0);
  for (const [at, run] of runs.entries()) {
    if (cost >= limit) break;
    // Only the first and the last run may touch a card, and only with their tips.
    const body = at === 0 || at === runs.length - 1 ? widened(run) : inflateRect(run, BESIDE_IN_PX);
    for (const card of cards) if (overlap(body, card)) cost += COST.overCard;
    for (const wire of wires) {
      if (overlap(run, wire)) cost += isLevel(run) === isLevel(wire) ? COST.alongWire : COST.crossing;
    }
  }
  return cost;
}

/** Ways from door to door by one lane between them, upright or level, that go no farther round than `slackInPx`. */
function* waysBetween(
  a: PortCandidate,
  b: PortCandidate,
  cards: readonly Rect[],
  slackInPx: number,
): Generator<readonly Point[]> {
  for (const [k, size] of [
    ['x', 'width'],
    ['y', 'height'],
  ] as const) {
    const middle = Math.round((a.out[k] + b.out[k]) / 2);
    const beside = cards.flatMap((card) => [card[k] - CLEAR_IN_PX, card[k] + card[size] + CLEAR_IN_PX]);
    const near = [0, -1, 1, -2, 2].map((n) => middle + n * CLEAR_IN_PX);
    for (const lane of new Set([...near, a.out[k], b.out[k], ...beside])) {
      if (2 * Math.abs(lane - middle) - Math.abs(a.out[k] - b.out[k]) > slackInPx) continue;
      const [first, second] = [a.out, b.out].map(({ x, y }) => (k === 'x' ? { x: lane, y } : { x, y: lane }));
      yield tidy([a.port, a.out, first ?? a.out, second ?? b.out, b.out, b.port]);
    }
  }
}

/** Once there is a way over no card, so many pairs of doors are tried for a better one: this runs in every frame of a drag. */
const PAIRS_MAX = 24;

/** The cheapest of the ways with at most four corners: over no card, along no wire, short, and from the ports that it has had. */
export function orthogonalRoute(from: RouteEnd, to: RouteEnd, obstacles: Obstacles): readonly Point[] {
  const clearance = {
    cards: obstacles.cards,
    wires: obstacles.wires.flatMap((wire) => runsOf(wire).map((run) => inflateRect(run, 10))),
  };
  // What the first step out of a door costs, every way through it does.
  const priced = (door: PortCandidate) => ({
    door,
    atLeast:
      door.cost +
      costOf([door.port, door.out], clearance, Number.POSITIVE_INFINITY) -
      COST.bend -
      CLEAR_IN_PX,
  });
  const ends = portCandidatesOf(to, from).map(priced);
  const pairs = portCandidatesOf(from, to)
    .map(priced)
    .flatMap(({ door: a, atLeast: first }) =>
      ends.map(({ door: b, atLeast: last }) => {
        const apart = Math.abs(a.out.x - b.out.x) + Math.abs(a.out.y - b.out.y);
        return { a, b, atLeast: first + last + apart };
      }),
    )
    .sort((one, two) => one.atLeast - two.atLeast);
  let best: readonly Point[] = [from.port, { x: to.port.x, y: from.port.y }, to.port];
  let least = Number.POSITIVE_INFINITY;
  for (const [tried, { a, b, atLeast }] of pairs.entries()) {
    const triesMax = least < COST.overCard ? PAIRS_MAX : 4 * PAIRS_MAX;
    if (atLeast >= least || tried >= triesMax) break;
    for (const way of waysBetween(a, b, obstacles.cards, least - atLeast)) {
      const cost = a.cost + b.cost + costOf(way, clearance, least - a.cost - b.cost);
      if (cost < least && way.length > 1) [least, best] = [cost, way];
    }
  }
  return best;
}

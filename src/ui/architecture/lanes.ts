/** Chooses the cheapest right-angled path between two cards: short, clear of labels and clear of earlier trails. */
import {
  bottomOf,
  boundsOf,
  centreOf,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../diagram/geometry.ts';
import { textWidth } from '../diagram/text-width.ts';
import { PLACES } from '../scene/layout.ts';
import { type Card, CORRIDORS, KERNEL_LABEL_WIDTH, type Layout } from './layout.ts';

/** A place on a card's edge, and the height at which a path turns after leaving it. */
interface Exit {
  readonly port: Point;
  readonly lane: number;
}

const COSTS = { bend: 30, label: 260, crossing: 40, perPixelShared: 4 } as const;
const TRAIL_CLEARANCE = 7;
const DETOUR_MAX = 60;

/** Free rows, from a node's top: the gap above it, its title row, and the row between its Pods and its programs. */
const LANES = { above: -8, title: 18, middle: 101 } as const;

function exitsOf({ index }: Layout, { box, kind, node }: Card, other: Card): readonly Exit[] {
  const { x, y } = centreOf(box);
  const shares = kind === 'etcd' ? [0, -0.2, 0.2, 0.4] : [0, -0.3, 0.3];
  const across = (edge: number, lanes: readonly number[]) =>
    lanes.flatMap((lane) => shares.map((share) => ({ port: point(x + share * box.width, edge), lane })));
  const beside = (edge: number, offsets = [0]) =>
    offsets.map((offset) => ({ port: point(edge, y + offset), lane: y + offset }));
  if (kind === 'etcd') return [...across(box.y, [box.y - 24, box.y - 56]), ...across(bottomOf(box), [232])];
  if (kind === 'apiserver') return beside(rightOf(box), [-48, 48]);
  const frame = index.get(node)?.box;
  if (frame === undefined) return beside(box.x, [0, -22, 22]);
  const far = index.get(other.node)?.box ?? frame;
  const belowFar = bottomOf(far) < frame.y ? [bottomOf(far) - LANES.above] : [];
  if (box.y < frame.y + LANES.middle)
    return [
      ...across(bottomOf(box), [frame.y + LANES.middle]),
      ...across(box.y, [frame.y + LANES.title, frame.y + LANES.above, ...belowFar]),
    ];
  return [...beside(box.x), ...beside(rightOf(box)), ...across(box.y, [frame.y + LANES.middle])];
}

/** What a trail or a number must not cover. A kernel is only its name, because packets pass through it. */
export function labelsOf({ cards }: Layout): readonly Rect[] {
  const titleOf = ({ x, y }: Rect, name: string) => rect(x + 12, y + 12, textWidth(name, 22) + 30, 24);
  const labels = cards.map(({ kind, box, name }) => {
    if (kind === 'node') return titleOf(box, name);
    return kind === 'kernel' ? { ...box, width: KERNEL_LABEL_WIDTH } : box;
  });
  return [titleOf(PLACES.etcd, 'etcd'), ...labels];
}

/** The straight pieces of a path, as rectangles without thickness. */
export const stretchesOf = (points: readonly Point[]): readonly Rect[] =>
  points.slice(1).map((end, i) => boundsOf([end, points[i] as Point].map(({ x, y }) => rect(x, y, 0, 0))));

function lengthInside(stretch: Rect, box: Rect): number {
  const width = Math.min(rightOf(stretch), rightOf(box)) - Math.max(stretch.x, box.x);
  const height = Math.min(bottomOf(stretch), bottomOf(box)) - Math.max(stretch.y, box.y);
  return width < 0 || height < 0 ? 0 : width + height;
}

/** Only the ends and the corners. */
function cornersOf(points: readonly Point[]): readonly Point[] {
  const corners: Point[] = [];
  for (const next of points) {
    const [a, b] = [corners.at(-2), corners.at(-1)];
    if (a && b && (['x', 'y'] as const).some((axis) => a[axis] === b[axis] && b[axis] === next[axis]))
      corners.pop();
    if (corners.at(-1)?.x !== next.x || corners.at(-1)?.y !== next.y) corners.push(next);
  }
  return corners;
}

function candidatesOf(layout: Layout, from: Card, to: Card): readonly (readonly Point[])[] {
  const { nodesArea } = layout;
  const near = inflate(boundsOf([from.box, to.box]), DETOUR_MAX);
  const corridors = [
    ...[-46, -28, ...CORRIDORS].map((x) => nodesArea.x + x),
    ...[-56, -30, 18, 40].map((x) => rightOf(nodesArea) + x),
  ].filter((x) => x > near.x && x < rightOf(near));
  const isUpright = ({ port, lane }: Exit) => port.y !== lane;
  const isOver = ({ box }: Card, { port }: Exit) => port.x > box.x + 10 && port.x < rightOf(box) - 10;
  const alignedWith = (other: Exit, exit: Exit) => ({ ...exit, port: point(other.port.x, exit.port.y) });
  const ends = exitsOf(layout, to, from);
  return exitsOf(layout, from, to).flatMap((start) =>
    ends.flatMap((end) => {
      const via = (a: Exit, b: Exit, x: number) =>
        cornersOf([
          a.port,
          point(a.port.x, a.lane),
          point(x, a.lane),
          point(x, b.lane),
          point(b.port.x, b.lane),
          b.port,
        ]);
      const uprights = [start, end].filter(isUpright).map(({ port }) => port.x);
      const isStraight = uprights.length === 2;
      return [
        ...(isStraight && isOver(from, end) ? [via(alignedWith(end, start), end, end.port.x)] : []),
        ...(isStraight && isOver(to, start) ? [via(start, alignedWith(start, end), start.port.x)] : []),
        ...[...uprights, ...corridors].map((x) => {
          // A port moves to a corridor next to it, which saves a tiny bend.
          const isNear =
            isUpright(end) && Math.abs(x - end.port.x) < 12 && isOver(to, { ...end, port: point(x, 0) });
          return via(start, isNear ? { ...end, port: point(x, end.port.y) } : end, x);
        }),
      ];
    }),
  );
}

/** `taken` has the stretches of the trails that are already drawn. */
export function cheapestPath(layout: Layout, from: Card, to: Card, taken: readonly Rect[]): readonly Point[] {
  const isOwn = (label: Rect) => overlaps(label, from.box) || overlaps(label, to.box);
  // The margin keeps a path from squeezing between two tiles.
  const labels = [
    ...labelsOf(layout).flatMap((label) => (isOwn(label) ? [] : inflate(label, 6))),
    ...[from, to].map(({ box }) => inflate(box, -1)),
  ];
  const trails = taken.map((stretch) => inflate(stretch, TRAIL_CLEARANCE));
  const penaltyOf = (stretch: Rect) =>
    labels.filter((box) => lengthInside(stretch, box) > 0).length * COSTS.label +
    trails
      .map((box) => lengthInside(stretch, box))
      .reduce((sum, length) => sum + (length > 0 ? COSTS.crossing + length * COSTS.perPixelShared : 0), 0);
  const offCentre = (port: Point | undefined, { box }: Card) => Math.abs((port?.x ?? 0) - centreOf(box).x);
  let best = { points: [] as readonly Point[], cost: Infinity };
  for (const points of candidatesOf(layout, from, to)) {
    const stretches = stretchesOf(points);
    const length = stretches.reduce((sum, { width, height }) => sum + width + height + COSTS.bend, 0);
    const base = length + 0.4 * (offCentre(points[0], from) + offCentre(points.at(-1), to));
    if (base >= best.cost || stretches.length === 0) continue;
    const cost = stretches.reduce((sum, stretch) => sum + penaltyOf(stretch), base);
    if (cost < best.cost) best = { points, cost };
  }
  return best.points;
}

/** Chooses among right-angled paths, and finds free places for their labels. */
import {
  inflate,
  lerpPoint,
  overlaps,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
  type Size,
} from './geometry.ts';

export type Path = readonly Point[];

const LABEL_STEP = 4;

/** Each straight piece of a path, as a rectangle of no thickness. */
export const segmentsOf = (path: Path): readonly Rect[] =>
  path.slice(1).map((to, i) => {
    const from = path[i] as Point;
    return rect(
      Math.min(from.x, to.x),
      Math.min(from.y, to.y),
      Math.abs(to.x - from.x),
      Math.abs(to.y - from.y),
    );
  });

/** Once around a rectangle, from the middle of its bottom edge. */
export function outlineOf({ x, y, width, height }: Rect): Path {
  const [right, bottom, start] = [x + width, y + height, point(x + width / 2, y + height)];
  return [start, point(x, bottom), point(x, y), point(right, y), point(right, bottom), start];
}

const isNear = (a: number, b: number): boolean => Math.abs(a - b) < 0.01;

/** Keeps only the ends and the corners. */
export function simplified(path: Path): Path {
  const kept: Point[] = [];
  for (const next of path) {
    const [last, before = last] = [kept.at(-1), kept.at(-2)];
    const isInLine = (axis: 'x' | 'y') =>
      last && before && isNear(before[axis], next[axis]) && isNear(last[axis], next[axis]);
    if (last && isNear(last.x, next.x) && isNear(last.y, next.y)) continue;
    if (kept.length > 1 && (isInLine('x') || isInLine('y'))) kept.pop();
    kept.push(next);
  }
  return kept;
}

export const countHits = (rects: readonly Rect[], obstacles: readonly Rect[]): number =>
  obstacles.filter((obstacle) => rects.some((one) => overlaps(one, obstacle))).length;

/** Hitting an obstacle is worst, then running along another wire, then crossing one, then corners and length. */
export function costOf(path: Path, obstacles: readonly Rect[], wires: readonly Rect[]): number {
  const segments = segmentsOf(path);
  let cost = 100_000 * countHits(segments, obstacles);
  for (const segment of segments) {
    cost += 60 + (segment.width + segment.height) / 10;
    // A tiny jog looks like a mistake, and has no room for an arrowhead.
    if (segment.width + segment.height < 18) cost += 150;
    for (const wire of wires)
      if (overlaps(inflate(segment, 7), wire))
        cost += wire.width > wire.height === segment.width > segment.height ? 2_000 : 200;
  }
  return cost;
}

/** The first candidate with the lowest cost. There must be at least one. */
export function cheapest<T>(candidates: readonly T[], cost: (candidate: T) => number): T {
  const costs = candidates.map(cost);
  return candidates[costs.indexOf(Math.min(...costs))] as T;
}

/** The first place on the line from `from` to `to` that hits the fewest obstacles. */
export function freePlace(size: Size, from: Point, to: Point, obstacles: readonly Rect[]): Rect {
  const count = Math.max(1, Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / LABEL_STEP));
  const places = Array.from({ length: count + 1 }, (_, i) =>
    rectAround(lerpPoint(from, to, i / count), size.width, size.height),
  );
  return cheapest(
    places,
    (place) => 10 * countHits([inflate(place, 1)], obstacles) + countHits([inflate(place, 6)], obstacles),
  );
}

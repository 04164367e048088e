/** A path with rounded corners that can be drawn in part and travelled along. */
import { clamp, lerpPoint, type Point } from './geometry.ts';

export interface Route {
  readonly length: number;
  /** The point at a share of the length. */
  readonly at: (share: number) => Point;
  /** SVG path data from the start up to a share of the length. */
  readonly pathTo: (share: number) => string;
}

const CORNER_SEGMENTS = 6;

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

function roundCorner(before: Point, corner: Point, after: Point, radius: number): readonly Point[] {
  const towards = (other: Point) => lerpPoint(corner, other, Math.min(0.5, radius / distance(corner, other)));
  const [start, end] = [towards(before), towards(after)];
  return Array.from({ length: CORNER_SEGMENTS + 1 }, (_, i) => {
    const share = i / CORNER_SEGMENTS;
    return lerpPoint(lerpPoint(start, corner, share), lerpPoint(corner, end, share), share);
  });
}

/** Needs at least two points. */
export function routeThrough(corners: readonly Point[], radius = 14): Route {
  const points = corners.flatMap((corner, i) => {
    const [before, after] = [corners[i - 1], corners[i + 1]];
    return before === undefined || after === undefined
      ? [corner]
      : roundCorner(before, corner, after, radius);
  });
  const pointAt = (i: number) => points[i] as Point;
  let length = 0;
  const offsets = points.map((one, i) => (length += distance(points[i - 1] ?? one, one)));
  const offsetAt = (i: number) => offsets[i] ?? length;
  const segmentAt = (share: number) =>
    Math.max(
      1,
      offsets.findIndex((offset) => offset >= clamp(share) * length),
    );
  const at = (share: number): Point => {
    const i = segmentAt(share);
    const span = offsetAt(i) - offsetAt(i - 1);
    return lerpPoint(
      pointAt(i - 1),
      pointAt(i),
      span === 0 ? 0 : (clamp(share) * length - offsetAt(i - 1)) / span,
    );
  };
  return {
    length,
    at,
    pathTo: (share) =>
      `M${[...points.slice(0, segmentAt(share)), at(share)].map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`,
  };
}

/** Routes need distinct neighbours. */
export const withoutRepeats = (points: readonly Point[]): readonly Point[] =>
  points.filter(({ x, y }, i) => x !== points[i - 1]?.x || y !== points[i - 1]?.y);

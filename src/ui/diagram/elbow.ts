/** A right-angled wire between two rectangles. */
import { bottomOf, centreOf, clamp, type Point, point, type Rect, rightOf } from './geometry.ts';

const CORNER_MARGIN = 18;

const flipPoint = ({ x, y }: Point): Point => point(y, x);
const flip = ({ x, y, width, height }: Rect): Rect => ({ x: y, y: x, width: height, height: width });

function sideways(from: Rect, to: Rect): readonly Point[] {
  const isRightward = centreOf(from).x < centreOf(to).x;
  const start = point(isRightward ? rightOf(from) : from.x, centreOf(from).y);
  const margin = Math.min(CORNER_MARGIN, to.height / 2);
  const end = point(isRightward ? to.x : rightOf(to), clamp(start.y, to.y + margin, bottomOf(to) - margin));
  const x = (start.x + end.x) / 2;
  return start.y === end.y ? [start, end] : [start, point(x, start.y), point(x, end.y), end];
}

/** By default it crosses the wider gap between them, so it enters neither. */
export function elbowBetween(from: Rect, to: Rect, way?: 'sideways'): readonly Point[] {
  const gapX = Math.max(to.x - rightOf(from), from.x - rightOf(to));
  const gapY = Math.max(to.y - bottomOf(from), from.y - bottomOf(to));
  return way === 'sideways' || gapX >= gapY
    ? sideways(from, to)
    : sideways(flip(from), flip(to)).map(flipPoint);
}

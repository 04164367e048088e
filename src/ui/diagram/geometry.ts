/** Points and rectangles in a diagram's own coordinates. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Point, Size {}

export const point = (x: number, y: number): Point => ({ x, y });

export const rect = (x: number, y: number, width: number, height: number): Rect => ({ x, y, width, height });

export const clamp = (value: number, min = 0, max = 1): number => Math.max(min, Math.min(max, value));

/** Exact at both ends, so that one motion starts where the previous one stopped. */
export const lerp = (from: number, to: number, share: number): number => from * (1 - share) + to * share;

export const lerpPoint = (from: Point, to: Point, share: number): Point =>
  point(lerp(from.x, to.x, share), lerp(from.y, to.y, share));

export const lerpRect = (from: Rect, to: Rect, share: number): Rect => ({
  ...lerpPoint(from, to, share),
  width: lerp(from.width, to.width, share),
  height: lerp(from.height, to.height, share),
});

export const rightOf = ({ x, width }: Rect): number => x + width;

export const bottomOf = ({ y, height }: Rect): number => y + height;

export const centreOf = ({ x, y, width, height }: Rect): Point => point(x + width / 2, y + height / 2);

export const rectAround = ({ x, y }: Point, width: number, height: number): Rect =>
  rect(x - width / 2, y - height / 2, width, height);

/** A negative margin shrinks the rectangle. */
export const inflate = ({ x, y, width, height }: Rect, margin: number): Rect =>
  rect(x - margin, y - margin, width + 2 * margin, height + 2 * margin);

export function boundsOf(rects: readonly Rect[]): Rect {
  const x = Math.min(...rects.map((one) => one.x));
  const y = Math.min(...rects.map((one) => one.y));
  return rect(x, y, Math.max(...rects.map(rightOf)) - x, Math.max(...rects.map(bottomOf)) - y);
}

/** Rectangles that only touch do not overlap. */
export const overlaps = (a: Rect, b: Rect): boolean =>
  a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

/** Equal boxes side by side. */
export function rowOf(area: Rect, count: number, gap: number): readonly Rect[] {
  const width = (area.width + gap) / count - gap;
  return Array.from({ length: count }, (_, i) => ({ ...area, x: area.x + i * (width + gap), width }));
}

export const scaled = ({ x, y, width, height }: Rect, factor: number): Rect =>
  rect(x * factor, y * factor, width * factor, height * factor);

export const encloses = (outer: Rect, inner: Rect): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  rightOf(inner) <= rightOf(outer) &&
  bottomOf(inner) <= bottomOf(outer);

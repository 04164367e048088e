/** Converts a computed `clip-path: polygon(…)`, with which the views draw arrows, to SVG points. */

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A computed length is in px, a percentage, or a `calc()` that adds the two. */
function resolve(length: string, whole: number, scale: number): number {
  const terms = [...length.replaceAll(' ', '').matchAll(/(-?[\d.]+)(%|px)/g)];
  return terms.reduce(
    (sum, [, value, unit]) => sum + Number(value) * (unit === '%' ? whole / 100 : scale),
    0,
  );
}

/** The linear part of a CSS transform that mirrors an element or turns it by a multiple of 90 degrees. */
type Turn = Pick<DOMMatrixReadOnly, 'a' | 'b' | 'c' | 'd'>;

/** Null for any other clip path. `box` is the turned element's, and `scale` is its pixels per CSS pixel. */
export function polygonPoints(
  clipPath: string,
  box: Rect,
  scale: number,
  { a, b, c, d }: Turn,
): string | null {
  const [, corners] = /^polygon\((.*)\)$/.exec(clipPath) ?? [];
  if (corners === undefined) return null;
  const [width, height] = Math.abs(a) > Math.abs(b) ? [box.width, box.height] : [box.height, box.width];
  const points = corners.split(',').map((corner) => {
    const [left = '', top = ''] = corner.match(/calc\([^)]*\)|\S+/g) ?? [];
    const x = resolve(left, width, scale) - width / 2;
    const y = resolve(top, height, scale) - height / 2;
    const point = [box.x + box.width / 2 + a * x + c * y, box.y + box.height / 2 + b * x + d * y];
    return point.map((value) => Number(value.toFixed(2))).join(',');
  });
  return points.join(' ');
}

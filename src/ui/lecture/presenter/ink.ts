/** A place on the glass, in its px. */
export interface InkPoint {
  readonly x: number;
  readonly y: number;
}

const at = ({ x, y }: InkPoint): string => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;

const between = (one: InkPoint, two: InkPoint): InkPoint => ({
  x: (one.x + two.x) / 2,
  y: (one.y + two.y) / 2,
});

/**
 * The path of a line that is being drawn, as long as it is: each new point adds a piece, and what was drawn does not change any more. The corners of what
 * the hand did are rounded; one point alone is a dot.
 */
export function inkPath(): (point: InkPoint) => string {
  let path = '';
  let last: InkPoint | null = null;
  return (point) => {
    if (last === null) path = `M${at(point)}l0 0`;
    else path += `Q${at(last)} ${at(between(last, point))}`;
    last = point;
    return path;
  };
}

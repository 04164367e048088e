/** Scrolls a view as little as possible to show some rectangles. */
import { boundsOf, type Point, type Rect } from './geometry.ts';

const REVEAL_MARGIN = 16;
/** Room for the outline of a card. */
export const OUTLINE = 4;
/** A smaller offset only cuts off the first row or column, so it is undone if the target allows. */
const OFFSET_MIN = 64;

/** The top left corner of the nearest view that shows `target`, or its start if it is too large. */
function reveal(view: Rect, target: Rect): Point {
  const along = (start: number, size: number, from: number, length: number) => {
    if (start < OFFSET_MIN && from + length + OUTLINE <= size) return 0;
    const margin = length > size ? REVEAL_MARGIN : Math.min(REVEAL_MARGIN, (size - length) / 2);
    return from >= start + Math.min(margin, OUTLINE) &&
      from + length + Math.min(margin, OUTLINE) <= start + size
      ? start
      : Math.min(from - margin, Math.max(start, from + length + margin - size));
  };
  return {
    x: along(view.x, view.width, target.x, target.width),
    y: along(view.y, view.height, target.y, target.height),
  };
}

/** Like `reveal`, for as many targets as fit into the view together. Earlier targets matter more. */
export function revealMost(view: Rect, [first, ...others]: readonly Rect[]): Point {
  if (first === undefined) return view;
  let shown = first;
  for (const other of others) {
    const both = boundsOf([shown, other]);
    if (both.width <= view.width && both.height <= view.height) shown = both;
  }
  return reveal(view, shown);
}

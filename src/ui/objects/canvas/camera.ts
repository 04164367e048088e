/** The geometry of scrolling and of the arrow keys. */
import type { Point, Rect } from '../layout/types.ts';
import type { Scene } from '../scene.ts';

const REVEAL_MARGIN = 16;
/** Room for the outline of a card. */
const OUTLINE = 4;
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

function boundsOf(rects: readonly Rect[]): Rect {
  const [x, y] = [Math.min(...rects.map((rect) => rect.x)), Math.min(...rects.map((rect) => rect.y))];
  const right = Math.max(...rects.map((rect) => rect.x + rect.width));
  const bottom = Math.max(...rects.map((rect) => rect.y + rect.height));
  return { x, y, width: right - x, height: bottom - y };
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

const FILLING_ZOOM_MAX = 2;
/** Zoom changes in steps, so that the graph does not move with every new card. */
const ZOOM_STEPS_PER_UNIT = 10;

/**
 * The zoom at which the graph fills the room. Large text gives way, down to normal size, if the whole graph then
 * fits. The zoom is below 1 only to show all of `subjects` at once.
 */
export function fillingZoom(
  { layout, cardOf }: Pick<Scene, 'layout' | 'cardOf'>,
  room: Pick<Rect, 'width' | 'height'>,
  baseZoom: number,
  subjects: readonly string[],
): number {
  const zoomFor = ({ width, height }: Pick<Rect, 'width' | 'height'>) =>
    Math.min(room.width / (width + 2 * OUTLINE), room.height / (height + 2 * OUTLINE));
  const whole = Math.min(room.width / layout.width, room.height / layout.height);
  const stepped = Math.floor(zoomFor(layout) * ZOOM_STEPS_PER_UNIT) / ZOOM_STEPS_PER_UNIT;
  const least = whole >= 1 && whole < baseZoom ? 1 : baseZoom;
  const zoom = Math.min(FILLING_ZOOM_MAX, Math.max(least, stepped));
  const rects = subjects.flatMap((key) => layout.cards.get(cardOf.get(key) ?? '') ?? []);
  if (rects.length === 0) return zoom;
  return Math.min(zoom, zoomFor(boundsOf(rects.map((rect) => ({ ...rect, height: rect.fullHeight })))));
}

export const DIRECTIONS: ReadonlyMap<string, Point> = new Map([
  ['ArrowLeft', { x: -1, y: 0 }],
  ['ArrowRight', { x: 1, y: 0 }],
  ['ArrowUp', { x: 0, y: -1 }],
  ['ArrowDown', { x: 0, y: 1 }],
]);

/** The nearest card in a direction. Up and down stay in the column as long as it has cards. */
export function nextCard(cards: ReadonlyMap<string, Rect>, from: Rect, direction: Point): string | undefined {
  let [best, bestCost] = [undefined as string | undefined, Infinity];
  for (const [id, rect] of cards) {
    const [dx, dy] = [rect.x - from.x, rect.y + rect.height / 2 - from.y - from.height / 2];
    if (dx * direction.x + dy * direction.y <= 0) continue;
    const cost = direction.x === 0 ? Math.abs(dy) + 1000 * Math.abs(dx) : Math.abs(dx) + 2 * Math.abs(dy);
    if (cost < bestCost) [best, bestCost] = [id, cost];
  }
  return best;
}

/** The card nearest to the top left corner. */
export const firstCard = (cards: ReadonlyMap<string, Rect>): string | undefined =>
  nextCard(cards, { x: -1, y: 0, width: 0, height: 0 }, { x: 1, y: 0 });

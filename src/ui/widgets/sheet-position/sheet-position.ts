/** Finds the position near its subject where a sheet covers the least of the map. */

/** A rectangle in pixels of the map. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface SheetSurroundings {
  readonly room: { readonly width: number; readonly height: number };
  /** What the sheet speaks of: it is never covered while there is any other place. */
  readonly subject: Box | null;
  /** Covered only where nothing else is left. */
  readonly cards: readonly Box[];
  /** Buttons and the legend: small, and needed. */
  readonly controls: readonly Box[];
  /** Points on wires, where messages pass. */
  readonly wires: readonly { readonly x: number; readonly y: number }[];
}

const MARGIN_IN_PX = 12;
const STEP_IN_PX = 10;
/** What a covered square pixel costs; among free places the nearest to the subject wins, a pixel of distance costing 1. */
const SUBJECT_WEIGHT = 1_000;
const CONTROL_WEIGHT = 50;
const CARD_WEIGHT = 4;
/** A covered point of a wire: they stand 16 px apart. */
const WIRE_WEIGHT = 400;

function overlapArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}

/** Pixels between two rectangles; 0 where they touch. */
function distance(a: Box, b: Box): number {
  const dx = Math.max(0, b.x - (a.x + a.width), a.x - (b.x + b.width));
  const dy = Math.max(0, b.y - (a.y + a.height), a.y - (b.y + b.height));
  return Math.hypot(dx, dy);
}

/** Not worked out to the end once it is more than `enough`. */
function costOf(at: Box, { subject, cards, controls, wires }: SheetSurroundings, enough: number): number {
  let cost = 0;
  if (subject !== null) cost += SUBJECT_WEIGHT * overlapArea(at, subject) + distance(at, subject);
  for (const control of controls) cost += CONTROL_WEIGHT * overlapArea(at, control);
  for (const card of cards) cost += CARD_WEIGHT * overlapArea(at, card);
  if (cost >= enough) return cost;
  for (const { x, y } of wires)
    if (x >= at.x && x <= at.x + at.width && y >= at.y && y <= at.y + at.height) cost += WIRE_WEIGHT;
  return cost;
}

/** Where a sheet of this size covers least of what is around it, as near to its subject as can be. */
export function bestSheetPosition(
  size: { readonly width: number; readonly height: number },
  around: SheetSurroundings,
): { readonly x: number; readonly y: number } {
  const lastX = Math.max(MARGIN_IN_PX, around.room.width - size.width - MARGIN_IN_PX);
  const lastY = Math.max(MARGIN_IN_PX, around.room.height - size.height - MARGIN_IN_PX);
  let best = { x: MARGIN_IN_PX, y: lastY, cost: Number.POSITIVE_INFINITY };
  for (let down = MARGIN_IN_PX; ; down += STEP_IN_PX) {
    const y = Math.min(down, lastY);
    for (let right = MARGIN_IN_PX; ; right += STEP_IN_PX) {
      const x = Math.min(right, lastX);
      const cost = costOf({ x, y, ...size }, around, best.cost);
      if (cost < best.cost) best = { x, y, cost };
      if (x === lastX) break;
    }
    if (y === lastY) break;
  }
  return { x: best.x, y: best.y };
}

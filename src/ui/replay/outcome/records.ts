/** The records inside etcd, from left to right, with a line from each owner to what it owns. */
import { column } from '../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { countHits, segmentsOf } from '../../diagram/wiring.ts';
import type { Surface } from '../../diagram/frame.ts';
import { QUIET } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { type CardRoom, fittedSlotBox, rowCountOf } from './cards.ts';
import { cueOfSlot, type Outcome } from './pieces.ts';
import type { Entry, Slot } from './slots.ts';
import type { Span } from './spread.ts';

/** Between the cards and the edge of etcd. */
export const CARD_MARGIN = 7;
/** The slot beside the chain is below etcd's heading. */
const HEADING_HEIGHT = 26;
const ROWS_MAX = 3;

export function cardRoomsOf(
  slots: readonly Slot[],
  etcd: Rect,
  { scale }: Sketch,
  { t }: Outcome,
): CardRoom[] {
  const height = etcd.height - 2 * CARD_MARGIN;
  const isPassing = slots.some(({ entries }, i) =>
    entries.some(({ owner }) => owner && !slots[i - 1]?.entries.includes(owner)),
  );
  const rows = Math.min(ROWS_MAX, Math.max(...slots.map((slot) => (slot.isSide ? 0 : rowCountOf(slot)))));
  return slots.map(({ isSide }) =>
    isSide ? { scale, t, height: height - HEADING_HEIGHT } : { scale, t, height, rows: isPassing ? rows : 0 },
  );
}

/** A line that would cross another card is left out. */
function drawOwnership(sketch: Sketch, slots: readonly Slot[], outcome: Outcome): void {
  const rects = new Map(sketch.items.map((item) => [item.id, item.rect]));
  const paints = new Map(sketch.items.map((item) => [item.id, item.paint]));
  const entries = slots.flatMap((slot) => slot.entries);
  const cards = entries.flatMap(({ id }) => rects.get(id) ?? []);
  const cardOf = (entry: Entry) => {
    const siblings = slots.find((slot) => slot.entries.includes(entry))?.entries ?? [];
    const alike = siblings.filter(({ id, object }) => object.kind === entry.object.kind && rects.has(id));
    return rects.get(entry.id) ?? (alike.length === 1 ? rects.get(alike[0]?.id ?? '') : undefined);
  };
  for (const slot of slots)
    for (const { id, owner } of slot.entries) {
      const [from, to] = [owner && cardOf(owner), rects.get(id)];
      if (from === undefined || to === undefined) continue;
      const [{ y }, x, cue] = [centreOf(to), to.x - 9, cueOfSlot(slot, outcome)];
      const start = point(rightOf(from), clamp(y, from.y + 16, Math.max(from.y + 16, bottomOf(from) - 10)));
      const points = [start, point(x, start.y), point(x, y), point(to.x, y)];
      const { stroke = QUIET, isDashed = false } = paints.get(id) as Surface;
      const others = cards.filter((card) => card !== from && card !== to);
      if (countHits(segmentsOf(points), others) === 0)
        sketch.wire(`owns:${id}`, points, { colour: stroke, isDashed, span: [cue, cue + 0.02] });
    }
}

/** A new namespace is a boundary around what it gets. */
function drawBoundary(sketch: Sketch, slots: readonly Slot[], outcome: Outcome): void {
  const [first, ...rest] = slots.flatMap(({ entries }) => entries);
  if (first?.object.kind !== 'Namespace' || first.state !== 'stored' || slots.length !== 2) return;
  if (rest.some(({ object }) => object.metadata.namespace !== first.object.metadata.name)) return;
  const [left, right] = [sketch.rectOf('slot:0'), sketch.rectOf('slot:1')];
  const [x, y] = [left.x - 4, Math.min(left.y, right.y) - 4];
  const [end, bottom, cue] = [rightOf(right) + 4, bottomOf(right) + 4, cueOfSlot(slots[0] as Slot, outcome)];
  const corners = [point(x, y), point(end, y), point(end, bottom), point(x, bottom), point(x, y)];
  sketch.wire('boundary', corners, { colour: first.colour, isDashed: true, span: [cue, cue + 0.1] });
}

export function drawRecords(
  sketch: Sketch,
  etcd: Rect,
  slots: readonly Slot[],
  spans: readonly Span[],
  outcome: Outcome,
): void {
  const rooms = cardRoomsOf(slots, etcd, sketch, outcome);
  for (const [i, slot] of slots.entries()) {
    const [{ from, to }, room] = [spans[i] as Span, rooms[i] as CardRoom];
    const width = Math.min(to, etcd.width - 8) - from;
    const box = fittedSlotBox(slot, width, room);
    const isCard = box.id !== undefined && !slot.isSide;
    const height = Math.max(box.height, isCard ? Math.min(room.height, sketch.scale.subject * 6) : 0);
    sketch.fill(
      column({ id: `slot:${i}`, cue: cueOfSlot(slot, outcome) }, { ...box, grow: 1 }),
      rect(etcd.x + from, bottomOf(etcd) - CARD_MARGIN - height, width, height),
    );
  }
  drawOwnership(sketch, slots, outcome);
  drawBoundary(sketch, slots, outcome);
}

/** The records inside etcd, from left to right, with a line from each owner to what it owns. */
import { allOf } from '../../../protocol/evidence.ts';
import { column } from '../../diagram/box.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { countHits, segmentsOf } from '../../diagram/wiring.ts';
import type { Surface } from '../../diagram/frame.ts';
import { clipped, inkOf, QUIET, surface, tint } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { cardCountOf, type CardRoom, slotBox } from './cards.ts';
import { cueOfSlot, type Outcome } from './pieces.ts';
import type { Entry, Slot } from './entry.ts';
import type { Span } from './spread.ts';

/** Between the cards and the edge of etcd. */
export const CARD_MARGIN = 7;
const HEADING_HEIGHT = 24;

/** The first slot is below etcd's heading, unless it needs the whole height. */
export const isBelowHeading = ([first]: readonly Slot[], { height }: Rect): boolean =>
  first !== undefined && (first.isSide || cardCountOf(first, height) <= 2);

export function cardRoomsOf(
  slots: readonly Slot[],
  etcd: Rect,
  { scale }: Sketch,
  { t }: Outcome,
): CardRoom[] {
  // Slots with two cards are equally high, so that their rows line up.
  const isLow = (slot: Slot, i: number) =>
    isBelowHeading(slots, etcd) &&
    (i === 0 ||
      (!slots[0]?.isSide &&
        (cardCountOf(slot, etcd.height) === 2 || slot.entries[0]?.owner?.object.kind === 'Namespace')));
  return slots.map((slot, i) => ({
    scale,
    t,
    height: etcd.height - 2 * CARD_MARGIN - (isLow(slot, i) ? HEADING_HEIGHT : 0),
  }));
}

/** The Namespace that all of a slot's records are in. */
function scopeOf({ entries }: Slot): Entry | undefined {
  const owner = entries[0]?.owner;
  return owner?.object.kind === 'Namespace' && entries.every((one) => one.owner?.id === owner.id)
    ? owner
    : undefined;
}

/** A titled frame around a slot. */
function drawScope(
  sketch: Sketch,
  { id, colour, object }: Entry,
  at: Rect,
  cue: number,
  { t }: Outcome,
): void {
  const frame = rect(at.x - 5, at.y - HEADING_HEIGHT - 2, at.width + 10, at.height + HEADING_HEIGHT + 6);
  const paint = surface(tint(colour, 0.04), { stroke: colour, strokeWidth: 1.5, isDashed: true, radius: 10 });
  const title = t('replay.outcome.scope', { name: object.metadata.name ?? '' });
  const name = clipped(title, sketch.scale.label, at.width, inkOf(colour), true);
  sketch.fill(
    column({ id: `scope:${id}:${at.x}`, paint, padding: [3, 5], align: 'start', cue }, name),
    frame,
  );
}

/** A line that would cross another card is left out, and a namespace's frame needs only one. */
function drawOwnership(sketch: Sketch, slots: readonly Slot[], outcome: Outcome): void {
  const rects = new Map(sketch.items.map((item) => [item.id, item.rect]));
  const paints = new Map(sketch.items.map((item) => [item.id, item.paint]));
  const entries = slots.flatMap((slot) => slot.entries);
  const cards = entries.flatMap(({ id }) => rects.get(id) ?? []);
  const cardOf = (entry: Entry) => {
    const siblings = slots.find((slot) => slot.entries.some(({ id }) => id === entry.id))?.entries ?? [];
    const alike = siblings.filter(({ id, object }) => object.kind === entry.object.kind && rects.has(id));
    return rects.get(entry.id) ?? (alike.length === 1 ? rects.get(alike[0]?.id ?? '') : undefined);
  };
  for (const slot of slots)
    for (const { id, owner, evidence } of slot.entries.slice(scopeOf(slot) ? -1 : 0)) {
      const [from, to] = [owner && cardOf(owner), rects.get(id)];
      if (owner === undefined || from === undefined || to === undefined) continue;
      const [{ y }, x, cue] = [centreOf(to), to.x - 9, cueOfSlot(slot, outcome)];
      const start = point(rightOf(from), clamp(y, from.y + 16, Math.max(from.y + 16, bottomOf(from) - 10)));
      const points = [start, point(x, start.y), point(x, y), point(to.x, y)];
      const { stroke = QUIET, isDashed = false } = paints.get(id) as Surface;
      const others = cards.filter((card) => card !== from && card !== to);
      if (countHits(segmentsOf(points), others) === 0)
        sketch.wire(`owns:${id}`, points, {
          colour: stroke,
          isDashed,
          evidence: allOf(owner.evidence, evidence),
          isHeadless: true,
          span: [cue, cue + 0.02],
        });
    }
}

export function drawRecords(
  sketch: Sketch,
  etcd: Rect,
  slots: readonly Slot[],
  spans: readonly Span[],
  outcome: Outcome,
): void {
  const rooms = cardRoomsOf(slots, etcd, sketch, outcome);
  const starts = spans.map(({ from }, i) => (slots[i]?.isSide && slots.length > 2 ? 8 : from));
  const widths = spans.map(({ to }, i) => Math.min(to, etcd.width - 8) - (starts[i] as number));
  const boxes = slots.map((slot, i) => slotBox(slot, widths[i] as number, rooms[i] as CardRoom));
  for (const [i, box] of boxes.entries()) {
    // Stacks of the same length are equally high, so that their rows line up.
    const peers = boxes.filter((one, j) => !slots[j]?.isSide && one.children.length === box.children.length);
    const limit = slots[i]?.isSide ? 0 : (rooms[i] as CardRoom).height;
    const height = Math.max(box.height, ...peers.map((one) => Math.min(one.height, limit)));
    const at = rect(
      etcd.x + (starts[i] as number),
      bottomOf(etcd) - CARD_MARGIN - height,
      widths[i] as number,
      height,
    );
    const [scope, cue] = [scopeOf(slots[i] as Slot), cueOfSlot(slots[i] as Slot, outcome)];
    if (scope && at.y - etcd.y > HEADING_HEIGHT + 4) drawScope(sketch, scope, at, cue, outcome);
    sketch.fill({ ...box, id: `slot:${i}`, cue }, at);
  }
  drawOwnership(sketch, slots, outcome);
}

/** Chooses the room for the subject's card or a panel, which takes the place of what is unlit. */
import {
  clamp,
  bottomOf,
  centreOf,
  inflate,
  lerpPoint,
  overlaps,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
} from '../../diagram/geometry.ts';
import { cheapest } from '../../diagram/wiring.ts';
import type { StationId } from './map-pose.ts';
import type { Painter } from './painter.ts';

/** A tail of this length is as bad as covering a lit station. */
const TAIL_LENGTH_COST = 260;
const NO_TAIL_COST = 2;
/** Between similar places, the plan's order decides. */
const RANK_COST = 0.04;
/** A tail starts this far inside its card. */
const TAIL_INSET = { x: 24, y: 13 };
const TAIL_SAMPLES = [0.2, 0.35, 0.5, 0.65, 0.8];

const nearestIn = (area: Rect, { x, y }: Point): Point =>
  point(clamp(x, area.x, rightOf(area)), clamp(y, area.y, bottomOf(area)));

/** From inside the card to the subject's edge. */
export function tailOf(card: Rect, subject: Rect): readonly [base: Point, tip: Point] {
  const inner = rectAround(centreOf(card), card.width - 2 * TAIL_INSET.x, card.height - 2 * TAIL_INSET.y);
  const base = nearestIn(inner, centreOf(subject));
  return [base, nearestIn(inflate(subject, -2), base)];
}

function stationsIn(painter: Painter, area: Rect): readonly StationId[] {
  const ids = Object.keys(painter.plan.stations) as StationId[];
  return ids.filter((id) => painter.isDrawn(id) && overlaps(area, painter.plan.stations[id]));
}

const litCountIn = (painter: Painter, area: Rect): number =>
  stationsIn(painter, area).filter((id) => painter.lightOn(id).isLit).length;

const litWordCountIn = ({ labels }: Painter, area: Rect): number =>
  labels.filter(({ id, parent, rect }) => parent === '' && id.startsWith('line lit') && overlaps(rect, area))
    .length;

export const panelPlaceOf = (painter: Painter): Rect =>
  cheapest(painter.plan.panels, (one) => litCountIn(painter, one));

function spotsOfTail(card: Rect, subject: Rect): readonly Rect[] {
  const [base, tip] = tailOf(card, subject);
  return TAIL_SAMPLES.map((share) => rectAround(lerpPoint(base, tip, share), 2, 2)).filter(
    (spot) => !overlaps(spot, card) && !overlaps(spot, subject),
  );
}

/** The card has no tail if it would cross a station. */
export const hasFreeTail = (painter: Painter, card: Rect, subject: Rect): boolean =>
  spotsOfTail(card, subject).every((spot) => stationsIn(painter, spot).length === 0);

/** It never covers the subject, covers little that is lit, and has a short tail. */
export function cardPlaceOf(painter: Painter, subject: Rect | undefined): Rect {
  return cheapest(painter.plan.cards, (card) => {
    const covered = litCountIn(painter, card) + litWordCountIn(painter, card);
    if (subject === undefined) return covered;
    if (overlaps(card, subject)) return Infinity;
    const [base, tip] = tailOf(card, subject);
    const length = Math.hypot(tip.x - base.x, tip.y - base.y);
    const rank = painter.plan.cards.indexOf(card) * RANK_COST;
    const crossesWord = spotsOfTail(card, subject).some((spot) => litWordCountIn(painter, spot) > 0);
    const tail = hasFreeTail(painter, card, subject) ? Number(crossesWord) : NO_TAIL_COST;
    return covered + rank + tail + length / TAIL_LENGTH_COST;
  });
}

/** The pieces of a gauge: a tank, its level, and a line to compare it with. */
import { type Evidence, inferred } from '../../../protocol/evidence.ts';
import { column, row } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { bottomOf, centreOf, point, type Rect } from '../../diagram/geometry.ts';
import { bold, INK, LINE, QUIET, surface, tint, TONES, word } from '../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';

/** `evidence` is that of its levels. */
export function drawTank(sketch: Sketch, id: string, at: Rect, evidence: Evidence): void {
  const paint = surface(tint(QUIET, 0.07), { stroke: LINE, radius: 9 });
  sketch.fill(row({ id: `tank:${id}`, paint, evidence }), at);
}

/** A level that is yet to come, or is gone. */
export const ghostOf = (colour: string): Surface =>
  surface(tint(colour, 0.08), { stroke: colour, strokeWidth: 2, isDashed: true, radius: 7 });

export function drawLevel(sketch: Sketch, id: string, at: Rect, colour: string, isFailed = false): void {
  const paint = isFailed
    ? surface(tint(colour, 0.06), { hatch: tint(colour, 0.22), radius: 7 })
    : surface(tint(colour, 0.42), { radius: 7 });
  sketch.paint(`level:${id}`, paint, { ...at, x: at.x + 3, width: at.width - 6 });
}

/** A question supposes that the level rises through this area. The arrow can leave room for labels at its ends. */
export function drawGrowth(
  sketch: Sketch,
  at: Rect,
  question: string,
  id = 'growth',
  [above, below]: readonly [number, number] = [0, 0],
): void {
  const [{ x }, { subject, gap }] = [centreOf(at), sketch.scale];
  const colour = 'var(--barrier)';
  sketch.paint(
    id,
    surface(tint(colour, 0.14), { stroke: colour, strokeWidth: 2, isDashed: true, radius: 7 }),
    at,
  );
  sketch.wire(id, [point(x, bottomOf(at) - gap - below), point(x, at.y + gap + above)], {
    colour,
    width: 5,
    evidence: inferred('supposed'),
  });
  if (question !== '')
    sketch.label(`${id}:question`, bold(question, subject), point(x, at.y - 2), ANCHORS.bottom);
}

interface Threshold {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /** An enforced line is solid. A target or a request is dashed. */
  readonly isEnforced: boolean;
  readonly name: string;
  readonly value: string;
  /** For a label that has no room at its line. */
  readonly labelY?: number;
  readonly side: 'left' | 'right' | 'above';
}

export function drawThreshold(
  sketch: Sketch,
  id: string,
  { from, to, y, isEnforced, name, value, side, labelY = y }: Threshold,
): void {
  const { subject, label } = sketch.scale;
  const colour = isEnforced ? TONES.bad : INK;
  sketch.wire(id, [point(from, y), point(to, y)], {
    colour,
    width: isEnforced ? 3 : 2.5,
    isDashed: !isEnforced,
  });
  if (side === 'above')
    return sketch.label(
      id,
      row({}, bold(`${name} ${value}`, 13, colour)),
      point(from + 12, labelY + 3),
      [0, 0],
    );
  const box = column(
    { align: side === 'left' ? 'end' : 'start' },
    word(name, label, colour),
    bold(value, subject * 0.9 + 1.3, colour),
  );
  return sketch.label(
    id,
    box,
    point(side === 'left' ? from - 6 : to + 6, y),
    side === 'left' ? ANCHORS.right : ANCHORS.left,
  );
}

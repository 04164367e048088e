/** Wires between the boxes of a sketch. */
import type { Evidence } from '../../../protocol/evidence.ts';
import type { Box, Child } from '../../diagram/box.ts';
import { elbowBetween } from '../../diagram/elbow.ts';
import type { Wire } from '../../diagram/frame.ts';
import { bottomOf, lerp, lerpPoint, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { bold, inkOf, QUIET, type Scale } from '../../shapes/basics.ts';
import type { Sketch, Turn } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { outcomeMark } from './marks.ts';

export const ONLY_TURN: Turn = { index: 0, count: 1 };

/** By default, a quiet arrow. */
export interface Connector extends Partial<Omit<Wire, 'points'>> {
  /** Undefined for an idle connection, which has no arrowhead. */
  readonly evidence: Evidence | undefined;
  /** Beside the wire. */
  readonly verb?: string;
  /** On the wire. */
  readonly label?: Child;
  /** With a turn, it is a trail of this step. Several trails are numbered. */
  readonly turn?: Turn | undefined;
  /** Where it runs, as a share of the side that the two boxes have in common. */
  readonly at?: number;
  /** It ends in a cross. */
  readonly fails?: boolean;
  readonly cargo?: Box | undefined;
}

/** The straight way between the facing edges. `shift` moves it down or to the right. */
export function wayBetween(from: Rect, to: Rect, shift = 0, at = 0.5): readonly [Point, Point] {
  const x = lerp(Math.max(from.x, to.x), Math.min(rightOf(from), rightOf(to)), at) + shift;
  const y = lerp(Math.max(from.y, to.y), Math.min(bottomOf(from), bottomOf(to)), at) + shift;
  if (rightOf(from) <= to.x) return [point(rightOf(from), y), point(to.x, y)];
  if (rightOf(to) <= from.x) return [point(from.x, y), point(rightOf(to), y)];
  return from.y < to.y
    ? [point(x, bottomOf(from)), point(x, to.y)]
    : [point(x, from.y), point(x, bottomOf(to))];
}

const areFacing = (a: Rect, b: Rect): boolean =>
  (a.x < rightOf(b) && b.x < rightOf(a)) || (a.y < bottomOf(b) && b.y < bottomOf(a));

/** An arrow, with `label` in the middle of its last segment. */
export function arrow(
  sketch: Sketch,
  id: string,
  points: readonly Point[],
  look: Partial<Wire> & Pick<Connector, 'evidence'>,
  label?: Child,
): void {
  sketch.wire(id, points, { width: 3, ...look });
  if (!label) return;
  const middle = lerpPoint(points.at(-2) as Point, points.at(-1) as Point, 0.44);
  sketch.label(id, { evidence: look.evidence, ...label, ...(look.span && { cue: look.span[0] }) }, middle);
}

function verbBox(verb: string, colour: string, { turn, evidence }: Connector, scale: Scale): Box {
  if (turn === undefined) return { ...bold(verb, scale.label, inkOf(colour)), evidence };
  const label =
    turn.count === 1
      ? bold(verb, (scale.subject + scale.label) / 2, inkOf(colour))
      : trailLabel(turn.index, verb, colour, { ...scale, subject: scale.label }, evidence);
  return { ...label, evidence, cue: spanOf(turn.index, turn.count)[0] };
}

/** Joins two placed boxes by their IDs, with a straight wire if they face each other. Returns its points. */
export function connect(sketch: Sketch, from: string, to: string, given: Connector): readonly Point[] {
  const { verb = '', label, turn, at = 0.5, fails, cargo, ...look } = given;
  const { id = `arrow:${from}>${to}:${at}:${verb}`, colour = QUIET } = look;
  const [a, b, size] = [sketch.rectOf(from), sketch.rectOf(to), sketch.scale.subject * 1.2];
  const way = areFacing(a, b) ? wayBetween(a, b, 0, at) : elbowBetween(a, b);
  const [bend, tip] = way.slice(-2) as [Point, Point];
  const shortened = (by: number) => lerpPoint(tip, bend, by / Math.hypot(tip.x - bend.x, tip.y - bend.y));
  const points = fails ? way.with(-1, shortened(size)) : way;
  const { index, count } = turn ?? ONLY_TURN;
  const span = look.span ?? spanOf(index, count);
  arrow(sketch, id, points, { colour, width: 2.5, ...(turn && { width: 4, span }), ...look }, label);
  if (cargo) sketch.send(cargo, points, span);
  if (fails) sketch.label(`${id}:cross`, { ...outcomeMark(false, size), cue: span[1] }, shortened(size / 2));
  if (verb === '') return points;
  const [{ x, y }, clearance] = [lerpPoint(bend, tip, 0.5), fails ? size / 2 + 2 : 7];
  const box = verbBox(verb, colour, given, sketch.scale);
  if (bend.y === tip.y) sketch.label(id, box, point(x, y - clearance), [0.5, 1]);
  else sketch.label(id, box, point(x + clearance, y), [0, 0.5]);
  return points;
}

/** A connection: requests in the upper lane, and responses in the lower one. */
import type { Evidence } from '../../../protocol/evidence.ts';
import { row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { spanOf } from '../../shapes/timing.ts';
import { LINE, QUIET, surface, tint, TONES } from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { ANCHORS, cueOf, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { envelope, outcomeMark } from './marks.ts';

export const REQUEST_COLOUR = 'var(--w-http)';

export interface Lane {
  /** A `torn` lane loses its messages halfway. */
  readonly state: 'idle' | 'open' | 'torn';
  /** Undefined for an idle lane. */
  readonly evidence: Evidence | undefined;
  readonly verb: string;
  readonly colour: string;
}

export interface Lanes {
  readonly request: Lane;
  readonly response: Lane;
  /** The server's port is closed, so the request turns at its edge. */
  readonly isRefused?: boolean;
  /** The client is on the right. */
  readonly isReversed?: boolean;
}

export const IDLE_LANE: Lane = { state: 'idle', evidence: undefined, verb: '', colour: QUIET };

function drawLane(
  sketch: Sketch,
  { state, verb, colour, evidence }: Lane,
  turn: Turn,
  band: Rect,
  runsRight: boolean,
): void {
  const { scale } = sketch;
  const { index, count } = turn;
  const [id, { x, y }] = [`lane:${index}`, centreOf(band)];
  const [from, to] = runsRight ? [band.x, rightOf(band)] : [rightOf(band), band.x];
  const ground = (own: string) =>
    surface(tint(own, 0.13), { radius: 0, stroke: state === 'idle' ? LINE : tint(own, 0.4) });
  const end = state === 'torn' ? x - Math.sign(to - from) * scale.subject : to;
  sketch.paint(id, ground(colour), rect(Math.min(from, end), band.y, Math.abs(end - from), band.height));
  if (state === 'idle') return;
  const points = [point(from, y), point(end, y)];
  sketch.wire(`${id}:${verb}`, points, { colour, width: 4, evidence, span: spanOf(index, count) });
  sketch.send(envelope(`${id}:packet`, colour, scale.subject), points, spanOf(index, count));
  const label = { ...trailLabel(index, verb, colour, scale, evidence), cue: spanOf(index, count)[0] };
  if (index < count / 2) sketch.label(`${id}:${verb}`, label, point(x, band.y - 4), ANCHORS.bottom);
  else sketch.label(`${id}:${verb}`, label, point(x, bottomOf(band) + 4), ANCHORS.top);
  if (state !== 'torn') return;
  const rest = 2 * x - end;
  sketch.paint(
    `${id}:rest`,
    surface('none', { radius: 0, stroke: QUIET, isDashed: true }),
    rect(Math.min(rest, to), band.y, Math.abs(to - rest), band.height),
  );
  sketch.label(`${id}:tear`, { ...outcomeMark(false, scale.subject * 1.5), cue: cueOf(turn) }, point(x, y));
}

/** Between two cards that are level with each other. The last parameter is its place in a chain of connections. */
export function drawLanes(
  sketch: Sketch,
  { request, response, isRefused, isReversed = false }: Lanes,
  left: Rect,
  right: Rect,
  { index, count }: Turn = { index: 0, count: 1 },
): void {
  const { subject } = sketch.scale;
  const [height, { y }] = [subject * 2.1, centreOf(left)];
  const band = (top: number) =>
    rect(rightOf(left), top, right.x - rightOf(left) - (isRefused ? subject * 0.9 : 0), height);
  drawLane(sketch, request, { index, count: 2 * count }, band(y - height - 3), !isReversed);
  drawLane(sketch, response, { index: 2 * count - 1 - index, count: 2 * count }, band(y + 3), isReversed);
  if (!isRefused) return;
  sketch.label(
    'port',
    row({ width: subject * 0.6, height: 2 * height + 20, paint: surface(TONES.bad, { radius: 3 }) }),
    point(right.x - subject * 0.45, y),
  );
}

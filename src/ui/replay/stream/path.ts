/** Draws a connection along the lane of a stage: its tube, its stations, and what flows in each direction. */
import type { Evidence } from '../../../protocol/evidence.ts';
import type { Section } from './sections.ts';
import { type Box, row } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  lerp,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
} from '../../diagram/geometry.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { code, GROUND, INK, surface, TONES } from '../../shapes/basics.ts';
import { type Anchor, ANCHORS, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { tubeWires } from '../../shapes/tube.ts';
import { REQUEST_COLOUR } from '../parts/trails.ts';

/** A trail. Without a verb it has no label. */
export interface Leg extends Turn {
  readonly verb: string;
}

export interface Path {
  /** Of what comes back. */
  readonly colour: string;
  /** The connection stays open. */
  readonly isTube: boolean;
  /** From the client on: one up to kube-apiserver and each station, and one up to the target or the dead end. */
  readonly sections: readonly Section[];
  readonly request?: Leg | undefined;
  /** Between the last station and the target. */
  readonly inner?: Leg | undefined;
  readonly response?: Leg | undefined;
  /** The request's last piece has a turn of its own. */
  readonly last?: Turn;
  /** The ID of the box in the node at which it ends. */
  readonly target?: string | undefined;
  readonly port?: string;
  /** The port on which the client listens. */
  readonly localPort?: string;
  /** The target refuses it, or without a target, nothing answers beyond the last stop. */
  readonly fails?: boolean;
}

export interface Stop {
  readonly id: string;
  readonly box: Box;
  readonly at: Point;
  /** The index of the section that leads to it. All gates share one. */
  readonly section: number;
}

type Span = readonly [number, number];
type Label = 'request' | 'inner' | 'response';

const spanOfLeg = ({ index, count }: Turn): Span => spanOf(index, count);
const partOf = ([from, to]: Span, i: number, n: number): Span => [
  lerp(from, to, i / n),
  lerp(from, to, (i + 1) / n),
];

/** Numbers the verbs that are given, in the order request, inner, response. */
export function legsOf(...verbs: readonly (string | false)[]): Pick<Path, 'request' | 'inner' | 'response'> {
  const count = verbs.filter(Boolean).length;
  const [request, inner, response] = verbs.map((verb, i) =>
    verb ? { verb, count, index: verbs.slice(0, i).filter(Boolean).length } : undefined,
  );
  return { request, inner, response };
}

const tubeWidthOf = ({ scale }: Sketch): number => scale.subject + 12;

/** Where the path meets its target: from below, or on a phone from the left. */
function endOf({ isNarrow, scale }: Sketch, target: Rect): Point {
  return isNarrow
    ? point(target.x, bottomOf(target) - Math.min(target.height / 2, scale.subject * 1.6))
    : point(rightOf(target) - scale.subject * 2.2, bottomOf(target));
}

/** The path's pieces between its stops, `offset` from its middle. `margin` keeps the last one off a port. */
function piecesOf(
  { isNarrow }: Sketch,
  lane: number,
  stops: readonly Rect[],
  end: Point | undefined,
  { offset, margin }: { readonly offset: number; readonly margin: number },
): readonly (readonly Point[])[] {
  const at = (along: number) => (isNarrow ? point(lane + offset, along) : point(along, lane + offset));
  const exitOf = (stop: Rect) => at((isNarrow ? bottomOf(stop) : rightOf(stop)) + 1);
  const straight = stops
    .slice(1)
    .map((stop, i) => [exitOf(stops[i] as Rect), at((isNarrow ? stop.y : stop.x) - 1)]);
  if (end === undefined) return straight;
  const tip = isNarrow ? point(end.x - margin, end.y - offset) : point(end.x + offset, end.y + margin);
  return [...straight, [exitOf(stops.at(-1) as Rect), at(isNarrow ? tip.y : tip.x), tip]];
}

/** The section of each of those pieces. */
function pieceSectionsOf(
  { sections, target }: Path,
  stops: readonly Stop[],
): readonly (Section | undefined)[] {
  const own = stops.map(({ section }) => sections[section]);
  const last = (stops.at(-1)?.section ?? -1) + 1;
  return target === undefined ? own : [...own, sections[last]];
}

function drawFlows(
  sketch: Sketch,
  { request, inner, response, colour, target, last }: Path,
  sections: readonly (Section | undefined)[],
  piecesAt: (offset: number) => readonly (readonly Point[])[],
): void {
  const spread = request && response ? tubeWidthOf(sketch) / 5 + 1 : 0;
  const flow = (name: string, leg: Leg, isBack: boolean) => {
    const pieces = piecesAt(isBack ? spread : -spread);
    const own = target !== undefined && isBack !== Boolean(request) ? inner : last;
    const shared = pieces.length - (own ? 1 : 0);
    for (const [i, points] of pieces.entries()) {
      const evidence = sections[i]?.[isBack ? 'response' : 'request'];
      if (evidence === undefined) continue;
      sketch.wire(
        i === pieces.length - 1 ? `inner:${name}` : `flow:${name}:${i}`,
        isBack ? points.toReversed() : points,
        {
          colour: isBack ? colour : REQUEST_COLOUR,
          width: 3,
          evidence,
          span:
            own && i === shared
              ? spanOfLeg(own)
              : partOf(spanOfLeg(leg), isBack ? shared - 1 - i : i, shared),
        },
      );
    }
  };
  if (request) flow('request', request, false);
  if (response) flow('response', response, true);
}

function drawVerbs(
  sketch: Sketch,
  path: Path,
  sections: readonly (Section | undefined)[],
  lane: number,
  end: Point | undefined,
): void {
  const { isNarrow, scale } = sketch;
  const { request, inner, response, colour } = path;
  const [inlet, clearance] = [centreOf(sketch.rectOf('inlet')), tubeWidthOf(sketch) / 2 + 4];
  let x = lane + clearance + 4;
  const cited: Readonly<Record<Label, Evidence | undefined>> = {
    request: sections[0]?.request,
    response: sections[0]?.response,
    inner: sections.at(-1)?.[request ? 'request' : 'response'],
  };
  const put = (id: Label, leg: Leg, ink: string, at: Point, anchor: Anchor) => {
    if (cited[id] === undefined) return;
    const box = trailLabel(leg.index, leg.verb, ink, scale, cited[id]);
    sketch.label(id, { ...box, cue: spanOfLeg(leg)[0] }, at, anchor);
    x += box.width + 8;
  };
  const beside = (id: Label, leg: Leg | undefined, ink: string, side: -1 | 1) => {
    if (!leg?.verb) return;
    if (isNarrow) put(id, leg, ink, point(x, inlet.y), ANCHORS.left);
    else put(id, leg, ink, point(inlet.x, lane + side * clearance), side < 0 ? ANCHORS.bottom : ANCHORS.top);
  };
  beside('request', request, REQUEST_COLOUR, -1);
  beside('response', response, colour, response && request ? 1 : -1);
  if (!inner || !end) return;
  const ink = request ? REQUEST_COLOUR : colour;
  if (isNarrow) put('inner', inner, ink, point(lane, end.y), ANCHORS.centre);
  else put('inner', inner, ink, point(end.x - clearance - 4, end.y + 5), [1, 0]);
}

function portBox(port: string, fails: boolean, size: number): Box {
  const colour = fails ? TONES.bad : INK;
  return row(
    { gap: 4, padding: [3, 8], paint: surface(GROUND, { stroke: colour, strokeWidth: 2, radius: size }) },
    fails && outcomeMark(false, size),
    port !== '' && code(port, size, colour),
  );
}

/** Returns the client's rectangle, extended to the port. */
function drawLocalPort(sketch: Sketch, { localPort: port = '' }: Path, lane: number): Rect {
  const [client, box] = [sketch.rectOf('client'), portBox(port, false, sketch.scale.label + 2)];
  if (sketch.isNarrow || port === '') return client;
  sketch.label('local-port', box, point(rightOf(client) - 8, lane), ANCHORS.left);
  return { ...client, width: client.width + box.width - 6 };
}

/** `lane` is the path's y, or its x on a phone. */
export function drawPath(sketch: Sketch, path: Path, lane: number, stops: readonly Stop[]): void {
  const { isNarrow, scale } = sketch;
  const { target, port = '', fails = false } = path;
  const end = target === undefined ? undefined : endOf(sketch, sketch.rectOf(target));
  const mark = end && (port !== '' || fails) ? portBox(port, fails, scale.label + 2) : undefined;
  const client = drawLocalPort(sketch, path, lane);
  const rects = [client, ...stops.map(({ box, at }) => rectAround(at, box.width, box.height))];
  const margin = mark ? (isNarrow ? mark.width : mark.height) / 2 + 1 : 0;
  if (path.isTube) {
    const [first = [], ...rest] = piecesOf(sketch, lane, rects, end, { offset: 0, margin: 0 });
    const points = [first[0] as Point, ...(rest.at(-1) ?? first).slice(1)];
    const span = path.request && { span: spanOfLeg(path.request) };
    sketch.wires.push(...tubeWires('tube', points, tubeWidthOf(sketch), span));
  }
  const sections = pieceSectionsOf(path, stops);
  drawFlows(sketch, path, sections, (offset) => piecesOf(sketch, lane, rects, end, { offset, margin }));
  for (const { id, box, at } of stops) sketch.label(id, box, at);
  if (mark && end) sketch.label('port', mark, end);
  drawVerbs(sketch, path, sections, lane, end);
}

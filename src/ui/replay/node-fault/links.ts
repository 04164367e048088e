/** The wires of a node's fault, with their marks and trails. */
import { ANYONE } from '../../../protocol/fault.ts';
import type { Box, Child } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  lerpPoint,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { envelope, outcomeMark, pill } from '../../forms/parts/marks.ts';
import { bold, centred, GROUND, icon, INK, inkOf, surface, TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { ANCHORS } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { noteOf } from '../fault/opening.ts';
import { nodeOf } from '../fault/roles.ts';
import { hasPodsOnTop, runs, shownPeersOf } from './node.ts';
import { podStatusOf } from './records.ts';
import { type Entry, isAggregated } from './site.ts';
import type { Call, Context, End } from './stage.ts';

type Link = readonly [End | 'etcd', End];

/** Two boxes that share less than this have no straight wire between them. */
const OVERLAP_MIN = 14;

function rectOf(context: Context, end: End | 'etcd'): Rect | undefined {
  const { sketch, agent, engine } = context;
  const ids: Partial<Record<string, string>> = {
    agent: partId(agent),
    engine: partId(engine),
    caller: isAggregated(context) && !sketch.isNarrow ? 'apiserver' : 'caller',
    first: 'peer:0',
    last: `peer:${shownPeersOf(context).length - 1}`,
  };
  return sketch.items.find(({ id }) => id === (ids[end] ?? end))?.rect;
}

/** Straight if the boxes face each other, and otherwise with a bend beside `a`, which lies to the left. */
function wayBetween(a: Rect, b: Rect, canBend: boolean): readonly Point[] | undefined {
  const [top, bottom] = [Math.max(a.y, b.y), Math.min(bottomOf(a), bottomOf(b))];
  const [left, right] = [Math.max(a.x, b.x), Math.min(rightOf(a), rightOf(b))];
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  if (bottom - top > OVERLAP_MIN)
    return a.x < b.x ? [point(rightOf(a), y), point(b.x, y)] : [point(a.x, y), point(rightOf(b), y)];
  if (right - left > OVERLAP_MIN)
    return a.y < b.y ? [point(x, bottomOf(a)), point(x, b.y)] : [point(x, a.y), point(x, bottomOf(b))];
  const [bendX, toY] = [rightOf(a) + 24, centreOf(b).y];
  const fromY = centreOf(a).y + (Math.sign(toY - a.y) * a.height) / 4;
  return canBend
    ? [point(rightOf(a), fromY), point(bendX, fromY), point(bendX, toY), point(b.x, toY)]
    : undefined;
}

function linksOf({ subject, service, sketch, peers, calls = [] }: Context): readonly Link[] {
  const probe: Link = ['agent', 'pods'];
  const plane = (['controllers', 'scheduler', 'agent'] as const).map((end): Link => ['apiserver', end]);
  const fanOf = (end: End): readonly Link[] =>
    peers.length > 1
      ? [
          [end, 'first'],
          [end, 'last'],
        ]
      : [[end, 'last']];
  const chain: readonly Link[] = [
    ['agent', 'engine'],
    ['engine', 'pods'],
  ];
  const requests: readonly Link[] = service
    ? [['caller', 'service'], ['service', 'pods'], ...fanOf('service')]
    : [['caller', 'pods']];
  const own: Record<typeof subject, readonly Link[]> = {
    node: chain,
    rules: [...chain, ['engine', 'last']],
    network: fanOf('pods'),
    pod: [...chain, ...requests, ...(calls.some((call) => joins(probe, call)) ? [probe] : [])],
  };
  return [
    ['etcd', 'apiserver'],
    ...plane,
    ...(sketch.isNarrow ? [] : [['apiserver', 'peers'] as const]),
    ...own[subject],
  ];
}

const joins = ([a, b]: Link, { from, to }: Pick<Call, 'from' | 'to'>): boolean =>
  (a === from && b === to) || (a === to && b === from);

/** The fault lies between the open node and this other node. */
export const isHit = ({ link }: Pick<Context, 'link'>, peer: string | undefined): boolean =>
  link !== undefined && [link.a, link.b].some((end) => end === ANYONE || nodeOf(end) === peer);

function isFaulty(context: Context, [a, b]: Link): boolean {
  const { link, subject, peers, engine } = context;
  if (link === undefined) return false;
  if (subject === 'network')
    return a === 'pods' && isHit(context, b === 'first' ? peers[0] : shownPeersOf(context).at(-1));
  return [link.a, link.b].includes(engine) ? b === 'engine' : b === 'agent';
}

/** A link's fault stays in every picture, and its repair is in the first. */
function noteOn(context: Context, link: Link): Note | undefined {
  const { isRepair, mark, t, service, cluster, pods, subject, absence } = context;
  if (isFaulty(context, link)) return isRepair ? mark : noteOf(context, t);
  if (link[1] === 'agent') return absence;
  const pod = cluster.index.get<Entry['object']>(pods[0]?.key ?? '');
  const isLeftOut = subject === 'pod' && service && link[0] === 'service' && link[1] === 'pods' && pod;
  return isLeftOut && podStatusOf(context, pod).tone !== 'good'
    ? { text: t('replay.node.left-out.label'), tone: 'warning', icon: 'barrier' }
    : undefined;
}

function isDead({ health, agent, engine, subject }: Context, [a, b]: Link): boolean {
  if (b === 'agent') return !health.works(agent);
  return a === 'agent' && (!health.works(agent) || (subject !== 'rules' && !health.works(engine)));
}

function markOf(
  { sketch: { scale } }: Context,
  note: Note | undefined,
  call: Call | undefined,
  cue: number,
): Child {
  if (note) {
    const colour = TONES[note.tone];
    return pill(colour, scale, note.text, icon(note.icon ?? note.tone, scale.label, inkOf(colour)));
  }
  const isJudged = call?.tone === 'good' || call?.tone === 'bad';
  return isJudged && { ...outcomeMark(call.tone === 'good', scale.subject * 1.1), cue };
}

/** Above a level wire, and beside an upright one. */
function placeLabel(
  { sketch, subject }: Context,
  id: string,
  label: Box,
  at: Point,
  mark: Child,
  isLevel: boolean,
): void {
  const [dx, dy] = mark ? [mark.width / 2 + 4, mark.height / 2 + 2] : [9, 6];
  if (isLevel) return sketch.label(id, label, point(at.x, at.y - dy), ANCHORS.bottom);
  const isLeft = at.x + dx + label.width > rightOf(sketch.area);
  // On a phone, the other packet's label lies to the left.
  if (isLeft && sketch.isNarrow && subject === 'network')
    return sketch.label(id, label, point(at.x, at.y + dy), ANCHORS.top);
  return sketch.label(
    id,
    label,
    point(at.x + (isLeft ? -dx : dx), at.y),
    isLeft ? ANCHORS.right : ANCHORS.left,
  );
}

/** A lost packet lies before the fault, and one that gets through behind it. */
function drawPackets(
  { sketch, fault }: Context,
  id: string,
  { tone }: Call,
  [start, end]: readonly [Point, Point],
  cue: number,
): void {
  const draw = (colour: string, share: number) =>
    sketch.label(
      `packet:${id}:${share}`,
      { ...envelope(`envelope:${id}:${share}`, colour, sketch.scale.label), cue },
      lerpPoint(start, end, share),
    );
  if (tone === 'bad' || (tone === 'warning' && fault.kind === 'loss')) draw(TONES.bad, 0.22);
  if (tone !== 'bad') draw(TONES[tone], 0.74);
}

/** A link's wire, and the place of its mark on the last segment. */
interface Way {
  readonly id: string;
  readonly points: readonly Point[];
  readonly at: Point;
  readonly mark: Child;
}

function drawCall(context: Context, link: Link, index: number, { id, points, at, mark }: Way): void {
  const { sketch, calls = [] } = context;
  const [call, span] = [calls[index], spanOf(index, calls.length)];
  if (call === undefined) return;
  const [start, end] = points.slice(-2) as [Point, Point];
  const [whole, half] =
    call.from === link[0] ? [points, points.with(-1, at)] : [points.toReversed(), [end, at]];
  const [colour, fails] = [call.tone === 'plain' ? INK : TONES[call.tone], call.tone === 'bad'];
  sketch.wire(`${id}:call`, fails ? half : whole, { colour, width: 3.5, hasArrow: !fails, span });
  const label = trailLabel(index, call.verb, colour, { ...sketch.scale, subject: sketch.scale.label });
  placeLabel(context, `${id}:call`, { ...label, cue: span[0] }, at, mark, start.y === end.y);
  if (link[0] === 'pods' && !sketch.isNarrow) drawPackets(context, id, call, [start, end], span[1]);
}

function wayOf(context: Context, link: Link): readonly Point[] | undefined {
  const [a, b] = link.map((end) => rectOf(context, end));
  return a && b && wayBetween(a, b, link[0] === 'apiserver' || link[0] === 'caller');
}

function drawLink(context: Context, link: Link): void {
  const [{ sketch, calls = [] }, points] = [context, wayOf(context, link)];
  if (!points) return;
  const [id, index] = [`link:${link.join('-')}`, calls.findIndex((one) => joins(link, one))];
  const [call, note] = [calls[index], noteOn(context, link)];
  const [start, end] = points.slice(-2) as [Point, Point];
  // The other nodes' wire bends beside kube-apiserver.
  const share = link[1] === 'agent' && points.length === 2 && start.y === end.y ? 0.56 : 0.5;
  const [at, mark] = [
    lerpPoint(start, end, share),
    markOf(context, note, call, spanOf(index, calls.length)[1]),
  ];
  const tone = note?.tone ?? (isDead(context, link) || call?.tone === 'bad' ? 'bad' : undefined);
  const look = tone ? { colour: TONES[tone], width: 2.5, isDotted: tone !== 'good' } : { width: 1.5 };
  sketch.wire(`wire:${id}`, points, look);
  if (mark) sketch.label(id, mark, at);
  drawCall(context, link, index, { id, points, at, mark });
}

/** Only kube-apiserver talks to etcd, so a write goes on from there. */
function drawStore(context: Context): void {
  const { sketch, calls = [], written = [] } = context;
  const index = calls.findIndex(({ to, tone }) => to === 'apiserver' && tone !== 'bad');
  const points = wayBetween(sketch.rectOf('apiserver'), sketch.rectOf('etcd'), false);
  if (index < 0 || written.length === 0 || !points) return;
  const [, end] = spanOf(index, calls.length);
  sketch.wire('store', points, { colour: INK, width: 3.5, hasArrow: true, span: [end - 0.04, end] });
}

/** The records and the containers disagree. */
function drawDifference(context: Context): void {
  const { sketch, pods, cluster, records } = context;
  const differs = pods.some((entry) => {
    const pod = records.includes(entry.key) ? cluster.index.get<Entry['object']>(entry.key) : undefined;
    return pod && (podStatusOf(context, pod).tone === 'good') !== runs(context, entry);
  });
  const points = wayBetween(sketch.rectOf('etcd'), sketch.rectOf('pods'), false);
  if (!differs || !hasPodsOnTop(context) || !points) return;
  const size = sketch.scale.subject * 1.7;
  const paint = surface(GROUND, { stroke: TONES.bad, strokeWidth: 2, radius: size });
  const sign = centred({ width: size, height: size, paint, cue: 0.84 }, bold('≠', size * 0.7, TONES.bad));
  sketch.wire('difference', points, { colour: TONES.bad, width: 1.5, isDashed: true });
  sketch.label('difference', sign, lerpPoint(points[0] as Point, points[1] as Point, 0.5));
}

export function drawLinks(context: Context): void {
  // The wires to the nodes share their start, where a trail must be on top.
  const rankOf = (link: Link) => Number(context.calls?.some((call) => joins(link, call)) === true);
  for (const link of linksOf(context).toSorted((a, b) => rankOf(a) - rankOf(b))) drawLink(context, link);
  drawStore(context);
  drawDifference(context);
}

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
import { icon, INK, inkOf, TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { ANCHORS } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { noteOf } from '../fault/opening.ts';
import { nodeOf } from '../fault/roles.ts';
import { shownPeersOf } from './node.ts';
import { podStatusOf } from './records.ts';
import { type Entry, isAggregated } from './site.ts';
import type { Call, Context, End } from './stage.ts';

type Link = readonly [End | 'etcd', End];

/** Two boxes that share less than this have no straight wire between them. */
const OVERLAP_MIN = 14;

function rectOf(context: Context, end: End | 'etcd'): Rect | undefined {
  const { sketch, agent, engine, subject, node } = context;
  const ids: Partial<Record<string, string>> = {
    agent: partId(agent),
    engine: partId(engine),
    caller: isAggregated(context) && !sketch.isNarrow ? 'apiserver' : 'caller',
    // The Pod network begins at the node's edge.
    pods: subject === 'network' ? nodeId(node) : 'pods',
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
  const used = (...links: readonly Link[]) => links.filter((link) => calls.some((call) => joins(link, call)));
  const plane = (['controllers', 'scheduler', 'agent'] as const).map((end): Link => ['apiserver', end]);
  const fan: readonly Link[] =
    peers.length > 1
      ? [
          ['pods', 'first'],
          ['pods', 'last'],
        ]
      : [['pods', 'last']];
  const chain: readonly Link[] = [
    ['agent', 'engine'],
    ['engine', 'pods'],
  ];
  const requests: readonly Link[] = service
    ? [
        ['caller', 'service'],
        ['service', 'pods'],
        ['service', 'last'],
        ...used(['caller', 'pods'], ['caller', 'last']),
      ]
    : [['caller', 'pods']];
  const own: Record<typeof subject, readonly Link[]> = {
    node: chain,
    rules: [...chain, ['engine', 'last']],
    network: [...fan, ...(peers.length > 1 && !sketch.isNarrow ? [['first', 'last'] as const] : [])],
    pod: [...chain, ...requests, ...used(['agent', 'pods'])],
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

/** Above a level wire and to the right of an upright one, or on the other side. */
function placeLabel(
  { sketch, subject }: Context,
  label: Box,
  { id, points, at, mark }: Way,
  isFlipped: boolean,
): void {
  const [dx, dy] = mark ? [mark.width / 2 + 4, mark.height / 2 + 2] : [9, 6];
  const isLeft = at.x + dx + label.width > rightOf(sketch.area) || (isFlipped && at.x > dx + label.width);
  const isLevel = points.some(({ x, y }) => y === at.y && x !== at.x);
  // On a phone, the other packet's label lies to the left.
  if (isLevel ? isFlipped : isLeft && sketch.isNarrow && subject === 'network')
    return sketch.label(`${id}:call`, label, point(at.x, at.y + dy), ANCHORS.top);
  if (isLevel) return sketch.label(`${id}:call`, label, point(at.x, at.y - dy), ANCHORS.bottom);
  return sketch.label(
    `${id}:call`,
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
  if (tone === 'bad' || (tone === 'warning' && fault.kind === 'loss')) draw(TONES.bad, 0.14);
  if (tone !== 'bad') draw(TONES[tone], 0.74);
}

/** A link's wire, and the place of its mark on the last segment. */
interface Way {
  readonly id: string;
  readonly points: readonly Point[];
  readonly at: Point;
  readonly mark: Child;
}

function drawCall(context: Context, link: Link, call: Call, way: Way, isFlipped: boolean): void {
  const [{ sketch, subject, calls = [] }, { id, points, at }] = [context, way];
  const [index, span] = [call.request ?? calls.indexOf(call), spanOf(calls.indexOf(call), calls.length)];
  const [start, end] = points.slice(-2) as [Point, Point];
  const [whole, half] =
    call.from === link[0] ? [points, points.with(-1, at)] : [points.toReversed(), [end, at]];
  const [colour, fails] = [call.tone === 'plain' ? INK : TONES[call.tone], call.tone === 'bad'];
  sketch.wire(`${id}:call`, fails ? half : whole, { colour, width: 3.5, hasArrow: !fails, span });
  const label = trailLabel(index, call.verb, colour, { ...sketch.scale, subject: sketch.scale.label });
  // The next leg has the same label.
  const isRepeated = sketch.isNarrow && call.to === 'service' && call.request !== undefined;
  if (!isRepeated) placeLabel(context, { ...label, cue: span[0] }, way, isFlipped);
  if (subject === 'network' && link[0] === 'pods' && !sketch.isNarrow)
    drawPackets(context, id, call, [start, end], span[1]);
}

function wayOf(context: Context, link: Link): readonly Point[] | undefined {
  const [a, b] = link.map((end) => rectOf(context, end));
  if (!a || !b) return undefined;
  if (link[0] !== 'first') return wayBetween(a, b, link[0] === 'apiserver' || link[1] === 'service');
  const [left, right, y] = [rightOf(a) - 12, b.x + 12, a.y - context.sketch.scale.label * 2];
  return [point(left, a.y), point(left, y), point(right, y), point(right, b.y)];
}

/** Where a link's mark lies. */
function middleOf({ subject }: Context, [a, b]: Link, points: readonly Point[]): Point {
  const [start, end] = points.slice(a === 'first' ? 1 : -2) as [Point, Point];
  if (subject === 'network' && a === 'pods') return lerpPoint(start, end, 0.36);
  // The other nodes' wire bends beside kube-apiserver.
  return lerpPoint(start, end, b === 'agent' && points.length === 2 && start.y === end.y ? 0.56 : 0.5);
}

function drawLane(context: Context, link: Link, points: readonly Point[], call?: Call, lane = 0): void {
  const [{ sketch, calls = [] }, note] = [context, noteOn(context, link)];
  const [id, at] = [`link:${lane || ''}${link.join('-')}`, middleOf(context, link, points)];
  const mark = markOf(
    context,
    note,
    call,
    spanOf(
      calls.findIndex((one) => one === call),
      calls.length,
    )[1],
  );
  const tone = note?.tone ?? (isDead(context, link) || call?.tone === 'bad' ? 'bad' : undefined);
  const look = tone ? { colour: TONES[tone], width: 2.5, isDotted: tone !== 'good' } : { width: 1.5 };
  sketch.wire(`wire:${id}`, points, look);
  if (mark) sketch.label(id, mark, at);
  if (call === undefined) return;
  const isLevel = link[1] === 'service';
  drawCall(
    context,
    link,
    call,
    { id, points, at, mark },
    lane === (isLevel ? 1 : -1) || (lane === 0 && call.to === 'caller'),
  );
}

/** Two calls on one link run side by side. */
function drawLink(context: Context, link: Link): void {
  const [calls, points] = [context.calls?.filter((one) => joins(link, one)) ?? [], wayOf(context, link)];
  if (!points) return;
  if (calls.length < 2) return drawLane(context, link, points, calls[0]);
  const isLevel = link[1] === 'service';
  // A phone has no room for a label to the left of the middle.
  const dx = context.sketch.isNarrow ? 30 : 0;
  for (const [i, call] of calls.entries()) {
    const lane = (i === 0) === isLevel ? 1 : -1;
    const shifted = points.map(({ x, y }) =>
      isLevel ? point(x, y + lane * 8) : point(x + dx + lane * 16, y),
    );
    drawLane(context, link, shifted, call, lane);
  }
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

export function drawLinks(context: Context): void {
  // The wires to the nodes share their start, where a trail must be on top.
  const rankOf = (link: Link) => Number(context.calls?.some((call) => joins(link, call)) === true);
  for (const link of linksOf(context).toSorted((a, b) => rankOf(a) - rankOf(b))) drawLink(context, link);
  drawStore(context);
}

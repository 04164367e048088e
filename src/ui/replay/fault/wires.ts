/** The wires of a fault's picture, with their marks and trails. */
import type { Box, Child } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerpPoint,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { INK, TONES } from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { ANCHORS } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { type Context, linkedReplicasOf, linkPill, hasReplicaRows } from './cards.ts';
import { partId } from '../../shapes/card.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { cardOf, partsWith, roleOf } from './roles.ts';
import { NETWORK, type Scene, type Trail } from './view.ts';

export const NODES_MAX = 3;
/** In units of the subject's font size. */
export const WIDTHS = { inlet: 5.8, plane: 24, folded: 18, outlet: 7, node: 17.5, lane: 7.5 } as const;
/** On a phone, the wire to the node passes beside the scheduler. */
export const PASSAGE = 22;

/** The nodes of the fault come first, and workers before the control plane's own. */
export function shownNodesOf({
  trace,
  us,
  nodes,
  sender,
}: Pick<Scene, 'trace' | 'us' | 'nodes' | 'sender'>): readonly string[] {
  const known = trace
    .objectsAt(us, 'nodes/')
    .map(({ key }) => key.slice('nodes/'.length))
    .toSorted((a, b) => Number(a.startsWith('cp-')) - Number(b.startsWith('cp-')) || compareNames(a, b));
  return [...new Set([...(sender ? [sender] : []), ...nodes, ...known])].slice(0, NODES_MAX);
}

const isOnNetwork = (part: string): boolean => /^(?:network|users)$/.test(roleOf(part));

/** The wire that the fault lies on: that of a card to kube-apiserver, or the Pod network. */
export function faultyWireOf(scene: Scene): string | undefined {
  const { link, linkNote } = scene;
  if (!link || !linkNote) return undefined;
  if (isOnNetwork(link.a) && isOnNetwork(link.b)) return NETWORK;
  const cards = [cardOf(link.a), cardOf(link.b)];
  const wire = cards.includes('apiserver') ? cards.find((id) => id !== 'apiserver') : undefined;
  return isBypassed(scene, wire) ? undefined : wire;
}

/** Another replica's link carries the step's messages. */
const isBypassed = (scene: Scene, wire: string | undefined): boolean =>
  scene.linkNote?.tone === 'bad' &&
  linkedReplicasOf(scene).length > 0 &&
  (scene.verdict?.tone === 'good' ||
    scene.trails?.some(({ card, fails }) => card === wire && !fails) === true);

/** The cards that the Pod network joins, if it is drawn. It runs to the first. */
export function networkOf(context: Context): readonly [string, string] | undefined {
  const { trails = [], nodes } = context;
  if (faultyWireOf(context) !== NETWORK && trails.every(({ card }) => card !== NETWORK)) return undefined;
  const [first = '', second = ''] = shownNodesOf(context);
  return [nodeId(first), nodes.includes(second) ? nodeId(second) : 'users'];
}

/** Room for a trail and its label, or only for the mark of a faulty link. */
export function riseOf(context: Context): number {
  const { verdict, sketch } = context;
  if (verdict === undefined) return sketch.scale.label + (sketch.isNarrow ? 30 : 42);
  return faultyWireOf(context) === undefined ? 12 : sketch.scale.label + 20;
}

/** Marks go on the segment that begins at `markAt`. */
interface Way {
  readonly points: readonly Point[];
  readonly markAt: number;
}

/** The replicas at the ends of a wire. Without one, it ends at the card. */
interface Ends {
  readonly own?: PartId | undefined;
  readonly server?: PartId | undefined;
}

function senderOf({ trace, health, parts }: Context, { card, part }: Trail): PartId | undefined {
  if (card.startsWith('node:')) return part ?? `kubelet/${card.slice('node:'.length)}`;
  if (card !== 'controllers' && card !== 'scheduler') return undefined;
  const replicas = partsWith(trace, card);
  return part ?? replicas.find((one) => health.leads(one)) ?? replicas.find((one) => parts.includes(one));
}

/** A request takes a replica that works, and a slow request the slow one. */
function serverOf(context: Context, trail: Trail): PartId | undefined {
  const { trace, health, parts, trails = [] } = context;
  const servers = partsWith(trace, 'apiserver').filter((one) => health.works(one));
  const isSlow = trails.some((one) => one.isSlow);
  const isHit = (one: PartId) => parts.includes(one) || parts.includes(health.memberOf(one));
  const sender = senderOf(context, trail.card === 'etcd' ? (trails[0] ?? trail) : trail);
  return (
    health.serverOf(sender ?? '') ??
    servers.find((one) => isSlow && isHit(one)) ??
    servers.find((one) => health.hasStore(one) && !isHit(one)) ??
    servers.find((one) => health.hasStore(one)) ??
    servers[0]
  );
}

function endsOf(context: Context, id: string, trail: Trail | undefined): Ends {
  const { link, health } = context;
  if (trail) {
    const server = serverOf(context, trail);
    return { server, own: id === 'etcd' ? health.memberOf(server ?? '') : senderOf(context, trail) };
  }
  const ends = link && faultyWireOf(context) === id ? [link.a, link.b] : [];
  return {
    own: ends.find((end) => cardOf(end) === id),
    server: ends.find((end) => roleOf(end) === 'apiserver'),
  };
}

const chipOf = (context: Context, part: PartId | undefined): Rect | undefined =>
  part !== undefined && hasReplicaRows(context)
    ? context.sketch.items.find(({ id }) => id === partId(part))?.rect
    : undefined;

/** Between the cards that lie above each other. */
function uprightWay(context: Context, id: string, ends: Ends): Way {
  const { sketch } = context;
  const [own, server] = [sketch.rectOf(id), sketch.rectOf('apiserver')];
  const [from, to] = wayBetween(own, server, 0, sketch.isNarrow ? 0.35 : 0.5);
  const [ownChip, serverChip] =
    id === 'client' ? [] : [chipOf(context, ends.own), chipOf(context, ends.server)];
  const x = ownChip ? centreOf(ownChip).x : from.x;
  const serverX = serverChip ? centreOf(serverChip).x : ownChip ? x : to.x;
  const stub = (chip: Rect | undefined, isAbove: boolean) =>
    chip ? [point(centreOf(chip).x, isAbove ? bottomOf(chip) : chip.y)] : [];
  return {
    points: [
      ...stub(ownChip, id === 'etcd'),
      point(x, from.y),
      point(serverX, to.y),
      ...stub(serverChip, id !== 'etcd'),
    ],
    markAt: ownChip ? 1 : 0,
  };
}

/** From the card to kube-apiserver. */
function wayOf(context: Context, id: string, ends: Ends): Way {
  const { sketch } = context;
  const [own, server] = [sketch.rectOf(id), sketch.rectOf('apiserver')];
  if (id === NETWORK) {
    const [to, from] = (networkOf(context) ?? ['', '']).map((end) => sketch.rectOf(end));
    const [x, fromY, toY] = [rightOf(to ?? own), centreOf(from ?? own).y, centreOf(to ?? own).y];
    const laneX = x + (WIDTHS.lane * sketch.scale.subject) / 2;
    return { points: [point(x, fromY), point(laneX, fromY), point(laneX, toY), point(x, toY)], markAt: 1 };
  }
  if (!id.startsWith('node:')) return uprightWay(context, id, ends);
  if (sketch.isNarrow) {
    const x = rightOf(server) - PASSAGE / 2;
    const y = own.y - riseOf(context);
    const startX = Math.min(x, rightOf(own) - PASSAGE / 2);
    const bend = startX === x ? [point(x, y)] : [point(startX, y + 8), point(x, y + 8)];
    return { points: [point(startX, own.y), ...bend, point(x, bottomOf(server))], markAt: 0 };
  }
  const [x, serverY] = [rightOf(server) + 26, centreOf(server).y];
  const y = serverY > own.y + 16 && serverY < bottomOf(own) - 16 ? serverY : centreOf(own).y;
  const chip = chipOf(context, ends.server);
  if (chip) {
    const [chipX, laneY] = [centreOf(chip).x, bottomOf(server) + riseOf(context) / 2];
    const lane = [point(x, y), point(x, laneY), point(chipX, laneY), point(chipX, bottomOf(chip))];
    return { points: [point(own.x, y), ...lane], markAt: 0 };
  }
  const bends = y === serverY ? [point(x, y)] : [point(x, y), point(x, serverY)];
  return { points: [point(own.x, y), ...bends, point(rightOf(server), serverY)], markAt: 0 };
}

/** Above a level wire, and beside an upright one. */
function placeLabel(
  context: Context,
  id: string,
  label: Box,
  at: Point,
  mark: Child,
  isLevel: boolean,
): void {
  const { sketch } = context;
  const [halfWidth, halfHeight] = mark ? [mark.width / 2 + 4, mark.height / 2 + 3] : [8, 6];
  if (isLevel)
    return at.y - halfHeight - label.height < sketch.area.y
      ? sketch.label(id, label, point(at.x, at.y + halfHeight), ANCHORS.top)
      : sketch.label(id, label, point(at.x, at.y - halfHeight), ANCHORS.bottom);
  // It keeps clear of the scheduler's trail to the same replica.
  const yields = id.startsWith('trail:controllers') && hasReplicaRows(context);
  const isLeft =
    yields || at.x + halfWidth + label.width > rightOf(sketch.rectOf('plane')) + (sketch.isNarrow ? 0 : 20);
  sketch.label(
    id,
    label,
    point(at.x + (isLeft ? -halfWidth : halfWidth), at.y),
    isLeft ? ANCHORS.right : ANCHORS.left,
  );
}

/** The fault of a link, or else the cross at which a trail ends. */
function markOf({ sketch: { scale }, trails = [] }: Context, note: Note | undefined, index: number): Child {
  if (note) return linkPill(note, scale.label);
  return (
    trails[index]?.fails && {
      ...outcomeMark(false, scale.subject * 1.2),
      cue: spanOf(index, trails.length)[1],
    }
  );
}

/** Nothing passes between this card and any kube-apiserver. */
function isDead({ trace, health }: Context, id: string): boolean {
  if (id === 'etcd')
    return !partsWith(trace, 'apiserver').some((one) => health.works(one) && health.hasStore(one));
  if (id === 'controllers' || id === 'scheduler')
    return partsWith(trace, id).length > 0 && !partsWith(trace, id).some((part) => health.reaches(part));
  return id !== NETWORK && !health.reaches(id === 'client' ? KUBECTL : `kubelet/${id.slice('node:'.length)}`);
}

/** The fault of the link, unless the trail runs between other replicas. */
function linkNoteOn(context: Context, id: string, { own, server }: Ends): Note | undefined {
  const isOnIt = linkedReplicasOf(context).every((end) => end === own || end === server);
  return faultyWireOf(context) === id && isOnIt ? context.linkNote : undefined;
}

export function drawWire(context: Context, id: string): void {
  const { sketch, trails = [] } = context;
  const index = trails.findIndex(({ card }) => card === id);
  const trail = trails[index];
  const ends = endsOf(context, id, trail);
  const { points, markAt } = wayOf(context, id, ends);
  const [from, to] = points.slice(markAt) as [Point, Point];
  const note = linkNoteOn(context, id, ends);
  const mark = markOf(context, note, index);
  const middle = lerpPoint(from, to, 0.5);
  const reach = mark ? mark.width / 2 : 0;
  const at = point(clamp(middle.x, sketch.area.x + reach, rightOf(sketch.area) - reach), middle.y);
  const tone = note?.tone ?? ((trail ? trail.fails : isDead(context, id)) ? 'bad' : undefined);
  sketch.wire(
    `wire:${id}`,
    points,
    tone ? { colour: TONES[tone], width: 3, isDotted: tone === 'bad' } : { width: 1.5 },
  );
  if (mark) sketch.label(`trail:${id}`, mark, at);
  if (trail) drawTrail(context, index, { points, markAt }, at, mark);
}

function drawTrail(context: Context, index: number, way: Way, at: Point, mark: Child): void {
  const { sketch, trails = [] } = context;
  const { card, verb, isInbound = card === NETWORK, fails, isSlow } = trails[index] ?? { card: '', verb: '' };
  const { points, markAt } = way;
  const [from, to] = points.slice(markAt) as [Point, Point];
  const [colour, span] = [fails ? TONES.bad : isSlow ? TONES.warning : INK, spanOf(index, trails.length)];
  const middle = lerpPoint(from, to, 0.5);
  const half = isInbound ? points.slice(0, markAt + 1) : points.slice(markAt + 1).toReversed();
  const whole = isInbound ? points : points.toReversed();
  sketch.wire(`trail:${card}:verb`, fails ? [...half, middle] : whole, {
    colour,
    width: 3.5,
    hasArrow: !fails,
    span,
  });
  const label = {
    ...trailLabel(index, verb, colour, { ...sketch.scale, subject: sketch.scale.label }),
    cue: span[0],
  };
  if (card === NETWORK) sketch.label(`trail:${card}:verb`, label, from);
  else placeLabel(context, `trail:${card}:verb`, label, at, mark, from.y === to.y);
}

/** The connections between the bands of the control plane, and the messages on them. */
import type { PartId } from '../../../protocol/ids.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { type Box, row } from '../../diagram/box.ts';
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
import { outcomeMark, pill } from '../../forms/parts/marks.ts';
import { centred, GROUND, icon, INK, QUIET, surface, TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { ANCHORS } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { linkPill } from './cards.ts';
import { Health } from './health.ts';
import { arcHeightsOf, BALANCER, LANE_HEIGHT, NODES, titleWidthOf } from './plane-bands.ts';
import { linkStateOf, type Plane } from './plane-states.ts';
import { ELECTED, type Flow } from './plane-view.ts';
import { cardOf, nodeOf, partsWith, roleOf } from './roles.ts';

const SIDE_SHIFT = 15;
/** A former connection runs above the new one. */
const FORMER_SHIFT = 16;
/** A narrower gap between two members has no room for a label. */
const LEVEL_GAP_MIN = 110;

/** Where a part is drawn. */
interface Stop {
  readonly id: string;
  readonly rect: Rect;
  /** A band that spans the picture, so that a wire can meet it anywhere. */
  readonly isWide: boolean;
}

/** The way across one gap. */
interface Leg {
  /** The same for both directions. */
  readonly key: string;
  readonly points: readonly Point[];
  readonly to: Stop;
}

function bandOf(part: string): string {
  if (part.startsWith('record:')) return 'etcd';
  return roleOf(part) === 'balancer' ? BALANCER : nodeOf(part) === '' ? cardOf(part) : NODES;
}

function stopOf({ sketch, isCompact }: Plane, part: string): Stop | undefined {
  const [band, own] = [bandOf(part), part.startsWith('record:') ? part : partId(part)];
  const [outer, inner] = [band, own].map((id) => sketch.items.find((item) => item.id === id)?.rect);
  if (outer === undefined) return undefined;
  if (inner === undefined)
    return { id: band, rect: outer, isWide: ['etcd', 'apiserver', BALANCER].includes(band) };
  // There, the band's title is above its replicas.
  const top = isCompact && band === 'apiserver' ? outer.y : inner.y;
  return { id: own, rect: { ...inner, y: top, height: bottomOf(inner) - top }, isWide: false };
}

/** Between neighbours it is straight, and otherwise it passes above the members. */
function memberWay(plane: Plane, { rect: from }: Stop, { rect: to }: Stop, side: number): readonly Point[] {
  const direction = Math.sign(to.x - from.x);
  const [startX, endX] = direction > 0 ? [rightOf(from), to.x] : [from.x, rightOf(to)];
  const [gap, y] = [Math.abs(endX - startX), centreOf(from).y + side * from.height * 0.27];
  const isNeighbour = gap < from.width + (plane.isCompact ? 0 : LEVEL_GAP_MIN);
  if (isNeighbour && gap >= LEVEL_GAP_MIN) return [point(startX, y), point(endX, y)];
  const isLow = side > 0 || (isNeighbour && side === 0);
  const top = from.y - arcHeightsOf(plane)[isLow ? 0 : isNeighbour ? 1 : 2];
  const inset = direction * from.width * (isLow ? 0.2 : isNeighbour ? 0 : -0.2);
  const [left, right] = [centreOf(from).x + inset, centreOf(to).x - inset];
  return [point(left, from.y), point(left, top), point(right, top), point(right, to.y)];
}

function uprightWay(plane: Plane, from: Stop, to: Stop, side: number, slot: number): readonly Point[] {
  const { area, scale } = plane.sketch;
  const fixed = [from, to].find(({ isWide }) => !isWide);
  const open = area.x + (area.width + titleWidthOf(plane)) / 2;
  const xOf = (stop: Stop, other: Stop) => {
    if (stop.isWide) return fixed ? centreOf(fixed.rect).x : open;
    const lean = other.isWide ? 0 : (centreOf(other.rect).x - centreOf(stop.rect).x) / 8;
    return centreOf(stop.rect).x + clamp(lean, -stop.rect.width * 0.4, stop.rect.width * 0.4);
  };
  const [x, endX] = [xOf(from, to) + side * SIDE_SHIFT, xOf(to, from) + side * SIDE_SHIFT];
  const isUp = to.rect.y < from.rect.y;
  const [y, endY] = isUp ? [from.rect.y, bottomOf(to.rect)] : [bottomOf(from.rect), to.rect.y];
  if (Math.abs(x - endX) < scale.gap) return [point(x, y), point(x, endY)];
  const middle = (y + endY) / 2 + slot;
  return [point(x, y), point(x, middle), point(endX, middle), point(endX, endY)];
}

function legsOf(plane: Plane, parts: readonly string[], side = 0, slot = 0): readonly Leg[] {
  const [balancer = ''] = partsWith(plane.trace, 'balancer');
  const isOuter = (part: string | undefined) =>
    part !== undefined && !/^(?:etcd|apiserver|balancer)$/.test(bandOf(part));
  const all = parts.flatMap((part, i) => {
    if (!plane.hasBalancer || roleOf(part) !== 'apiserver') return [part];
    return [...(isOuter(parts[i - 1]) ? [balancer] : []), part, ...(isOuter(parts[i + 1]) ? [balancer] : [])];
  });
  // Without the load balancer, a client's wire ends at the band of all replicas.
  const stops = all.map((part, i) =>
    stopOf(
      plane,
      roleOf(part) === 'apiserver' && all.length === 2 && isOuter(all[1 - i]) ? 'kube-apiserver' : part,
    ),
  );
  return stops.slice(1).flatMap((to, i) => {
    const from = stops[i];
    if (!from || !to || from.id === to.id) return [];
    const isLevel = bandOf(all[i] ?? '') === bandOf(all[i + 1] ?? '');
    if (isLevel && (from.isWide || to.isWide)) return [];
    const points = isLevel ? memberWay(plane, from, to, side) : uprightWay(plane, from, to, side, slot);
    return { key: [from.id, to.id].toSorted().join('~'), points, to };
  });
}

/** The kube-apiserver that a client uses. */
export const serverOf = ({ trace, health }: Pick<Plane, 'trace' | 'health'>, client: PartId): PartId => {
  const servers = partsWith(trace, 'apiserver');
  const working = servers.filter((one) => health.works(one));
  return (
    health.serverOf(client) ?? working.find((one) => health.hasStore(one)) ?? working[0] ?? servers[0] ?? ''
  );
};

function clientsOf({ trace, health, open }: Plane): readonly PartId[] {
  const elected = ELECTED.flatMap((tier) => {
    const parts = partsWith(trace, tier);
    return open.includes(tier) ? parts : (parts.find((one) => health.leads(one)) ?? parts.slice(0, 1));
  });
  return ['kubectl', ...elected, ...partsWith(trace, 'kubelet').slice(0, 1)];
}

interface Link {
  readonly leg: Leg;
  readonly note: Note | undefined;
  /** Its mark is beside it, on this side. */
  readonly side?: number;
}

const isMarked = (note: Note | undefined): boolean => Boolean(note?.text) || note?.icon === 'cut';

/** Followers have no link worth drawing, unless the fault lies on it. */
function memberPairsOf(plane: Plane): readonly (readonly [PartId, PartId])[] {
  const { trace, health, open } = plane;
  const members = open.includes('etcd') ? partsWith(trace, 'etcd') : [];
  const isLed = members.some((one) => health.leads(one));
  return members
    .flatMap((a, i) => members.slice(i + 1).map((b) => [a, b] as const))
    .filter(([a, b]) => !isLed || health.leads(a) || health.leads(b) || isMarked(linkStateOf(plane, a, b)));
}

function linksOf(plane: Plane): readonly Link[] {
  const { trace, action, health, link, hasBalancer, t } = plane;
  const before = new Health(trace, action.atUs - 1);
  const wiring = plane.isOnset ? before : health;
  const ownServerOf = (client: PartId) =>
    health.serverOf(client) ?? before.serverOf(client) ?? serverOf(plane, client);
  const [[balancer = ''], servers] = [partsWith(trace, 'balancer'), partsWith(trace, 'apiserver')];
  const between = (a: PartId, b: PartId, note = linkStateOf(plane, a, b), slot = 0) =>
    legsOf(plane, [a, b], 0, slot)
      .slice(-1)
      .map((leg) => ({ leg, note }));
  const unhealthy = { text: plane.isCompact ? '' : t('replay.fault.unhealthy'), tone: 'bad' } as const;
  const isReplicated = plane.open.includes('apiserver') || servers.length === 1;
  return [
    ...clientsOf(plane).flatMap((client) => between(client, hasBalancer ? balancer : ownServerOf(client))),
    ...(hasBalancer ? servers : []).flatMap((one) =>
      between(balancer, one, health.works(one) ? undefined : unhealthy),
    ),
    ...servers
      .filter(
        (one) =>
          isReplicated || (health.works(one) && (plane.open.includes('etcd') || one === serverOf(plane, ''))),
      )
      .flatMap((one, i) =>
        between(one, wiring.memberOf(one) || (partsWith(trace, 'etcd')[i] ?? ''), undefined, i * 6 - 6),
      ),
    ...memberPairsOf(plane).flatMap(([a, b]) => between(a, b)),
    ...(link ? faultyLinkOf(plane, link.a, link.b) : []),
    ...formerLinkOf(plane),
  ];
}

const endXOf = (legs: readonly Leg[]): number => legs.at(-1)?.points.at(-1)?.x ?? 0;

function formerLinkOf(plane: Plane): readonly Link[] {
  const { former, flows = [], t } = plane;
  const legs = former ? legsOf(plane, former, 0, -FORMER_SHIFT) : [];
  const [first, last] = [legs[0], legs.at(-1)];
  if (!former || !first || !last) return [];
  if (first !== last) {
    // It ends where the load balancer's own wire to that replica begins.
    const [shifted = first] = legsOf(plane, former, -2);
    const points = joined(plane, [shifted, { ...last, points: last.points.slice(0, 1) }], -9);
    return [{ leg: { ...last, key: 'former', points }, note: { text: '', tone: 'bad' } }];
  }
  const own = linkStateOf(plane, ...former) ?? { text: '', tone: 'plain' };
  if (plane.isCompact || last.points.length > 2)
    return [{ leg: last, note: { icon: 'barrier', ...own, text: '' } }];
  const side = endXOf(legsOf(plane, flows[0]?.stops ?? [])) > endXOf(legs) ? -1 : 1;
  return [{ leg: last, side, note: { icon: 'barrier', ...own, text: own.text || t('replay.fault.former') } }];
}

/** It is drawn even if nobody uses it, but only if both of its ends are. */
function faultyLinkOf(plane: Plane, a: PartId, b: PartId): readonly Link[] {
  const note = linkStateOf(plane, a, b);
  const ends = [a, b].toSorted(
    (one, other) => Number(roleOf(one) === 'apiserver') - Number(roleOf(other) === 'apiserver'),
  );
  const isDrawn = (end: PartId) =>
    partsWith(plane.trace, roleOf(end)).length === 1 || stopOf(plane, end)?.id === partId(end);
  if (!note?.text || !ends.every(isDrawn)) return [];
  const legs = legsOf(plane, ends);
  if (legs.length < 2) return legs.map((leg) => ({ leg, note }));
  const isUsed = plane.flows?.some(({ stops }) => ends.every((end) => stops.includes(end))) === true;
  const aside = isUsed ? legs : legsOf(plane, ends, -2);
  const leg = { ...(aside[1] as Leg), points: joined(plane, aside, isUsed ? 0 : -7) };
  return [{ leg: isUsed ? leg : { ...leg, key: 'faulty' }, note, side: isUsed ? 0 : -1 }];
}

/** The legs as one line, which runs sideways below the titles of the bands between them. */
function joined(plane: Plane, legs: readonly Leg[], shift: number): readonly Point[] {
  return legs.flatMap(({ points, to }, i) => {
    const [end, next] = [points.at(-1) as Point, legs[i + 1]?.points[0]];
    if (next === undefined || next.x === end.x) return points;
    const y = bottomOf(to.rect) - LANE_HEIGHT / 2 + shift - (plane.sketch.isNarrow ? 0 : 1);
    return [...points, point(end.x, y), point(next.x, y)];
  });
}

/** The middle of the level stretch in the last gap, or else of that gap. */
function markPlaceOf(points: readonly Point[]): { readonly at: Point; readonly length: number } {
  const isElbow = points.length === 4;
  const [from, to] = (isElbow ? points.slice(1, 3) : points.slice(-2)) as [Point, Point];
  const at = points.length > 4 ? point(to.x, to.y + 22) : lerpPoint(from, to, 0.5);
  return { at, length: Math.abs(to.x - from.x) };
}

function noteMark({ sketch: { scale } }: Plane, note: Note | undefined): Box | undefined {
  if (note?.text) return linkPill(note, scale.label);
  if (!note?.icon) return undefined;
  const [size, colour] = [scale.label + 10, TONES[note.tone]];
  const paint = surface(GROUND, { stroke: colour, strokeWidth: 2, radius: size });
  return centred({ width: size, height: size, paint }, icon(note.icon, scale.label, colour));
}

/** On a level stretch that is long enough, or else beside the wire. */
function placeMark(
  { sketch }: Plane,
  id: string,
  box: Box,
  points: readonly Point[],
  side: number,
  clearance = 7,
): void {
  const { at, length } = markPlaceOf(points);
  const { area } = sketch;
  const isCentred = side === 0 || length > box.width + 16 || points[0]?.y === points.at(-1)?.y;
  const reach = length / 2 + clearance + box.width / 2;
  const fits = (x: number) => x - box.width / 2 >= area.x && x + box.width / 2 <= rightOf(area);
  const x = isCentred ? at.x : ([at.x + side * reach, at.x - side * reach].find(fits) ?? at.x);
  sketch.label(
    id,
    box,
    point(clamp(x, area.x + box.width / 2, rightOf(area) - box.width / 2), at.y),
    ANCHORS.centre,
  );
}

/** A lost message gets halfway across its last gap. */
function cutShort(points: readonly Point[]): readonly Point[] {
  const { at } = markPlaceOf(points);
  return [...points.slice(0, points.length === 4 ? 2 : 1), at];
}

/** A message passes through a folded band, but ends at a replica or a broken band and starts again. */
function stretchesOf(plane: Plane, legs: readonly Leg[]): readonly (readonly Leg[])[] {
  const isPassed = ({ to }: Leg) =>
    to.isWide &&
    !(to.id === 'apiserver' && (plane.open.includes(to.id) || plane.isCompact)) &&
    !(to.id === BALANCER && plane.isCompact);
  const starts = legs.flatMap((_, i) => (i === 0 || !isPassed(legs[i - 1] as Leg) ? [i] : []));
  return starts.map((start, i) => legs.slice(start, starts[i + 1]));
}

function colourOf({ fate, turn }: Flow): string {
  if (fate) return TONES[fate === 'lost' ? 'bad' : 'warning'];
  return turn === undefined ? QUIET : INK;
}

const countOf = ({ flows = [] }: Plane): number => 1 + Math.max(0, ...flows.map((one) => one.turn ?? 0));

function drawArrows(plane: Plane, id: string, flow: Flow, legs: readonly Leg[]): void {
  const { turn = 0, fate, side } = flow;
  const [[start, end], stretches] = [spanOf(turn, countOf(plane)), stretchesOf(plane, legs)];
  const shareOf = (n: number) => start + ((end - start) * n) / stretches.length;
  // Of two flows side by side, the outer one runs above, so that they do not cross.
  const shift = side ? 4 * side * Math.sign(endXOf(legs) - (legs[0]?.points[0]?.x ?? 0)) - 3 : -8 * turn;
  for (const [i, stretch] of stretches.entries())
    plane.sketch.wire(`${id}${i}`, joined(plane, stretch, shift), {
      colour: colourOf(flow),
      width: flow.turn === undefined ? 2.5 : 3.5,
      hasArrow: fate !== 'lost' || i < stretches.length - 1,
      span: [shareOf(i), shareOf(i + 1)],
    });
}

/** Only the links of etcd have room to repeat their fault beside the response. */
const isNoted = ({ stops, side, isSecond }: Flow): boolean =>
  isSecond ? stops.some((stop) => roleOf(stop) === 'etcd') : side !== 1;

/** An isolated process still sends, but one that is paused or gone does not. */
const isSilent = ({ trace, us }: Plane, part = ''): boolean =>
  /^(?:pause|power-off|stop|crash)$/.test(partFaultOn(trace, us, part) ?? '');

function drawFlow(plane: Plane, id: string, flow: Flow, notes: ReadonlyMap<string, Note | undefined>): void {
  const [{ sketch }, { stops, turn = 0, fate, side }] = [plane, flow];
  const legs = legsOf(plane, stops, side, plane.former ? FORMER_SHIFT : 0);
  const last = legs.at(-1);
  if (last === undefined) return;
  const noted = isNoted(flow) ? legs.find(({ key }) => notes.get(key)?.text) : undefined;
  const note = noted && notes.get(noted.key);
  if (fate !== 'lost') {
    drawArrows(plane, id, flow, legs);
    return drawVerb(plane, id, flow, noted ?? (fate ? last : (legs[0] as Leg)), note);
  }
  if (!isSilent(plane, stops[0]))
    drawArrows(plane, id, flow, legs.with(-1, { ...last, points: cutShort(last.points) }));
  drawVerb(plane, id, flow, last, note);
  sketch.wire(`${id}rest`, last.points, { colour: TONES.bad, isDotted: true });
  const cross = { ...outcomeMark(false, sketch.scale.subject * 1.2), cue: spanOf(turn, countOf(plane))[1] };
  if (!isAcross(last)) sketch.label(`${id}lost`, cross, markPlaceOf(last.points).at);
}

const isAcross = ({ points }: Leg): boolean => points[0]?.y === points.at(-1)?.y;

function verbBox(plane: Plane, flow: Flow, isShort: boolean): Box {
  const [{ scale }, { verb, turn }, count] = [plane.sketch, flow, countOf(plane)];
  const box =
    turn === undefined || count === 1
      ? pill(colourOf(flow), scale, verb)
      : trailLabel(turn, isShort ? '' : verb, colourOf(flow), { ...scale, subject: scale.label });
  return { ...box, cue: spanOf(turn ?? 0, count)[0] };
}

/** The fault of the link shares the label's place, so that neither covers the other. */
function drawVerb(plane: Plane, id: string, flow: Flow, leg: Leg, note: Note | undefined): void {
  const [{ scale, isNarrow }, { turn, fate, side = 1 }] = [plane.sketch, flow];
  if (flow.verb === '' || (isNarrow && turn === undefined && !fate)) return;
  const [isLost, mark] = [fate === 'lost', !isNarrow && noteMark(plane, note)];
  const name = verbBox(plane, flow, isNarrow && (isAcross(leg) || isLost));
  if (!isAcross(leg)) {
    const box = row({ gap: 4 }, name, mark);
    if (isLost) return placeMark(plane, id, box, cutPlace(leg), side, scale.subject * 0.6 + 5);
    return placeMark(plane, id, box, leg.points, side);
  }
  const label = row({ gap: 2 }, name, isLost && outcomeMark(false, scale.subject * 1.2));
  if (leg.points.length > 2) return placeMark(plane, id, row({ gap: 6 }, label, mark), leg.points, 0);
  const { at } = markPlaceOf(leg.points);
  plane.sketch.label(id, label, at);
  if (mark)
    plane.sketch.label(`${id}fault`, mark, point(at.x, at.y + (flow.side ?? -1) * (label.height + 2)));
}

/** The cross takes the middle, so the label goes beside it. */
function cutPlace({ points }: Leg): readonly Point[] {
  const { at } = markPlaceOf(points);
  return [point(at.x, at.y - 1), point(at.x, at.y + 1)];
}

function drawLink(plane: Plane, { leg: { key, points }, note, side = 0 }: Link): void {
  const isDotted = note?.tone === 'bad' || note?.tone === 'plain';
  plane.sketch.wire(`wire:${key}`, points, note && { colour: TONES[note.tone], width: 3, isDotted });
  const mark = noteMark(plane, note);
  if (mark) placeMark(plane, `mark:${key}`, mark, points, side);
}

const isToStore = (key: string): boolean => /etcd|record:/.test(key) && key.includes('apiserver');

export function drawPlaneWires(plane: Plane): void {
  const links = new Map(linksOf(plane).map((link) => [link.leg.key, link]));
  const flows = (plane.flows ?? []).filter(({ stops }) => stops.every((stop) => stopOf(plane, stop)));
  const used = flows.flatMap(({ stops }) => legsOf(plane, stops).map(({ key }) => key));
  const senders = flows
    .map(({ stops }) => stopOf(plane, stops[0] ?? '')?.id)
    .filter((id) => id === 'client' || id === NODES);
  const isCompared =
    plane.gauge === 'latency' && plane.open.includes('apiserver') && plane.open.includes('etcd');
  // A message replaces the wire that it takes, and the sound wires to etcd that it could be mistaken for.
  const isReplaced = ({ leg: { key }, note }: Link) =>
    used.includes(key) ||
    senders.some((id) => key.split('~').includes(id)) ||
    (!isCompared && used.some(isToStore) && isToStore(key) && (!note || key === 'apiserver~etcd'));
  for (const link of links.values()) if (!isReplaced(link)) drawLink(plane, link);
  const notes = new Map([...links].map(([key, { note }]) => [key, note]));
  for (const [i, flow] of flows.entries()) drawFlow(plane, `flow:${i}:${flow.verb}:`, flow, notes);
}

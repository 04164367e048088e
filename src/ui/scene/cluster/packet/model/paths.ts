/** The path of a request through the opened nodes, and when a step plays each phase of it. */
import { glide } from '../../../../diagram/easing.ts';
import { bottomOf, centreOf, lerp, type Point, point } from '../../../../diagram/geometry.ts';
import { type Route, routeThrough, withoutRepeats } from '../../../../diagram/route.ts';
import type { Connection } from '../../../../trace/traffic/connection.ts';
import { isTranslated, type PacketStep, type Part } from './packet-step.ts';
import { type OpenNode, type PacketPicture, rowCountOf, vethOf } from './picture.ts';
import { AT, cutOf, endpointYOf, linkXOf, within } from './stage.ts';

/** A route needs two distinct points, so one that does not move gets a tiny length. */
export function routeOf(points: readonly Point[]): Route {
  const [start = point(0, 0), ...rest] = withoutRepeats(points);
  return routeThrough([start, ...(rest.length > 0 ? rest : [point(start.x + 0.01, start.y)])], 12);
}

export const rowOf = ({ rows }: PacketPicture, node: string): OpenNode | undefined =>
  rows.find((row) => row.node === node);

/** From the Service's address to an endpoint, relative to the node. */
export const switchTo = (y: number): readonly Point[] =>
  Array.from({ length: 9 }, (_, i) =>
    point(lerp(AT.serviceX + 120, AT.endpointX - 108, i / 8), lerp(AT.serviceY, y, glide(i, 0, 8))),
  );

/** Where a packet waits for a NetworkPolicy's verdict. */
export const GATE_X = AT.forkX + 18;
const GATE_GAP = 168;
/** A lost packet stays in its node, where it covers no border. Its trail goes on to the cut. */
const LOST_X = 760;

/** From the client to the kernel's left edge. Requests from outside come in above the node. */
export function approachOf(picture: PacketPicture, row: OpenNode, { client }: Connection): readonly Point[] {
  if (client !== '') return vethOf(row, client);
  const { x } = centreOf(picture.outside);
  const y = row.y + AT.aboveY;
  return [point(x, picture.outside.y), point(x, y), point(row.x + AT.serviceX + 44, y)];
}

/** From the lane of the first node to the server's end, which may be outside the cluster. */
export function onwardOf(picture: PacketPicture, row: OpenNode, connection: Connection): readonly Point[] {
  const { outside } = picture;
  const target = rowOf(picture, connection.serverNode);
  const y = row.y + AT.laneY;
  if (target === undefined)
    return [
      point(row.x + AT.endpointX, y),
      point(centreOf(outside).x, y),
      point(centreOf(outside).x, bottomOf(outside)),
    ];
  const x = linkXOf(picture, row, target);
  const across = target === row ? [] : [point(x, y), point(x, target.y + AT.laneY)];
  return [...across, ...vethOf(target, connection.server).toReversed()];
}

/** Turns from above the node down to its fork. */
export const cornerOf = (row: OpenNode, { client }: Connection): Point =>
  within(row, AT.forkX, client === '' ? AT.aboveY : AT.laneY);

/** The part of the onward path that the packet travels, and the rest, which only its trail does. */
function endOf(picture: PacketPicture, row: OpenNode, connection: Connection, onward: readonly Point[]) {
  const target = rowOf(picture, connection.serverNode);
  if (target === undefined) return { travelled: onward.slice(0, 1), rest: onward };
  const across = target === row ? [] : onward.slice(0, 2);
  if (connection.outcome === 'lost' && across[0]) {
    const [last, cut] = [within(row, LOST_X, AT.laneY), cutOf(picture, row, target)];
    return {
      travelled: [last],
      rest: [last, across[0], point(cut.x, cut.y - 22 * Math.sign(target.y - row.y))],
    };
  }
  if (connection.outcome === 'dropped') {
    const isFromPod = target === row && connection.client !== '' && !isTranslated(connection);
    return {
      travelled: [...across, within(target, GATE_X + (isFromPod ? -GATE_GAP : GATE_GAP), AT.laneY)],
      rest: [],
    };
  }
  return { travelled: onward.slice(0, across.length + 1), rest: onward.slice(across.length) };
}

const WEIGHTS = { send: 3, match: 2, choose: 2, follow: 1.5, rewrite: 2, track: 1.5, deliver: 6, arrive: 1 };
export type Phase = keyof typeof WEIGHTS;
const PHASES = Object.keys(WEIGHTS) as readonly Phase[];

/** The phases of a request, in order. A phase without a route happens where the packet is. */
export type Legs = ReadonlyMap<Phase, Route | undefined>;

function rulesLegsOf(row: OpenNode, connection: Connection, start: Point) {
  const service = within(row, AT.serviceX, AT.serviceY);
  const match = routeOf([start, cornerOf(row, connection), within(row, AT.forkX, AT.serviceY), service]);
  const [endpoints, count] = row.rules ? [row.rules.endpoints, rowCountOf(row.rules)] : [[], 1];
  const y = endpointYOf(Math.max(0, endpoints.indexOf(connection.newDestination)), Math.max(1, count));
  const endpoint = within(row, AT.endpointX, y);
  const follow = routeOf([service, ...switchTo(y).map(({ x, y: dy }) => within(row, x, dy)), endpoint]);
  return { match, follow, exit: [endpoint, within(row, AT.joinX, y), within(row, AT.joinX, AT.laneY)] };
}

export function legsOf(picture: PacketPicture, row: OpenNode, connection: Connection): Legs {
  const approach = approachOf(picture, row, connection);
  const start = approach.at(-1) as Point;
  const legs = new Map<Phase, Route | undefined>([['send', routeOf(approach)]]);
  const { match, follow, exit } = rulesLegsOf(row, connection, start);
  if (connection.outcome === 'rejected') return legs.set('match', match);
  let lead: readonly Point[] = [start];
  if (isTranslated(connection) && !connection.isTracked) {
    legs.set('match', match).set('choose', undefined).set('follow', follow);
    legs.set('rewrite', undefined).set('track', undefined);
    lead = exit;
  } else if (isTranslated(connection)) {
    lead = [within(row, AT.serviceX, AT.laneY)];
    legs.set('match', routeOf([start, cornerOf(row, connection), within(row, AT.forkX, AT.laneY), ...lead]));
    legs.set('rewrite', undefined);
  } else if (connection.client === '')
    lead = [start, cornerOf(row, connection), within(row, AT.forkX, AT.laneY)];
  const { travelled, rest } = endOf(picture, row, connection, onwardOf(picture, row, connection));
  legs.set('deliver', routeOf([...lead, ...travelled]));
  return rest.length > 1 ? legs.set('arrive', routeOf(rest)) : legs;
}

const LAST_PHASE: Partial<Record<Part, Phase>> = {
  send: 'send',
  dnat: 'track',
  route: 'arrive',
  drop: 'arrive',
};

const endIndexOf = (step: PacketStep | undefined): number => {
  const last = step && LAST_PHASE[step.part];
  return last === undefined ? -1 : PHASES.indexOf(last);
};

/** How far each phase has got. A step goes on from where the previous step left the same request. */
export function phasesAt(
  legs: Legs,
  step: PacketStep,
  previous: PacketStep | undefined,
  progress: number,
): (phase: Phase) => number {
  const end = endIndexOf(step);
  const isSame = previous?.connection?.first.id === step.connection?.first.id;
  const done = isSame ? Math.min(end, endIndexOf(previous)) : -1;
  const played = PHASES.slice(done + 1, end + 1).filter((phase) => legs.has(phase));
  const weightOf = (phases: readonly Phase[]) => phases.reduce((sum, phase) => sum + WEIGHTS[phase], 0);
  const elapsed = progress * weightOf(played);
  return (phase) => {
    const index = played.indexOf(phase);
    if (index < 0) return Number(legs.has(phase) && PHASES.indexOf(phase) <= done);
    return glide(elapsed, weightOf(played.slice(0, index)), weightOf(played.slice(0, index + 1)));
  };
}

/** A packet stays between these. */
export const spanOf = ({ spineX }: PacketPicture, row: OpenNode): readonly [number, number] => [
  row.x + 8,
  spineX + 12,
];

/** A reply's way to where conntrack rewrites its source, on to the client's veth, and into the client. */
export function replyPathOf(
  picture: PacketPicture,
  row: OpenNode,
  connection: Connection,
): readonly (readonly Point[])[] {
  const home = approachOf(picture, row, connection).toReversed();
  const start = home[0] as Point;
  const fork = [within(row, AT.forkX, AT.laneY), cornerOf(row, connection)];
  if (connection.outcome === 'rejected')
    return [
      [within(row, AT.serviceX, AT.serviceY), within(row, AT.forkX, AT.serviceY), ...fork.slice(1), start],
      [start],
      home,
    ];
  const back = onwardOf(picture, row, connection).toReversed();
  if (connection.client === '')
    return [[...back, within(row, AT.serviceX, AT.laneY), ...fork, start], [start], home];
  if (!isTranslated(connection)) return [[...back, start], [start], home];
  const rewrite = within(row, AT.kernelX - 130, AT.laneY);
  return [[...back, within(row, AT.serviceX, AT.laneY), rewrite], [rewrite, start], home];
}

/** A request's way to where it leaves its first node, and on from there. */
export function snatPathOf(
  picture: PacketPicture,
  row: OpenNode,
  connection: Connection,
): readonly (readonly Point[])[] {
  const exit = within(row, AT.endpointX, AT.laneY);
  const { travelled, rest } = endOf(picture, row, connection, onwardOf(picture, row, connection));
  const lead = [
    ...approachOf(picture, row, connection),
    cornerOf(row, connection),
    within(row, AT.forkX, AT.laneY),
  ];
  return [[...lead, exit], [exit, ...travelled], rest];
}

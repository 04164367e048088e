/** The ways through the opened nodes, once those are in their places. */
import type { Wire } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, type Point, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { routeThrough, withoutRepeats } from '../../../diagram/route.ts';
import { addressOf, type Connection } from '../../../trace/traffic/connection.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { isTranslated } from './packet-step.ts';
import type { Phase } from './phases.ts';
import { rowOf } from './picture.ts';
import { findRect, type Scene } from './scene.ts';

export type Path = readonly Point[];
/** The packet travels all of them but `arrive`, which is only an arrow. */
export type Legs = Readonly<Partial<Record<Phase, Path>>>;

export const lastOf = (path: Path): Point => path.at(-1) as Point;

export function pointOn(path: Path, share: number): Point {
  const corners = withoutRepeats(path);
  return corners.length > 1 ? routeThrough(corners, 9).at(share) : lastOf(path);
}

export function drawTrail({ sketch }: Scene, id: string, path: Path, look: Partial<Wire> = {}): void {
  const points = withoutRepeats(path);
  if (points.length > 1 && look.drawn !== 0)
    sketch.wire(id, points, { colour: PACKET_COLOUR, width: 3.5, ...look });
}

/** The lane runs along the bridge to the node's edge. The tracks through the kernel's tables fork from it and join it again. */
export function laneOf(scene: Scene, node: string): Readonly<Record<'fork' | 'join' | 'edge', Point>> {
  const { sketch, isStacked } = scene;
  const [card, bridge] = [sketch.rectOf(nodeId(node)), sketch.rectOf(`bridge:${node}`)];
  const [kernel, { y }] = [findRect(scene, `kernel:${node}`) ?? bridge, centreOf(bridge)];
  const inset = sketch.scale.subject * (isStacked ? 0.4 : 0.65);
  return {
    fork: point(kernel.x + inset, y),
    join: point(rightOf(kernel) - inset, y),
    edge: point(rightOf(card), y),
  };
}

/** From a Pod down to the bridge. For a Pod that is not drawn, only a point on the bridge. */
export function vethOf(scene: Scene, node: string, pod: string): Path {
  const [block, middle] = [findRect(scene, podId(pod)), centreOf(scene.sketch.rectOf(`bridge:${node}`))];
  return block ? [point(centreOf(block).x, bottomOf(block)), point(centreOf(block).x, middle.y)] : [middle];
}

/** A link that skips a node has a line of its own, unless requests from outside need the room. */
export const hasBypass = ({ rows, step }: Scene): boolean =>
  rows.length > 2 && step.connection?.client !== '';

export function linkOf(scene: Scene, from: string, to: string): { readonly path: Path; readonly cut: Point } {
  const [a, b] = [laneOf(scene, from).edge, laneOf(scene, to).edge];
  const skips = hasBypass(scene) && ![from, to].includes(scene.rows[1]?.node ?? '');
  const x = a.x + scene.scale.subject * (skips ? 2 : 0.9);
  return { path: [a, point(x, a.y), point(x, b.y), b], cut: point(x, (a.y + b.y) / 2) };
}

/** From the Service's address to an endpoint. */
export function switchOf(service: Rect, endpoint: Rect): Path {
  const [from, to, x] = [centreOf(service), centreOf(endpoint), (rightOf(service) + endpoint.x) / 2];
  return [from, point(x, from.y), point(x, to.y), to];
}

/** From the client to where its packet waits, and the corner at which that turns towards the kernel's tables. */
function approachOf(
  scene: Scene,
  { client, node }: Connection,
): { readonly send: Path; readonly corner: Point } {
  const [{ sketch, isStacked }, { fork }] = [scene, laneOf(scene, node)];
  if (client !== '') return { send: vethOf(scene, node, client), corner: fork };
  const [users, inlet] = [sketch.rectOf('users'), centreOf(sketch.rectOf('inlet'))];
  const start = point(isStacked ? inlet.x : (fork.x + users.x) / 2, inlet.y);
  const { x } = centreOf(users);
  return isStacked
    ? { send: [point(users.x, start.y), start], corner: point(sketch.area.x + 2, start.y) }
    : { send: [point(x, users.y), point(x, start.y), start], corner: point(fork.x, start.y) };
}

/** Where a packet waits that leaves its node and reaches no other. */
function exitOf(scene: Scene, node: string): Point {
  const { fork, join } = laneOf(scene, node);
  return scene.isStacked ? join : point((fork.x + join.x) / 2, join.y);
}

/** From the first node's lane to where the packet ends, and the arrow from there. */
function onwardOf(scene: Scene, connection: Connection): readonly [Path, Path] {
  const [{ sketch, isStacked }, { node, serverNode, server, newDestination, outcome }] = [scene, connection];
  const target = rowOf(scene, serverNode);
  if (target === undefined) {
    const [users, { edge }] = [sketch.rectOf('users'), laneOf(scene, node)];
    const { x, y } = centreOf(users);
    if (!isStacked)
      return [[exitOf(scene, node)], [exitOf(scene, node), point(x, edge.y), point(x, bottomOf(users))]];
    const [end, spineX] = [centreOf(sketch.rectOf('inlet')), edge.x + sketch.scale.subject * 0.9];
    return [
      [point(spineX, edge.y), point(spineX, y), end],
      [end, point(rightOf(users), y)],
    ];
  }
  const { path, cut } = linkOf(scene, node, serverNode);
  const across = serverNode === node ? [] : path;
  if (outcome === 'lost' && across.length > 0) {
    const { join } = laneOf(scene, node);
    return [[join], [join, point(cut.x, join.y), cut]];
  }
  if (outcome === 'dropped') {
    const { fork } = laneOf(scene, serverNode);
    const side = across.length > 0 || isStacked ? 1 : -1;
    const end = point(fork.x + side * sketch.scale.subject * 8.5, fork.y);
    return [
      [...across, end],
      [end, fork],
    ];
  }
  const pod = server || target.pods.find(({ address }) => address === addressOf(newDestination))?.key;
  const veth = vethOf(scene, serverNode, pod ?? '');
  return [[...across, lastOf(veth)], veth.toReversed()];
}

/** The row of the first kernel's tables that applies to the packet. */
function entryOf(scene: Scene, connection: Connection): Rect | undefined {
  const [{ part }, { node, serverNode, isTracked, outcome }] = [scene.step, connection];
  if (part === 'dns') return undefined;
  const nat = findRect(scene, `nat:${node}`);
  if (nat || part === 'snat') return nat;
  if (outcome === 'rejected') return findRect(scene, `service:${node}`);
  if (isTranslated(connection))
    return findRect(scene, `${isTracked || part === 'reply' ? 'conntrack' : 'service'}:${node}`);
  return part === 'reply' || node === serverNode ? undefined : findRect(scene, `route:${node}:${serverNode}`);
}

function endpointOf(scene: Scene, { node, newDestination, isTracked }: Connection): Rect | undefined {
  const endpoints = rowOf(scene, node)?.rules?.endpoints ?? [];
  const index = endpoints.includes(newDestination) ? endpoints.indexOf(newDestination) : endpoints.length;
  return isTracked || scene.step.part === 'reply' ? undefined : findRect(scene, `endpoint:${node}:${index}`);
}

function requestLegsOf(
  scene: Scene,
  connection: Connection,
): Readonly<Record<'send' | 'match' | 'follow' | 'deliver' | 'arrive', Path>> {
  const [{ send, corner }, { join }] = [approachOf(scene, connection), laneOf(scene, connection.node)];
  const [entry, [onward, arrive]] = [entryOf(scene, connection), onwardOf(scene, connection)];
  if (entry === undefined) {
    const match = [lastOf(send), ...(connection.client === '' ? [corner, point(corner.x, join.y)] : [])];
    return { send, match, follow: [], deliver: [lastOf(match), ...onward], arrive };
  }
  const match = [lastOf(send), corner, point(corner.x, centreOf(entry).y), centreOf(entry)];
  if (connection.outcome === 'rejected')
    return {
      send,
      match,
      follow: [],
      deliver: match.toReversed(),
      arrive: connection.client ? send.toReversed() : [],
    };
  const endpoint = endpointOf(scene, connection);
  const last = centreOf(endpoint ?? entry);
  return {
    send,
    match,
    follow: endpoint ? switchOf(entry, endpoint) : [],
    deliver: [last, point(join.x, last.y), join, ...onward],
    arrive,
  };
}

/** Through the route that the server's node has for the client's. */
function replyRouteOf(scene: Scene, { node, serverNode }: Connection): Path {
  const route = node !== serverNode && findRect(scene, `route:${serverNode}:${node}`);
  if (!route) return [];
  const [{ fork, join }, { y }] = [laneOf(scene, serverNode), centreOf(route)];
  return [fork, point(fork.x, y), point(join.x, y), join];
}

export function legsOf(scene: Scene, connection: Connection): Legs {
  const legs = requestLegsOf(scene, connection);
  const [{ part }, { send, match, deliver, arrive }] = [scene.step, legs];
  if (part === 'dns' && connection.answer)
    return {
      send,
      match: deliver,
      follow: arrive,
      deliver: [...deliver, ...arrive].toReversed(),
      arrive: send.toReversed(),
    };
  if (part !== 'reply') return legs;
  const home = { deliver: match.toReversed(), arrive: send.toReversed() };
  if (connection.outcome === 'rejected') return home;
  const [start, ...rest] = deliver.toReversed();
  return {
    send: arrive.toReversed(),
    match: [start as Point, ...replyRouteOf(scene, connection), ...rest],
    ...home,
  };
}

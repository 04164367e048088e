/** Where the parts of an entrance are, and the paths of requests. Each node opens rightwards into its kernel. */
import {
  bottomOf,
  boundsOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { nodePlacesOf } from '../../layout.ts';
import type { Topology } from '../model/topology.ts';
import type { Stop, TracedRequest } from './outcomes.ts';

/** Large enough for a projector when three nodes fill the screen's height. */
export const TEXT_SIZE = 22;
const PORT = { width: 104, height: 38 } as const;

export interface Widths {
  /** How far the nodes open. */
  readonly kernel: number;
  /** From the kernels' edge to the lane between them. */
  readonly lane: number;
  /** The column with the clients, the load balancer and the piles. */
  readonly outside: number;
}

export interface Geometry {
  readonly nodes: ReadonlyMap<string, Rect>;
  readonly column: Rect;
  /** The node ports are on this edge. */
  readonly edgeX: number;
  /** Forwarded requests travel between nodes along this line. */
  readonly laneX: number;
  /** Requests from outside fan out to the node ports along this line. */
  readonly busX: number;
  readonly outside: Rect;
  readonly balancer: Rect;
  readonly clients: Rect;
}

/** Packets enter and leave a node on its right edge. */
const networkPortOf = (node: Rect): Point => point(rightOf(node), bottomOf(node) - 28);

export function geometryOf({ machines }: Topology, widths: Widths): Geometry {
  const nodes = nodePlacesOf(machines.length).map(({ box }, i) => [machines[i]?.name ?? '', box] as const);
  const column = boundsOf(nodes.map(([, box]) => box));
  const edgeX = rightOf(column) + widths.kernel;
  const outside = { ...column, x: edgeX + 152, width: widths.outside };
  const { y } = networkPortOf(nodes[Math.floor((nodes.length - 1) / 2)]?.[1] ?? column);
  return {
    nodes: new Map(nodes),
    column,
    edgeX,
    laneX: edgeX - widths.lane,
    busX: edgeX + 128,
    outside,
    balancer: rect(outside.x, y - 32, 182, 64),
    clients: rect(rightOf(outside) - 152, y - 28, 152, 56),
  };
}

const nodeBoxOf = ({ nodes, column }: Geometry, node: string): Rect => nodes.get(node) ?? column;

export const portOf = (geometry: Geometry, node: string): Rect =>
  rect(
    geometry.edgeX - 8,
    networkPortOf(nodeBoxOf(geometry, node)).y - PORT.height / 2,
    PORT.width,
    PORT.height,
  );

/** The controller's Pod, opened. */
export function controllerBoxOf(geometry: Geometry, node: string): Rect {
  const { y, height } = nodeBoxOf(geometry, node);
  const x = rightOf(geometry.column) + 40;
  return rect(x, y, geometry.laneX - 18 - x, height);
}

export interface Ground extends Geometry {
  /** From the right edge of its node to a Pod. Only that edge for a Pod without a tile. */
  readonly approachOf: (stop: Stop) => readonly Point[];
  /** The Pod that is drawn open. */
  readonly controller: string;
  readonly pathIn: typeof pathToPort;
}

/** A request reaches a tile from below, through the gap if another row of tiles is there. */
export function approachTo(node: Rect, tile: Rect | undefined, others: readonly Rect[]): readonly Point[] {
  if (tile === undefined) return [networkPortOf(node)];
  const isCovered = others.some(({ y }) => y > tile.y);
  const y = isCovered ? bottomOf(tile) + 3 : Math.max(networkPortOf(node).y, bottomOf(tile) + 5);
  const { x } = centreOf(tile);
  return [point(rightOf(node), y), point(x, y), point(x, bottomOf(tile))];
}

export const along = (x: number, from: Point, rest: readonly Point[]): readonly Point[] => [
  from,
  point(x, from.y),
  point(x, rest[0]?.y ?? from.y),
  ...rest,
];

/** From the clients to the outer edge of a node's port. */
export function pathToPort(geometry: Geometry, node: string): readonly Point[] {
  const { clients, busX } = geometry;
  const port = portOf(geometry, node);
  return along(busX, point(clients.x, centreOf(clients).y), [point(rightOf(port), centreOf(port).y)]);
}

/** The same for clients that call a node's address although there is a load balancer. */
export function pathPastBalancer(geometry: Geometry, node: string): readonly Point[] {
  const { clients, balancer, busX } = geometry;
  const port = portOf(geometry, node);
  const end = point(rightOf(port), centreOf(port).y);
  const { x, y } = centreOf(clients);
  const level = Math.abs(end.y - y) < balancer.height ? bottomOf(balancer) + 30 : end.y;
  return [point(x, level < y ? clients.y : bottomOf(clients)), ...along(busX, point(x, level), [end])];
}

export const isSameStop = (a: Stop | undefined, b: Stop): boolean => a?.node === b.node && a.pod === b.pod;

/** The legs of a request's path: to the node port, to the Ingress controller if there is one, and to its end. */
export function legsOf(ground: Ground, { entry, proxy, end }: TracedRequest): readonly (readonly Point[])[] {
  const { laneX, column, approachOf, controller } = ground;
  const isFromPod = entry.pod !== '';
  const first = isFromPod ? approachOf(entry).toReversed() : ground.pathIn(ground, entry.node);
  const start = first.at(-1) as Point;
  if (isSameStop(end, entry)) return [first];
  const opened = [proxy, end].find((stop) => stop?.pod === controller && controller !== '');
  if (opened === undefined) return [first, along(laneX, start, approachOf(end))];
  const box = controllerBoxOf(ground, opened.node);
  const { y } = centreOf(portOf(ground, opened.node));
  const second = along(laneX, start, [point(rightOf(box), y)]);
  if (opened === end) return [first, second];
  return [first, second, along(rightOf(column) + 18, point(rightOf(box), y), approachOf(end))];
}

export interface PodTile extends Stop {
  readonly box: Rect;
}

/** Where everything is. Places depend only on the number of nodes, so they never move during a story. */
import { bottomOf, type Point, point, type Rect, rect, rightOf } from '../diagram/geometry.ts';
import { type Route, routeThrough } from '../diagram/route.ts';

export const PLACES = {
  client: rect(20, 246, 168, 144),
  controlPlane: rect(232, 60, 512, 518),
  etcd: rect(248, 78, 480, 132),
  apiserver: rect(248, 254, 480, 144),
  controllers: rect(248, 446, 272, 116),
  scheduler: rect(532, 446, 196, 116),
} as const satisfies Readonly<Record<string, Rect>>;

/** Requests travel along the rail. etcd and the scheduler are on the axis. The two cross at the hub. */
export const HUB = point(630, 328);
export const GATE_XS = [340, 440, 540] as const;
/** Where a request waits in front of the gates. */
export const ENTRANCE = point(283, HUB.y);
export const RECORD_IN_ETCD = point(610, 144);
export const RECORD_IN_QUEUE = point(586, 523);

export const NODE = { width: 440, height: 162 } as const;
/** In the narrow form of the scheduler's view, a node's card also holds its verdict and its score. */
export const NARROW_NODE = { width: 468, height: 170 } as const;
/** A fault's label and a watch copy's tag reach this far below a node. */
export const NODE_MARGIN = 26;
const FIRST_NODE = point(820, 60);
const PITCH = { x: 480, y: 178 } as const;
const TRUNK_X = 768;
/** Up to this many nodes are one column, which the scheduler's view shows at full size. */
export const COLUMN_NODES_MAX = 3;

export const TRACK_WIDTH = 400;

export const trackOf = (node: Rect): Rect => rect(node.x + 20, node.y + 46, TRACK_WIDTH, 56);

/** The middle of the row that has the kubelet and the runtime. */
export const partsYOf = (node: Rect): number => node.y + 134;

export interface NodePlace {
  readonly box: Rect;
  /** From kube-apiserver's edge to the kubelet. */
  readonly wire: readonly Point[];
}

function nodePlace(index: number, count: number): NodePlace {
  const rows = Math.max(COLUMN_NODES_MAX, Math.ceil(Math.sqrt(count)));
  // One or two nodes are centred beside the control plane.
  const row = (index % rows) + Math.max(0, COLUMN_NODES_MAX - count) / 2;
  const column = Math.floor(index / rows);
  const box = { x: FIRST_NODE.x + column * PITCH.x, y: FIRST_NODE.y + row * PITCH.y, ...NODE };
  const y = partsYOf(box);
  const portY = HUB.y + (y < 250 ? -44 : y < 400 ? -18 : 26);
  const trunkX = y >= 250 && y < 400 ? TRUNK_X + 34 : TRUNK_X;
  const gutterY = bottomOf(box) + (PITCH.y - NODE.height) / 2;
  const approach =
    column === 0
      ? [point(trunkX, y)]
      : [point(trunkX, gutterY), point(box.x - 20, gutterY), point(box.x - 20, y)];
  return {
    box,
    wire: [point(rightOf(PLACES.apiserver), portY), point(trunkX, portY), ...approach, point(box.x + 20, y)],
  };
}

export const nodePlacesOf = (count: number): readonly NodePlace[] =>
  Array.from({ length: count }, (_, index) => nodePlace(index, count));

/** Inside kube-apiserver, from the hub to a node's port. */
export const fanTo = (port: Point): readonly Point[] => [HUB, point(664, HUB.y), point(696, port.y), port];

const ETCD_PORT = point(HUB.x, bottomOf(PLACES.etcd) + 2);
const SCHEDULER_PORT = point(HUB.x, PLACES.scheduler.y - 2);

export const ROUTES = {
  store: routeThrough([HUB, ETCD_PORT]),
  enqueue: routeThrough([ETCD_PORT, HUB, SCHEDULER_PORT]),
  bind: routeThrough([SCHEDULER_PORT, HUB, ETCD_PORT]),
} as const satisfies Readonly<Record<string, Route>>;

/** From etcd through the hub to a node's kubelet. */
export const pointsToNode = ({ wire }: NodePlace): readonly Point[] => [
  ETCD_PORT,
  ...fanTo(wire[0] as Point),
  ...wire.slice(1),
];

/** The control plane, the client and the first column of nodes. */
export const OVERVIEW = rect(0, 44, 1280, 546);

/** The scheduler's view of the nodes covers the first column and the space to its right. */
export const SCHEDULER_VIEW = rect(790, 46, 1038, 546);

/** On a canvas narrower than this, the overview and the scheduler's view would be too small to read. */
export const NARROW_BELOW_IN_PX = 920;

/** The narrow form has its title above the nodes, and the legend or the funnel's ranking below them. */
export const narrowViewOf = (count: number): Rect => rect(808, 8, 492, count > COLUMN_NODES_MAX ? 1110 : 700);

/** What if adds a row of controls above it. */
export const WHAT_IF_ROW_HEIGHT = 76;
export const VERDICT_X = 1296;

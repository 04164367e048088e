/** Fixed places for some topics. They depend only on the number of nodes. */
import { bottomOf, point, type Point, type Rect, rect, rightOf } from '../diagram/geometry.ts';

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

export const NODE = { width: 440, height: 162 } as const;
const FIRST_NODE = point(820, 60);
const PITCH = { x: 480, y: 178 } as const;
const TRUNK_X = 768;
/** Up to this many nodes are one column. */
export const COLUMN_NODES_MAX = 3;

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

/** Where the parts inside a card are, and the paths that messages take between parts. */
import type { PartId } from '../../../../protocol/ids.ts';
import {
  bottomOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { textWidth } from '../../../diagram/text-width.ts';
import { type ClusterLayout, isNodeCard, kubeletPortOf, networkPortOf } from '../layout.ts';
import { type Detail, isFar, isNear } from './detail.ts';
import { mapElementOf } from './map-element.ts';
import { APISERVER, CONTROLLERS, ETCD, SCHEDULER, type Topology, USERS } from './topology.ts';

/** A card of the stacked arrangement has no room for inner parts. */
export const isLow = (card: Rect): boolean => card.height < 110;

export const showsParts = (card: Rect, detail: Detail): boolean =>
  detail.isOpen && isNear(detail) && !isLow(card);

export type NodePart = 'kubelet' | 'runtime' | 'proxy';
const NODE_PART_COLUMNS = { kubelet: [20, 100], runtime: [166, 126], proxy: [302, 124] } as const;

export function nodePartBoxOf(node: Rect, part: NodePart): Rect {
  const [x, width] = NODE_PART_COLUMNS[part];
  return rect(node.x + x, kubeletPortOf(node).y - 12, width, 30);
}

/** Chips in the node's header, from its right edge. */
export function hiddenPartBoxesOf(
  node: Rect,
  parts: readonly PartId[],
): readonly (readonly [PartId, Rect])[] {
  let right = rightOf(node) - 14;
  return parts
    .toSorted((a, b) => Number(b.startsWith('kernel/')) - Number(a.startsWith('kernel/')))
    .map((part) => {
      const width = textWidth(part.split('/')[0] ?? part, 15) + 40;
      const box = rect(right - width, node.y + 8, width, 30);
      right = box.x - 34;
      return [part, box];
    });
}

export function podAreaOf(node: Rect, detail: Detail): Rect {
  const top = isFar(detail) ? Math.min(detail.textSize + 14, node.height / 2) : 45;
  return rect(
    node.x + 20,
    node.y + top,
    node.width - 34,
    node.height - top - (showsParts(node, detail) ? 46 : 9),
  );
}

/** Equal boxes side by side, for replicas and members. */
export function rowOf(area: Rect, count: number, gap: number): readonly Rect[] {
  const width = (area.width + gap) / count - gap;
  return Array.from({ length: count }, (_, i) => ({ ...area, x: area.x + i * (width + gap), width }));
}

export const memberBoxesOf = (etcd: Rect, count: number): readonly Rect[] =>
  rowOf(rect(etcd.x + 14, etcd.y + 46, etcd.width - 28, 62), count, count > 3 ? 6 : 14);

/** A Raft link runs below the members. */
export function raftWireOf(boxes: readonly Rect[], from: number, to: number): readonly Point[] {
  const [a, b] = [boxes[from], boxes[to]] as [Rect, Rect];
  const span = Math.abs(to - from);
  const y = bottomOf(a) + (span === 1 ? 8 : 16);
  const xOf = (box: Rect, towards: number) => centreOf(box).x + (span === 1 ? towards * box.width * 0.25 : 0);
  const [start, end] = [xOf(a, Math.sign(to - from)), xOf(b, Math.sign(from - to))];
  return [point(start, bottomOf(a)), point(start, y), point(end, y), point(end, bottomOf(b))];
}

export interface Places {
  readonly layout: ClusterLayout;
  readonly topology: Topology;
  readonly detail: Detail;
  /** The users' requests pass through a cloud load balancer. */
  readonly hasBalancer: boolean;
  /** Undefined for a Pod without a tile. */
  readonly tileOf: (node: string, pod: string) => Rect | undefined;
}

/** In the compact arrangement, the users are at the right end of a row of this many further cards. */
export const ROW_SLOTS = 3;
const ROW = { usersWidth: 178, gap: 12 } as const;

export function usersBoxOf({ traffic, arrangement }: ClusterLayout): Rect {
  if (arrangement === 'compact')
    return { ...traffic, x: rightOf(traffic) - ROW.usersWidth, width: ROW.usersWidth };
  return { ...traffic, height: arrangement === 'wide' ? 104 : 58 };
}

/** Slots are counted from the users. */
export function rowSlotOf({ traffic }: ClusterLayout, slot: number): Rect {
  const pitch = Math.min(240, (traffic.width - ROW.usersWidth) / ROW_SLOTS);
  return { ...traffic, x: rightOf(traffic) - ROW.usersWidth - (slot + 1) * pitch, width: pitch - ROW.gap };
}

/** Next to the users. */
export function balancerBoxOf(layout: ClusterLayout): Rect {
  if (layout.arrangement === 'compact') return rowSlotOf(layout, 0);
  const { x, width } = layout.traffic;
  const top = bottomOf(usersBoxOf(layout));
  const half = (width - 8) / 2;
  return layout.arrangement === 'wide' ? rect(x, top + 18, width, 148) : rect(x, top + 10, half, 60);
}

/** The point on a traffic card that faces the packets' lane. */
export const trafficPortOf = ({ laneX }: ClusterLayout, card: Rect): Point =>
  point(card.x > laneX ? card.x : card.x + card.width, centreOf(card).y);

/** From a card to kube-apiserver's hub. */
function toHub({ links, hub }: ClusterLayout, card: string): readonly Point[] {
  const link = links.get(card);
  return link === undefined ? [hub] : [...link.wire, ...link.rail];
}

/** Watch events and responses do not pass the gates, so they reach the controllers around them. */
function fromHub(layout: ClusterLayout, card: string): readonly Point[] {
  const { hub, cards, controlPlane } = layout;
  const [box, scheduler = box] = [cards.get(card), cards.get(SCHEDULER)];
  if (card !== CONTROLLERS || controlPlane === null || box === undefined || scheduler === undefined)
    return toHub(layout, card).toReversed();
  const x = Math.min(rightOf(box) - 56, scheduler.x - 24);
  const y = (bottomOf(cards.get(APISERVER) as Rect) + scheduler.y) / 2;
  return [hub, point(hub.x, y), point(x, y), point(x, box.y)];
}

/** The control plane's cards talk only through kube-apiserver. */
export const pathViaHub = (layout: ClusterLayout, from: string, to: string): readonly Point[] => [
  ...toHub(layout, from),
  ...fromHub(layout, to),
];

function anchorOnNode({ detail, tileOf }: Places, card: string, node: Rect, part: PartId): Point {
  if (part.startsWith('kernel/')) return networkPortOf(node);
  if (part.startsWith('process/')) {
    const tile = tileOf(card, mapElementOf(part));
    // At the tile's edge, a message leaves its name legible.
    return tile === undefined
      ? centreOf(podAreaOf(node, detail))
      : point(tile.x + tile.width - 14, bottomOf(tile) - 4);
  }
  const kind = part.startsWith('kubelet/') ? 'kubelet' : part.startsWith('kube-proxy/') ? 'proxy' : 'runtime';
  if (kind === 'kubelet' && !showsParts(node, detail)) return kubeletPortOf(node);
  const box = nodePartBoxOf(node, kind);
  // A call waits in the gap in front of the runtime, where it covers no name.
  return kind === 'runtime' ? point(box.x - 22, centreOf(box).y) : centreOf(box);
}

/** From the users to where their packets enter the lane. */
function pathFromUsers({ layout, hasBalancer }: Places): readonly Point[] {
  const users = usersBoxOf(layout);
  const balancer = balancerBoxOf(layout);
  if (layout.arrangement === 'compact') {
    if (!hasBalancer) return [point(layout.laneX, bottomOf(users))];
    const { x, y } = centreOf(balancer);
    return [point(users.x, y), point(x, y), point(x, bottomOf(balancer) + 8)];
  }
  if (!hasBalancer) return [trafficPortOf(layout, users)];
  const port = trafficPortOf(layout, { ...balancer, height: 50 });
  const x = balancer.x + 16;
  return [point(x, bottomOf(users)), point(x, port.y), port];
}

function packetPath(
  places: Places,
  ends: readonly (readonly [card: string, part: PartId])[],
): readonly Point[] {
  const { layout } = places;
  const [start = [], end = []] = ends.map(([card, part]) => {
    const node = layout.cards.get(card);
    return node === undefined ? pathFromUsers(places) : [anchorOnNode(places, card, node, part)];
  });
  const lane = [start, end].map((path) => point(layout.laneX, path.at(-1)?.y ?? 0));
  return [...start, ...(ends[0]?.[0] === ends[1]?.[0] ? [] : lane), ...end.toReversed()];
}

/** Empty if the message stays inside something that is not drawn open. */
export function pathBetween(places: Places, from: PartId, to: PartId): readonly Point[] {
  const { layout, topology, detail } = places;
  const [a, b] = [topology.cardOf(from), topology.cardOf(to)];
  if (a === undefined || b === undefined) return [];
  if (a === APISERVER || b === APISERVER) return a === b ? [] : pathViaHub(layout, a, b);
  const etcd = layout.cards.get(ETCD);
  if (a === ETCD && b === ETCD && etcd !== undefined && showsParts(etcd, detail)) {
    const members = topology.components.find(({ id }) => id === ETCD)?.parts ?? [];
    return raftWireOf(memberBoxesOf(etcd, members.length), members.indexOf(from), members.indexOf(to));
  }
  const isOnNetwork = (card: string) => card === USERS || isNodeCard(card);
  return isOnNetwork(a) && isOnNetwork(b)
    ? packetPath(places, [
        [a, from],
        [b, to],
      ])
    : [];
}

/** Routes need distinct neighbours. */
export const withoutRepeats = (points: readonly Point[]): readonly Point[] =>
  points.filter(({ x, y }, i) => x !== points[i - 1]?.x || y !== points[i - 1]?.y);

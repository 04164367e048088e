/** The paths between the cards of the whole cluster, which wires and messages follow. */

import type { PartId } from '../../../../protocol/ids.ts';
import type { CardOffsets } from '../../../diagram/card-offsets.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import type { Item } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  overlaps,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { type Path, simplified } from '../../../diagram/wiring.ts';
import { mapElementOf } from '../../../cluster-model/components/map-element.ts';
import {
  APISERVER,
  CONTROLLERS,
  ETCD,
  isNodeCard,
  SCHEDULER,
  type Topology,
  USERS,
} from '../../../cluster-model/components/topology.ts';
import { partId } from '../../../shapes/card.ts';
import { RAIL_INSET } from '../../../shapes/control-plane/control-plane-cards.ts';
import { RAFT_LANE_HEIGHT } from '../../../shapes/control-plane/etcd-card.ts';
import { NODE_CARD_MIN } from '../../../shapes/nodes/node-card.ts';
import { PACKET_ROOM, type Placed } from './cluster-places.ts';

/** A card's connection to kube-apiserver. */
export interface Link {
  /** From the card to kube-apiserver's edge. */
  readonly wire: Path;
  /** From there to the hub. */
  readonly rail: Path;
}

const NOWHERE = rect(0, 0, 0, 0);
/** In a wide lane, packets between nodes keep clear of the nodes, and those of users keep clear of both. */
const WIDE_LANE = { nodes: 35, users: 66, port: 22 } as const;
/** While the Evidence panel is open, the scheduler's wire is not in line with etcd's. */
const SCHEDULER_SHIFT = 56;

const portYOf = (node: Rect): number => bottomOf(node) - Math.min(20, node.height / 2);

/** The cards that the user can move and that wires lead to, by their ids in links. */
export const cardRectsOf = (items: readonly Item[]): ReadonlyMap<string, Rect> =>
  new Map(items.flatMap(({ target, rect: at }) => (target?.card === undefined ? [] : [[target.card, at]])));

export class Routes {
  readonly topology: Topology;
  readonly cards: ReadonlyMap<string, Rect>;
  /** Inside kube-apiserver, past its gates. */
  readonly hub: Point;
  /** Packets between nodes travel along this line. */
  readonly laneX: number;
  readonly hasWideLane: boolean;
  readonly #isPanelOpen: boolean;
  readonly #rects: ReadonlyMap<string, Rect>;
  readonly #subjects = new Map<string, Rect>();
  readonly #isStacked: boolean;
  readonly #offsets: CardOffsets;

  constructor({ items, arrangement, panel }: Placed, topology: Topology, offsets: CardOffsets) {
    this.topology = topology;
    this.cards = cardRectsOf(items);
    this.#rects = new Map(items.map(({ id, rect: at }) => [id, at]));
    this.#isStacked = arrangement === 'stacked';
    this.#offsets = offsets;
    // A Pod on its node comes after its record, and so takes precedence.
    for (const { target, rect: at } of items)
      for (const key of target ? (target.keys ?? [target.id]) : []) this.#subjects.set(key, at);
    this.hub = point(rightOf(this.rectOf('apiserver')) - RAIL_INSET.right, centreOf(this.rectOf('gates')).y);
    this.#isPanelOpen = panel !== undefined;
    this.hasWideLane = panel?.isOfPacket === true;
    this.laneX = rightOf(this.rectOf('nodes')) + (this.hasWideLane ? WIDE_LANE.nodes : 8);
  }

  rectOf(id: string): Rect {
    return this.#rects.get(id) ?? NOWHERE;
  }

  /** The box of an item, a part or an object, if it is drawn. */
  find(key: string): Rect | undefined {
    return this.#subjects.get(key) ?? this.#rects.get(key);
  }

  kubeletPortOf(node: Rect): Point {
    return point(node.x, portYOf(node));
  }

  /** Nodes in further columns reach the trunk through a gutter. */
  #nodeWire(node: Rect): Path {
    const [port, nodes, plane] = [
      this.kubeletPortOf(node),
      this.rectOf('nodes'),
      this.rectOf('control-plane'),
    ];
    const trunkX = nodes.x - (this.#isStacked ? 22 : 26);
    const [x, y] =
      node.height < NODE_CARD_MIN.height
        ? [node.x - 1.5, bottomOf(node) + 1.5]
        : [node.x - 17, bottomOf(node) + 4];
    const approach =
      node.x - nodes.x < 1
        ? [port, point(trunkX, port.y)]
        : [port, point(x, port.y), point(x, y), point(trunkX, y)];
    const [aroundX, aroundY] = [rightOf(plane) + 8, bottomOf(plane) + 7];
    const trunk = this.#isStacked
      ? [point(trunkX, aroundY), point(aroundX, aroundY), point(aroundX, this.hub.y)]
      : [point(trunkX, this.hub.y)];
    return [...approach, ...trunk, point(rightOf(this.rectOf('apiserver')), this.hub.y)];
  }

  /** From a card above or below kube-apiserver to its edge at `x`. */
  #vertical(box: Rect, x: number): Path {
    const apiserver = this.rectOf('apiserver');
    const [from, to] = box.y < apiserver.y ? [bottomOf(box), apiserver.y] : [box.y, bottomOf(apiserver)];
    const [own, y] = [clamp(x, box.x + 12, rightOf(box) - 12), from + clamp((to - from) / 2, -14, 14)];
    return [point(own, from), point(own, y), point(x, y), point(x, to)];
  }

  #wireOf(card: string, box: Rect): Path {
    const apiserver = this.rectOf('apiserver');
    if (this.#offsets.has(card) || this.#offsets.has(APISERVER)) {
      const port = this.kubeletPortOf(box);
      return isNodeCard(card)
        ? [port, ...elbowBetween(rect(port.x - 24, port.y, 0, 0), apiserver)]
        : elbowBetween(box, apiserver);
    }
    if (isNodeCard(card)) return this.#nodeWire(box);
    if (card === SCHEDULER && this.#isPanelOpen) return this.#vertical(box, this.hub.x - SCHEDULER_SHIFT);
    if (card === ETCD || card === SCHEDULER) return this.#vertical(box, this.hub.x);
    if (card === CONTROLLERS) return this.#vertical(box, apiserver.x + RAIL_INSET.left);
    const [x, y] = [
      (rightOf(box) + apiserver.x) / 2,
      Math.abs(centreOf(box).y - this.hub.y) < box.height / 2 - 6 ? this.hub.y : centreOf(box).y,
    ];
    return [point(rightOf(box), y), point(x, y), point(x, this.hub.y), point(apiserver.x, this.hub.y)];
  }

  linkOf(card: string): Link | undefined {
    const box = this.cards.get(card);
    if (box === undefined || card === APISERVER) return undefined;
    const wire = this.#wireOf(card, box);
    const edge = wire.at(-1) as Point;
    return { wire, rail: [edge, point(edge.x, this.hub.y), this.hub] };
  }

  #toHub(card: string): Path {
    const link = this.linkOf(card);
    return link ? [...link.wire, ...link.rail] : [this.hub];
  }

  /** The control plane's cards talk only through kube-apiserver. */
  viaHub(from: string, to: string): Path {
    // Watch events and responses do not pass the gates.
    const isAround = to === CONTROLLERS && this.#offsets.size === 0;
    const back = isAround
      ? [...this.#vertical(this.rectOf('controllers'), this.hub.x), this.hub]
      : this.#toHub(to);
    return simplified([...this.#toHub(from), ...back.toReversed()]);
  }

  /** A Raft link runs below the members. */
  raftWireOf(from: PartId, to: PartId): Path {
    const [a, b] = [this.#rects.get(partId(from)), this.#rects.get(partId(to))];
    if (a === undefined || b === undefined) return [];
    const isNext = overlaps(inflate(a, 8), b);
    const [y, lean] = [
      bottomOf(a) + RAFT_LANE_HEIGHT * (isNext ? 0.45 : 0.9),
      isNext ? Math.sign(b.x - a.x) / 4 : 0,
    ];
    const [start, end] = [centreOf(a).x + lean * a.width, centreOf(b).x - lean * b.width];
    return [point(start, bottomOf(a)), point(start, y), point(end, y), point(end, bottomOf(b))];
  }

  /** At the edge of a Pod or a program, a message leaves its name legible. */
  #anchorOf(node: Rect, part: PartId): Point {
    const [pod, program] = [
      part.startsWith('process/') ? this.find(mapElementOf(part)) : undefined,
      this.#rects.get(partId(part)),
    ];
    if (pod && overlaps(pod, node)) return point(centreOf(pod).x, bottomOf(pod) + 3);
    if (program) return point(centreOf(program).x, program.y - 12);
    if (part.startsWith('kubelet/')) return this.kubeletPortOf(node);
    return point(part.startsWith('kernel/') ? rightOf(node) : centreOf(node).x, portYOf(node));
  }

  /** From a card of the traffic to a lane that is `shift` beside the packets' own. */
  toLane(box: Rect, shift = 0): Path {
    const [{ x, y }, laneX] = [centreOf(box), this.laneX + shift];
    const above = this.rectOf('traffic').y - 14 + shift;
    return box.x > this.laneX
      ? [point(box.x, y), point(laneX, y)]
      : [point(x, box.y), point(x, above), point(laneX, above)];
  }

  #onNetwork(card: string, part: PartId): Path {
    const node = this.cards.get(card);
    if (node) return [this.#anchorOf(node, part), point(this.laneX, this.#anchorOf(node, part).y)];
    const entry = this.#rects.get('balancer') ?? this.#rects.get('users');
    return entry ? this.toLane(entry) : [point(this.laneX, this.rectOf('nodes').y)];
  }

  /** From the users to a node, beside the lane between the nodes. */
  #fromUsers(card: string, part: PartId): Path {
    const entry = this.#rects.get('balancer') ?? this.rectOf('users');
    const [anchor = this.hub] = this.#onNetwork(card, part);
    const laneX = this.laneX + WIDE_LANE.users;
    const x = clamp(laneX, entry.x + 14, rightOf(entry) - 14);
    const above = entry.y - PACKET_ROOM.gap / 2;
    const y = anchor.y - (part.startsWith('kernel/') ? WIDE_LANE.port : 0);
    return [point(x, entry.y), point(x, above), point(laneX, above), point(laneX, y), point(anchor.x, y)];
  }

  /** Empty if the message stays inside something that is not drawn open. */
  between(from: PartId, to: PartId): Path {
    const [a, b] = [this.topology.cardOf(from), this.topology.cardOf(to)];
    if (a === undefined || b === undefined) return [];
    if (a === APISERVER || b === APISERVER) return a === b ? [] : this.viaHub(a, b);
    if (a === ETCD && b === ETCD) return this.raftWireOf(from, to);
    if (![a, b].every((card) => card === USERS || isNodeCard(card))) return [];
    if (this.hasWideLane && this.#rects.has('users') && (a === USERS) !== (b === USERS))
      return a === USERS ? this.#fromUsers(b, to) : this.#fromUsers(a, from).toReversed();
    const [start, end] = [this.#onNetwork(a, from), this.#onNetwork(b, to)];
    return a === b ? [...start.slice(0, 1), ...end.slice(0, 1)] : [...start, ...end.toReversed()];
  }
}

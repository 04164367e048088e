/** The places of the control plane and the nodes, and their wires to kube-apiserver. */

import { bottomOf, type Point, point, type Rect, rightOf } from '../diagram/geometry.ts';
import {
  cardOfNode,
  CONTROLLERS,
  ETCD,
  KUBECTL,
  SCHEDULER,
  type Topology,
} from '../scene/cluster/model/topology.ts';
import { ENTRANCE, fanTo, HUB, nodePlacesOf, PLACES } from '../scene/layout.ts';

/** A card's connection to kube-apiserver. */
interface Link {
  /** From the card to kube-apiserver's edge. */
  readonly wire: readonly Point[];
  /** From there to the hub. */
  readonly rail: readonly Point[];
}

type Place = readonly [id: string, box: Rect, link: Link];

const link = (wire: readonly Point[], rail: readonly Point[]): Link => ({ wire, rail });

/** The kubelet is a port on the node's left edge. */
export const kubeletPortOf = (node: Rect): Point => point(node.x, bottomOf(node) - 28);

/** A straight wire from a card above or below kube-apiserver. */
function vertical(card: Rect, apiserver: Rect, x: number, hub: Point): Link {
  const isAbove = card.y < apiserver.y;
  const edge = point(x, isAbove ? apiserver.y : bottomOf(apiserver));
  const rail = x === hub.x ? [edge, hub] : [edge, point(x, hub.y), hub];
  return link([point(x, isAbove ? bottomOf(card) : card.y), edge], rail);
}

export interface ClusterLayout {
  readonly cards: ReadonlyMap<string, Rect>;
  readonly links: ReadonlyMap<string, Link>;
}

export function clusterLayoutOf({ machines }: Topology): ClusterLayout {
  const { client, etcd, apiserver, controllers, scheduler } = PLACES;
  const entry = point(apiserver.x, HUB.y);
  const places: readonly Place[] = [
    [KUBECTL, client, link([point(rightOf(client), HUB.y), entry], [entry, HUB])],
    [ETCD, etcd, vertical(etcd, apiserver, HUB.x, HUB)],
    [CONTROLLERS, controllers, vertical(controllers, apiserver, ENTRANCE.x, HUB)],
    [SCHEDULER, scheduler, vertical(scheduler, apiserver, HUB.x, HUB)],
    ...nodePlacesOf(machines.length).map(({ box, wire }, i): Place => {
      const toNode = [...wire.slice(0, -1), kubeletPortOf(box)];
      const rail = fanTo(wire[0] as Point).toReversed();
      return [cardOfNode(machines[i]?.name ?? ''), box, link(toNode.toReversed(), rail)];
    }),
  ];
  return {
    cards: new Map(places.map(([id, box]) => [id, box])),
    links: new Map(places.map(([id, , one]) => [id, one])),
  };
}

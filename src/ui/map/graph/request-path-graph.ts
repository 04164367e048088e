/** Cards and edges of the map that shows the path of external requests through a Service. */
import type { PartId } from '../../../protocol/ids.ts';
import type { GraphEdge } from './graph-edge.ts';
import type { GraphNode } from './graph-node.ts';

/** Forms of the picture while people outside send requests: the control plane is folded, and one straight road goes from them to the containers. */
export type RequestPathForm = 'road' | 'story-road' | 'small-road';
export const isRequestPathForm = (form: string): form is RequestPathForm => form.endsWith('road');

/** Ids of the two cards that only a road has. */
export const CLIENTS_CARD_ID = 'clients';
export const SERVICE_CARD_ID = 'service';
/** The cards of a road: the Service that is asked stands among them, and a Story shows the control plane as one. */
export function requestPathNodes(nodes: readonly GraphNode[], form: RequestPathForm): readonly GraphNode[] {
  const service: GraphNode = {
    id: SERVICE_CARD_ID,
    kind: 'service',
    title: 'Service',
    parts: [],
    machines: [],
    rest: false,
  };
  const folded = ['etcd', 'kube-scheduler', 'kube-controller-manager'];
  const shown = form === 'story-road' ? nodes.filter(({ kind }) => !folded.includes(kind)) : nodes;
  return [...shown, service];
}

/** The roads' own edges, and of all others kubectl's: what the control plane says to itself is folded away. */
export function requestPathEdges(
  nodes: readonly GraphNode[],
  entry: PartId,
  others: readonly GraphEdge[],
): GraphEdge[] {
  const edge = (a: string, b: string, pair: readonly [PartId, PartId]): GraphEdge => ({
    id: requestPathEdgeId(a, b),
    a,
    b,
    wire: 'packet',
    pattern: 'packet',
    pairs: [pair],
  });
  const kernelOf = (node: GraphNode): PartId => node.parts.find((part) => part.startsWith('kernel/')) ?? '';
  const machines = nodes.filter(({ kind }) => kind === 'machine');
  const kubectl = nodes.find(({ kind }) => kind === 'kubectl')?.id;
  return [
    ...others.filter(({ a, b }) => a === kubectl || b === kubectl),
    edge(CLIENTS_CARD_ID, SERVICE_CARD_ID, [CLIENTS_CARD_ID, entry]),
    // What stays on the node that it came to takes no wire of its own.
    ...machines.map((node) =>
      edge(
        SERVICE_CARD_ID,
        node.id,
        node.parts.includes(entry) ? [CLIENTS_CARD_ID, entry] : [entry, kernelOf(node)],
      ),
    ),
  ];
}

/** Id of the edge between two cards of the road. */
export const requestPathEdgeId = (a: string, b: string): string => `packet:${a}~${b}`;

/** Stops of a request where an edge meets a card: people, Service, node. Where the road leaves the Service is no stop of its own. */
export function stopAt({ wire, a, b }: GraphEdge, card: string): number {
  if (wire !== 'packet') return 0;
  if (card === CLIENTS_CARD_ID) return 1;
  if (card === SERVICE_CARD_ID) return b === SERVICE_CARD_ID ? 2 : 0;
  return a === SERVICE_CARD_ID ? 3 : 0;
}

/**
 * Sums up the nodes and Pods of a member cluster. Models getNodeSummary and getResourceSummary of
 * pkg/controllers/status/cluster_status_controller.go.
 */
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { podRequests, resourceListOf } from '../../../../../kube/pods/pod-requests.ts';
import { isPodTerminal } from '../../../../../kube/pods/pod-status.ts';
import { addQuantities, parseQuantity, type Quantity } from '../../../../../kube/notation/quantity.ts';
import { isReady } from '../../../../../kube/api/ready-condition.ts';
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { ResourceList } from '../../../../../kube/json/value.ts';
import type { ClusterStatus } from '../types.ts';

type Sums = Map<string, Quantity>;

function add(sums: Sums, amounts: Iterable<readonly [string, Quantity]>): void {
  for (const [name, amount] of amounts) {
    const known = sums.get(name);
    sums.set(name, known === undefined ? amount : addQuantities(known, amount));
  }
}

const ONE_POD: readonly (readonly [string, Quantity])[] = [['pods', parseQuantity('1')]];

function requested(pods: readonly Pod[]): ResourceList {
  const sums: Sums = new Map();
  for (const pod of pods) {
    add(sums, podRequests(pod));
    add(sums, ONE_POD);
  }
  return resourceListOf(sums);
}

type Summary = Pick<ClusterStatus, 'nodeSummary' | 'resourceSummary'>;

function summarize(nodes: SortedMap<Node>, pods: SortedMap<Pod>): Summary {
  const allocatable: Sums = new Map();
  let readyNum = 0;
  for (const node of nodes.values()) {
    const amounts = Object.entries(node.status?.allocatable ?? {});
    add(
      allocatable,
      amounts.map(([name, text]) => [name, parseQuantity(text)] as const),
    );
    if (isReady(node)) readyNum += 1;
  }
  const all = [...pods.values()];
  return {
    nodeSummary: { totalNum: nodes.size, readyNum },
    resourceSummary: {
      allocatable: resourceListOf(allocatable),
      allocating: requested(all.filter(({ spec }) => !spec.nodeName)),
      allocated: requested(all.filter((pod) => pod.spec.nodeName && !isPodTerminal(pod))),
    },
  };
}

/** By cache: a cluster is asked every ten seconds, and mostly nothing has changed. */
const known = new WeakMap<SortedMap<Pod>, { readonly nodes: SortedMap<Node>; readonly summary: Summary }>();

export function clusterSummaryOf(nodes: SortedMap<Node>, pods: SortedMap<Pod>): Summary {
  const before = known.get(pods);
  if (before?.nodes === nodes) return before.summary;
  const summary = summarize(nodes, pods);
  known.set(pods, { nodes, summary });
  return summary;
}

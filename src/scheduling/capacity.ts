/** How many copies of a Pod fit. Nodes take turns and are not scored, so thousands of copies are cheap. */
import type { Pod } from '../kube/types/pod.ts';
import { infoOf, profileFor, type SchedulingCluster, withNodes } from './cluster.ts';
import { changedFilters, filterNode, preFilter } from './framework/filtering.ts';
import { type NodeInfo, withoutPod, withPod } from './framework/node-info.ts';
import type { PodInfo } from './framework/pod-info.ts';
import { preempt } from './framework/preemption.ts';

export interface Filled {
  readonly cluster: SchedulingCluster;
  readonly placed: number;
  readonly hasPreempted: boolean;
}

/** A copy needs a key of its own on its node. */
export const copyOn = (node: NodeInfo, pod: PodInfo): PodInfo => ({
  ...pod,
  key: `${pod.key}#${node.name}-${node.pods.length}`,
});

/** Places up to `count` copies, with preemption if the Pod may preempt. `alike` are real Pods that take their places. */
export function fill(
  cluster: SchedulingCluster,
  pod: Pod,
  count: number,
  alike: readonly Pod[] = [],
): Filled {
  const nothing = { cluster, placed: 0, hasPreempted: false };
  if (count <= 0) return nothing;
  const info = infoOf(pod);
  const nodes = [...cluster.snapshot.nodes];
  const snapshot = { ...cluster.snapshot, nodes };
  const { filters, postFilters } = profileFor(cluster, pod);
  const prepared = preFilter(filters, info, snapshot);
  if (prepared.refusal !== null) return nothing;
  let { active } = prepared;
  let turn = -1;

  /** Advances `turn` to a node that takes the Pod, and returns the Pods that must leave it. */
  function nextNode(mayPreempt: boolean): readonly PodInfo[] | undefined {
    for (let tried = 0; tried < nodes.length; tried += 1) {
      turn = (turn + 1) % nodes.length;
      const node = nodes[turn] as NodeInfo;
      const refusal = filterNode(active, info, node, snapshot.nominated.get(node.name));
      if (refusal === null) return [];
      if (!mayPreempt || !refusal.resolvable) continue;
      const { chosen } = preempt(
        info,
        { ...snapshot, nodes: [node] },
        active,
        new Map([[node.name, refusal]]),
        () => 0,
      );
      if (chosen !== null) return chosen.pods;
    }
    return undefined;
  }

  function change(other: PodInfo, by: 1 | -1): void {
    const node = nodes[turn] as NodeInfo;
    nodes[turn] = (by === 1 ? withPod : withoutPod)(node, other);
    active = changedFilters(active, other, node, by, true);
  }

  let placed = 0;
  let hasPreempted = false;
  for (; placed < count; placed += 1) {
    // A plugin that had nothing to check may object to the first copy, as with a ReadWriteOncePod claim.
    if (placed === 1) active = preFilter(filters, info, snapshot).active;
    const victims =
      nextNode(false) ?? (postFilters.includes('DefaultPreemption') ? nextNode(true) : undefined);
    if (victims === undefined) break;
    hasPreempted ||= victims.length > 0;
    for (const victim of victims) change(victim, -1);
    const real = alike[placed];
    change(copyOn(nodes[turn] as NodeInfo, real ? infoOf(real) : info), 1);
  }
  return placed === 0 ? nothing : { cluster: withNodes(cluster, nodes), placed, hasPreempted };
}

export const canBePlaced = (cluster: SchedulingCluster, pod: Pod): boolean =>
  fill(cluster, pod, 1).placed === 1;

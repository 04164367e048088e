import { memoizeByIdentity } from '../base/collections/memo.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { ResourceAmounts } from '../protocol/view-state.ts';
import { holdOf, infoOf, podKeyOf, profileFor, type SchedulingCluster, withoutPods } from './cluster.ts';
import { admitted } from './draft.ts';
import type { Explanation } from './explanation.ts';
import { notesOn } from './facts.ts';
import type { NodeInfo } from './framework/node-info.ts';
import { priorityOf, type Resource, subtractResource } from './framework/pod-info.ts';
import { scoreNodes } from './framework/scoring.ts';
import { obstaclesOf, spreadOf } from './obstacles.ts';
import { decide, unbound } from './place.ts';

const amountsOf = ({ milliCpu, memory }: Resource): ResourceAmounts => ({
  milliCpu: Math.max(0, milliCpu),
  memoryInBytes: Math.max(0, memory),
});

const loadOf = memoizeByIdentity(({ allocatable, requested, pods }: NodeInfo) => ({
  allocatable: amountsOf(allocatable),
  free: amountsOf(subtractResource(allocatable, requested)),
  pods: pods.map((one) => ({
    key: podKeyOf(one),
    pod: one.pod,
    requests: amountsOf(one.requests),
    priority: priorityOf(one.pod),
  })),
}));

/** Judges every node for a Pod. It may be a draft, or a bound Pod, which is judged as if it had no node yet. */
export function explainPod(stored: SchedulingCluster, given: Pod): Explanation {
  const cluster = withoutPods(stored, [given]);
  const pod = admitted(cluster, unbound(given));
  const { snapshot } = cluster;
  const judged = obstaclesOf(cluster, pod);
  const feasible = judged.flatMap(({ obstacles }, i) => (obstacles.length === 0 ? [i] : []));
  const failure = feasible.length === 0 ? decide(cluster, pod) : undefined;
  const totals = failure
    ? []
    : scoreNodes(profileFor(cluster, pod).scorers, infoOf(pod), snapshot, feasible).totals;
  const scores = new Map(feasible.map((index, i) => [index, totals[i]]));
  const nodes = judged.map((node, i) => ({
    ...node,
    ...loadOf(snapshot.nodes[i] as NodeInfo),
    score: scores.get(i) ?? null,
  }));
  const highest = Math.max(...totals);
  const victims = failure?.preemption?.chosen;
  return {
    pod: given,
    requests: amountsOf(infoOf(pod).requests),
    priority: priorityOf(pod),
    nodes,
    best: nodes.filter(({ score }) => score === highest).map(({ name }) => name),
    spread: spreadOf(cluster, pod),
    preemption: victims ? { node: victims.node, victims: victims.pods.map(podKeyOf) } : null,
    message: failure?.message ?? '',
    held: holdOf(cluster, pod),
    notes: notesOn(cluster, pod, judged),
  };
}

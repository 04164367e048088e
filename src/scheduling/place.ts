/** Where the scheduler would put Pods. */
import { keyOf } from '../kube/json/value.ts';
import type { Pod } from '../kube/types/pod.ts';
import { copyOn } from './capacity.ts';
import { infoOf, profileFor, type SchedulingCluster, withNodes } from './cluster.ts';
import { admitted } from './draft.ts';
import { type DecisionRecord, schedulePod } from './framework/cycle.ts';
import { type NodeInfo, withoutPod, withPod } from './framework/node-info.ts';

/** One scheduling cycle, in which the first of tied nodes wins. */
export function decide(cluster: SchedulingCluster, pod: Pod, startIndex = 0): DecisionRecord {
  const { snapshot } = cluster;
  const profile = profileFor(cluster, pod);
  return schedulePod({
    pod: infoOf(pod),
    snapshot,
    profile,
    startIndex,
    attempt: 1,
    nowUs: 0,
    draw: () => 0,
  });
}

/** The Pod as it was before it got a node. */
export const unbound = (pod: Pod): Pod =>
  pod.spec.nodeName && pod.metadata.uid !== undefined
    ? { ...pod, spec: { ...pod.spec, nodeName: undefined }, status: {} }
    : pod;

/** The default spread constraints only apply to Pods that have a controller or a Service. */
export function inNewReplicaSet(cluster: SchedulingCluster, pod: Pod): readonly [SchedulingCluster, Pod] {
  const { namespace, labels } = pod.metadata;
  const type = { apiVersion: 'apps/v1', kind: 'ReplicaSet' };
  const name = '(new)';
  const set = { ...type, metadata: { name, namespace }, spec: { selector: { matchLabels: labels } } };
  const { snapshot } = cluster;
  const listers = { ...snapshot.listers, replicaSets: snapshot.listers.replicaSets.with(keyOf(set), set) };
  const ownerReferences = [{ ...type, name, uid: name, controller: true }];
  return [
    { ...cluster, snapshot: { ...snapshot, listers } },
    { ...pod, metadata: { ...pod.metadata, ownerReferences } },
  ];
}

/** The nodes of `count` more Pods like this one, placed one after another. Null means Pending. */
export function placePods(
  cluster: SchedulingCluster,
  pod: Pod,
  count: number,
  options?: { readonly isReplicaSet: boolean },
): readonly (string | null)[] {
  const model = admitted(cluster, unbound(pod));
  const [start, replica] = options?.isReplicaSet ? inNewReplicaSet(cluster, model) : [cluster, model];
  const names = new Array<string | null>(Math.max(0, count)).fill(null);
  let current = start;
  let startIndex = 0;
  for (let i = 0; i < count; i += 1) {
    const { chosen, preemption, nextStartIndex } = decide(current, replica, startIndex);
    const { node: name = chosen, pods: victims = [] } = preemption?.chosen ?? {};
    if (name === '') break;
    const occupy = (node: NodeInfo) =>
      withPod(victims.reduce(withoutPod, node), copyOn(node, infoOf(replica)));
    current = withNodes(
      current,
      current.snapshot.nodes.map((node) => (node.name === name ? occupy(node) : node)),
    );
    startIndex = nextStartIndex;
    names[i] = name;
  }
  return names;
}

/** Carries a plan out on a copy of the cluster. Where the outcome depends on timing, it assumes the worse case. */
import { groupBy } from '../../base/collections/group-by.ts';
import { controllerOf } from '../../kube/api/owner-references.ts';
import { jsonEqual, keyOf } from '../../kube/json/value.ts';
import { mergePatch } from '../../kube/patch/merge-patch.ts';
import { matchesRequiredNodeAffinity } from '../../kube/pods/node-selector.ts';
import { isPodReady } from '../../kube/pods/pod-status.ts';
import { maxSurge, minAvailable, replicasOf, TEMPLATE_HASH } from '../../kube/pods/rolling-update.ts';
import { withAffinityLabelKeys } from '../../kube/schema/strategy/pod-affinity.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod, PodSpec } from '../../kube/types/pod.ts';
import type { DaemonSet, Deployment } from '../../kube/types/workload.ts';
import { canBePlaced, fill } from '../capacity.ts';
import {
  holdOf,
  infoOf,
  nodeInfoOf,
  profileFor,
  type SchedulingCluster,
  sortedByName,
  withNodes,
  withoutPods,
} from '../cluster.ts';
import { admitted } from '../draft.ts';
import { filterNode, preFilter } from '../framework/filtering.ts';
import { type NodeInfo, withNode, withPod } from '../framework/node-info.ts';
import { priorityOf } from '../framework/pod-info.ts';
import { hasSameController, templateOf } from '../owners.ts';
import { editedSpec, editsPod, type Plan, settingOf } from './change.ts';
import { withoutLabelKeyRequirements } from './manifest.ts';
import { type Batch, type Rivals, batchesOf, type Target } from './target.ts';

/** On success, the first Pod just before it is placed. Otherwise the Pod that stays Pending. */
export interface Outcome {
  readonly isSuccess: boolean;
  readonly cluster: SchedulingCluster;
  readonly pod: Pod;
  readonly hasPreempted?: boolean;
  /** The old Pods that a stalled rollout may not delete. */
  readonly oldPods?: readonly Pod[];
}

/** A rollout that has advanced this often is assumed to go on, provided that all its Pods fit in the end. */
const MAX_ROUNDS = 12;

function joined(cluster: SchedulingCluster, node: Node): NodeInfo {
  const daemons = cluster.objects.list<DaemonSet>('daemonsets.apps').flatMap(({ object }) => {
    const { metadata, spec } = object.spec.template;
    const { name, namespace } = object.metadata;
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name, namespace }, spec };
    return matchesRequiredNodeAffinity(spec, node) ? [admitted(cluster, pod)] : [];
  });
  return nodeInfoOf(node, daemons);
}

function withNodeChanges(cluster: SchedulingCluster, plan: Plan): SchedulingCluster {
  let all = cluster.snapshot.nodes;
  for (const { nodes, newNode } of plan) {
    if (nodes)
      all = all.map((one) =>
        nodes.names.includes(one.name) ? withNode(one, nodes.edit(one.node as Node)) : one,
      );
    if (newNode) all = sortedByName([...all, joined(cluster, newNode)]);
  }
  return withNodes(cluster, all);
}

function withNewClaims(cluster: SchedulingCluster, plan: Plan): SchedulingCluster {
  const { snapshot } = cluster;
  const claims = plan.reduce(
    (all, { newClaim }) => (newClaim ? all.with(keyOf(newClaim), newClaim) : all),
    snapshot.listers.claims,
  );
  return claims === snapshot.listers.claims
    ? cluster
    : { ...cluster, snapshot: { ...snapshot, listers: { ...snapshot.listers, claims } } };
}

function changedSpec(plan: Plan, spec: PodSpec): PodSpec {
  const priorityClass = settingOf(plan, 'priorityClass');
  return {
    ...editedSpec(plan, withoutLabelKeyRequirements(spec)),
    ...(priorityClass && { priority: priorityClass.value, preemptionPolicy: priorityClass.preemptionPolicy }),
  };
}

function replacementOf({ method }: Target, plan: Plan, pod: Pod): Pod {
  if (!editsPod(plan)) return pod;
  const metadata =
    method === 'rollout' ? mergePatch(pod.metadata, { labels: { [TEMPLATE_HASH]: 'new' } }) : pod.metadata;
  return withAffinityLabelKeys({ ...pod, metadata, spec: changedSpec(plan, pod.spec), status: {} });
}

/** The copy of the cluster while Pods come and go. */
class Placement {
  cluster: SchedulingCluster;
  #rivals: readonly Rivals[];
  #first: Outcome | undefined;
  #hasPreempted = false;

  constructor(cluster: SchedulingCluster, rivals: readonly Rivals[]) {
    this.cluster = cluster;
    this.#rivals = rivals;
  }

  /** The order of the queue is unknown, so the rivals go first. */
  admitRivals(): void {
    this.#rivals = this.#rivals.flatMap((pods) => {
      const { cluster, placed } = fill(this.cluster, pods[0] as Pod, pods.length, pods);
      this.cluster = cluster;
      return placed < pods.length ? [pods.slice(placed)] : [];
    });
  }

  /** Returns the Pods, with those that have found a node bound to it, and last. */
  admitOld(pods: readonly Pod[]): Pod[] {
    const bound = new Map<Pod, Pod>();
    for (const pod of pods.filter((one) => !one.spec.nodeName && holdOf(this.cluster, one) === null)) {
      const { nodes } = this.cluster.snapshot;
      const i = fill(this.cluster, pod, 1).cluster.snapshot.nodes.findIndex((node, at) => node !== nodes[at]);
      const node = nodes[i];
      if (node === undefined) break;
      const placed = mergePatch(pod, { spec: { nodeName: node.name } });
      this.cluster = withNodes(this.cluster, nodes.with(i, withPod(node, infoOf(placed))));
      bound.set(pod, placed);
    }
    return [...pods.filter((pod) => !bound.has(pod)), ...bound.values()];
  }

  remove(pods: readonly Pod[]): void {
    const before = this.cluster;
    this.cluster = withoutPods(before, pods);
    if (this.cluster !== before) this.admitRivals();
  }

  /** Returns how many have found a node. */
  place({ pod, count }: Batch): number {
    const { cluster, placed, hasPreempted } = fill(this.cluster, pod, count);
    if (placed > 0) this.#first ??= { isSuccess: true, cluster: this.cluster, pod };
    this.#hasPreempted ||= hasPreempted;
    this.cluster = cluster;
    return placed;
  }

  outcome(isSuccess: boolean, pod: Pod): Outcome {
    return isSuccess && this.#first
      ? { ...this.#first, hasPreempted: this.#hasPreempted }
      : { isSuccess: false, cluster: this.cluster, pod };
  }
}

/** Pods that are not ready go first. The others are in the order that helps the new Pod least. */
function inDeletionOrder(cluster: SchedulingCluster, old: readonly Pod[], pod: Pod): readonly Pod[] {
  const ready = old.filter(isPodReady);
  if (ready.length === 0) return old;
  const { snapshot } = withoutPods(cluster, old);
  const { active } = preFilter(profileFor(cluster, pod).filters, infoOf(pod), snapshot);
  const usable = new Set(
    snapshot.nodes
      .filter((node) => filterNode(active, infoOf(pod), node, undefined) === null)
      .map(({ name }) => name),
  );
  const ranked = [...groupBy(ready, ({ spec }) => spec.nodeName ?? '')].flatMap(([node, pods]) =>
    pods.map((one, i) => ({ one, rank: usable.has(node) ? i - pods.length : -old.length - 1 })),
  );
  return [
    ...old.filter((one) => !isPodReady(one)),
    ...ranked.sort((a, b) => a.rank - b.rank).map(({ one }) => one),
  ];
}

/** Follows the Deployment's strategy, and assumes that a Pod becomes ready once it has a node. */
function rollOut(
  placement: Placement,
  deployment: Deployment,
  pod: Pod,
  oldPods: readonly Pod[],
  alreadyPlaced: number,
): Outcome {
  const replicas = replicasOf(deployment);
  let old = [...inDeletionOrder(placement.cluster, oldPods, pod)];
  let placed = alreadyPlaced;
  for (let round = 0; placed < replicas; round += 1) {
    const spare = round < MAX_ROUNDS ? old.length + placed - minAvailable(deployment) : old.length;
    const deleted = old.splice(0, Math.max(0, spare));
    placement.remove(deleted);
    // A node that the plan opens is also open to the old Pending Pods.
    old = placement.admitOld(old);
    const count = Math.min(replicas, replicas + maxSurge(deployment) - old.length) - placed;
    const added = placement.place({ pod, count });
    if (added === 0) return { ...placement.outcome(false, pod), oldPods: old };
    placed += added;
  }
  return placement.outcome(true, pod);
}

export function withStrategyOf<T>(plan: Plan, deployment: T): T {
  const maxUnavailable = settingOf(plan, 'maxUnavailable');
  return maxUnavailable === undefined
    ? deployment
    : mergePatch(deployment, { spec: { strategy: { rollingUpdate: { maxUnavailable } } } });
}

export function tryPlan(target: Target, plan: Plan): Outcome {
  const { deployment, replaced } = target;
  const pod = replacementOf(target, plan, target.pod);
  const rivals = target.rivals.filter(
    ([one]) => pod.spec.preemptionPolicy === 'Never' || priorityOf(one as Pod) >= priorityOf(pod),
  );
  const placement = new Placement(withNewClaims(withNodeChanges(target.cluster, plan), plan), rivals);
  if (plan.some(({ nodes, newNode }) => nodes ?? newNode)) placement.admitRivals();
  const isEdited = editsPod(plan);
  if (deployment !== undefined) {
    const isOld = (one: Pod) => isEdited || !hasSameController(one, pod);
    const placed = replaced.filter((one) => !isOld(one) && one.spec.nodeName).length;
    return rollOut(placement, withStrategyOf(plan, deployment), pod, replaced.filter(isOld), placed);
  }
  if (isEdited) placement.remove(replaced);
  const batches =
    isEdited && target.method === 'recreate'
      ? [{ pod, count: target.replacementCount }]
      : batchesOf(target.cluster, [...target.waiting, ...target.upcoming]).map((one) => ({
          ...one,
          pod: replacementOf(target, plan, one.pod),
        }));
  const stuck = batches.find((batch) => placement.place(batch) < batch.count);
  return placement.outcome(stuck === undefined, stuck?.pod ?? pod);
}

/**
 * The trial edits the live Pod, but the command edits the template. This checks that the template has what is edited,
 * and that admission does not bring an obstacle back, as a RuntimeClass does with its nodeSelector.
 */
export function holdsForTemplate(
  { workload, pod: live }: Target,
  plan: Plan,
  { cluster, pod }: Outcome,
): boolean {
  if (!editsPod(plan)) return true;
  const { spec } = templateOf(workload) ?? live;
  if (plan.some(({ edit }) => edit !== undefined && jsonEqual(edit(spec), spec))) return false;
  const draft = admitted(cluster, {
    ...pod,
    metadata: { ...pod.metadata, uid: undefined },
    spec: changedSpec(plan, spec),
  });
  // The DaemonSet controller adds tolerations, and the StatefulSet controller adds volumes.
  const { tolerations } = controllerOf(pod)?.kind === 'DaemonSet' ? pod.spec : draft.spec;
  return canBePlaced(cluster, { ...pod, spec: { ...draft.spec, tolerations, volumes: pod.spec.volumes } });
}

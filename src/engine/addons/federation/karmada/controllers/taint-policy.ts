/** ClusterTaintPolicies: taints that come and go with the conditions of a cluster. Models pkg/controllers/taint/clustertaintpolicy_controller.go. */
import { parseSeconds, timeText } from '../../../../../kube/notation/time.ts';
import type { Taint } from '../../../../../kube/types/node.ts';
import { jsonEqual } from '../../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { referenceTo } from '../../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../../client-go/informer.ts';
import { update } from '../actions.ts';
import { CLUSTERS, TAINT_POLICIES } from '../resources.ts';
import { clusterMatches } from '../selectors.ts';
import type { Cluster, ClusterTaintPolicy, MatchCondition } from '../types.ts';
import { taintsText } from './cluster.ts';

const createdAtOf = ({ metadata }: ClusterTaintPolicy): number =>
  parseSeconds(metadata.creationTimestamp ?? '') ?? 0;

function observe(memory: null, change: Change, caches: InformerSet): Observed<null> {
  if (change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
  if (change.informer === TAINT_POLICIES.plural)
    return { memory, keys: [...storeOf(caches, CLUSTERS.plural).keys()] };
  const isSame =
    change.type === 'update' &&
    jsonEqual((change.old as Cluster).status?.conditions, (change.object as Cluster).status?.conditions);
  return { memory, keys: isSame ? [] : [change.key] };
}

/** All of them hold; none is never true. */
function hold({ status }: Cluster, wanted: readonly MatchCondition[] = []): boolean {
  return (
    wanted.length > 0 &&
    wanted.every(({ conditionType, operator, statusValues }) =>
      (status?.conditions ?? []).some(
        (one) => one.type === conditionType && statusValues.includes(one.status) === (operator === 'In'),
      ),
    )
  );
}

const isSameTaint = (a: Taint) => (b: Taint) => a.key === b.key && a.effect === b.effect;

function taintsAfter(
  cluster: Cluster,
  { spec }: ClusterTaintPolicy,
  taints: readonly Taint[],
  time: string,
): readonly Taint[] {
  let next = taints;
  if (hold(cluster, spec.addOnConditions))
    next = [
      ...next,
      ...spec.taints
        .filter((taint) => !next.some(isSameTaint(taint)))
        .map((taint) => ({ ...taint, timeAdded: time })),
    ];
  if (hold(cluster, spec.removeOnConditions))
    next = next.filter((taint) => !spec.taints.some(isSameTaint(taint)));
  return next;
}

function reconcile(key: string, view: View<null>): Plan {
  const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(key);
  if (cluster === undefined) return NOTHING_TO_DO;
  const time = timeText(view.nowUs, view.epochSeconds);
  const { taints: old = [] } = cluster.spec;
  const taints = [...cacheOf<ClusterTaintPolicy>(view, TAINT_POLICIES.plural).values()]
    .filter(
      ({ spec: { targetClusters } }) =>
        targetClusters === undefined || clusterMatches(cluster, targetClusters),
    )
    .sort((a, b) => createdAtOf(a) - createdAtOf(b))
    .reduce((now, policy) => taintsAfter(cluster, policy, now, time), old);
  if (jsonEqual(taints, old)) return NOTHING_TO_DO;
  const message = `Update Cluster(${key}) with taints(${taintsText(taints)}) succeed`;
  const action = {
    ...update(CLUSTERS, {
      ...cluster,
      spec: { ...cluster.spec, taints: taints.length === 0 ? undefined : taints },
    }),
    onSuccess: {
      object: referenceTo(cluster),
      type: 'Normal',
      reason: 'TaintClusterSucceed',
      message,
    } as const,
  };
  return { batches: [{ actions: [action] }], saw: [taintsText(taints)] };
}

export const taintPolicyController: Controller<null> = {
  name: 'cluster-taint-policy-controller',
  workers: 1,
  informers: [CLUSTERS.plural, TAINT_POLICIES.plural],
  initial: null,
  observe,
  reconcile,
};

/** The cluster controller: each member has a namespace for its Works, a taint while it is not ready, and goes only when nothing is left there. Models pkg/controllers/cluster/cluster_controller.go. */
import { readyCondition } from '../../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../../kube/notation/time.ts';
import type { Taint } from '../../../../../kube/types/node.ts';
import { jsonEqual } from '../../../../../kube/json/value.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../../client-go/event-recorder.ts';
import { create, remove, update } from '../actions.ts';
import { CLUSTER_FINALIZER, executionSpaceOf, NOT_READY, OF_SYSTEM, UNREACHABLE } from '../names.ts';
import { BINDINGS, CLUSTER_BINDINGS, CLUSTERS, NAMESPACES } from '../resources.ts';
import { hasCluster } from '../scheduling/filters.ts';
import type { Binding, Cluster } from '../types.ts';

/** How soon it looks again whether everything of a leaving cluster is gone. */
const CLEANUP_IN_US = 10_000_000;
const EFFECT = 'NoSchedule';

/** The taint that goes with the state of a cluster; none while it is ready. */
function taintOf(cluster: Cluster): string | null {
  const status = readyCondition(cluster)?.status;
  if (status === 'True') return null;
  return status === 'Unknown' ? UNREACHABLE : NOT_READY;
}

/** Its taints as they should be; the same list when they are. */
function taintsOf(cluster: Cluster, time: string): readonly Taint[] {
  const { taints = [] } = cluster.spec;
  const wanted = taintOf(cluster);
  const isOurs = ({ key, effect }: Taint) => effect === EFFECT && (key === NOT_READY || key === UNREACHABLE);
  const kept = taints.filter((taint) => !isOurs(taint) || taint.key === wanted);
  const isThere = wanted === null || kept.some((taint) => isOurs(taint));
  if (isThere && kept.length === taints.length) return taints;
  return isThere ? kept : [...kept, { key: wanted, effect: EFFECT, timeAdded: time }];
}

export function taintsText(taints: readonly Taint[]): string {
  if (taints.length === 0) return 'cluster now does not have taints';
  const texts = taints.map(
    ({ key, value, effect }) => `{Key:${key},${value ? `Value:${value},` : ''}Effect:${effect}}`,
  );
  return `cluster now has taints([${texts.join(',')}])`;
}

const normal = (cluster: Cluster, reason: string, message: string): EventSpec => ({
  object: referenceTo(cluster),
  type: 'Normal',
  reason,
  message,
});

function join(view: View<null>, cluster: Cluster): Plan {
  const { metadata, spec } = cluster;
  const { name = '', finalizers = [] } = metadata;
  const space = executionSpaceOf(name);
  const batches: Batch[] = [];
  if (!cacheOf(view, NAMESPACES.plural).has(space)) {
    const labels = { [OF_SYSTEM]: 'true' };
    const action: Action = {
      ...create(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: space, labels } }),
      onSuccess: normal(
        cluster,
        'CreateExecutionSpaceSucceed',
        `Created execution space(${space}) for cluster(${name}).`,
      ),
    };
    batches.push({ actions: [action] });
  }
  const taints = taintsOf(cluster, timeText(view.nowUs, view.epochSeconds));
  const hasNews = !jsonEqual(taints, spec.taints ?? []);
  if (hasNews || !finalizers.includes(CLUSTER_FINALIZER)) {
    const next: Cluster = {
      ...cluster,
      metadata: { ...metadata, finalizers: [...new Set([...finalizers, CLUSTER_FINALIZER])] },
      spec: { ...spec, taints: taints.length === 0 ? undefined : taints },
    };
    const message = `Taint cluster succeed: ${taintsText(taints)}.`;
    const onSuccess = hasNews ? { onSuccess: normal(cluster, 'TaintClusterSucceed', message) } : {};
    batches.push({ actions: [{ ...update(CLUSTERS, next), ...onSuccess }] });
  }
  return { batches, saw: [] };
}

/** The namespace goes first, and with it the Works; then no binding may name the cluster any more. */
function leave(view: View<null>, cluster: Cluster): Plan {
  const { name = '', finalizers = [] } = cluster.metadata;
  if (!finalizers.includes(CLUSTER_FINALIZER)) return NOTHING_TO_DO;
  const space = cacheOf(view, NAMESPACES.plural).get(executionSpaceOf(name));
  if (space !== undefined) {
    const actions = space.metadata.deletionTimestamp ? [] : [remove(NAMESPACES, space.metadata)];
    return { batches: [{ actions }], saw: ['its Works go first'], requeueAfterInUs: CLEANUP_IN_US };
  }
  const isNamed = [BINDINGS, CLUSTER_BINDINGS].some(({ plural }) =>
    [...cacheOf<Binding>(view, plural).values()].some(({ spec }) => hasCluster(spec, name)),
  );
  if (isNamed) return { batches: [], saw: ['bindings still name it'], requeueAfterInUs: CLEANUP_IN_US };
  const rest = finalizers.filter((one) => one !== CLUSTER_FINALIZER);
  const end = update(CLUSTERS, { ...cluster, metadata: { ...cluster.metadata, finalizers: rest } });
  const message = `Removed execution space for cluster(${name}).`;
  return {
    batches: [{ actions: [end] }],
    events: [normal(cluster, 'RemoveExecutionSpaceSucceed', message)],
    saw: ['gone'],
  };
}

export const clusterController: Controller<null> = {
  name: 'cluster-controller',
  workers: 5,
  informers: [CLUSTERS.plural],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys: change.type === 'synced' || change.type === 'delete' ? [] : [change.key],
  }),
  reconcile: (key, view) => {
    const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(key);
    if (cluster === undefined) return NOTHING_TO_DO;
    return cluster.metadata.deletionTimestamp ? leave(view, cluster) : join(view, cluster);
  },
};

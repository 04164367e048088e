/** The taint manager: objects that do not tolerate a cluster's NoExecute taint have to leave it, a few at a time. Models pkg/controllers/cluster taint_manager.go and eviction_worker.go. */
import { virtualTimeOf } from '../../../../../kube/notation/time.ts';
import { tolerates } from '../../../../../kube/pods/tolerations.ts';
import type { Taint } from '../../../../../kube/types/node.ts';
import type { Toleration } from '../../../../../kube/types/pod.ts';
import { splitKey } from '../../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { update } from '../actions.ts';
import { APPLIED_PLACEMENT } from '../names.ts';
import { appliedPlacement } from '../placement-text.ts';
import { BINDINGS, CLUSTER_BINDINGS, CLUSTERS } from '../resources.ts';
import { hasCluster } from '../scheduling/filters.ts';
import type { Binding, BindingSpec, Cluster, EvictionTask, PurgeMode } from '../types.ts';
import { bindingScopeOf } from './new-binding.ts';

/** How often a tainted cluster is looked at again. */
const RETRY_IN_US = 10_000_000;
/** Each of the workers rests this long behind an eviction: --resource-eviction-rate is 0.5 a second. */
const PACE_IN_US = 2_000_000;
const WORKERS = 3;

/** When each worker is free again. */
type Rests = readonly number[];

const noExecuteTaints = ({ spec }: Cluster): readonly Taint[] =>
  (spec.taints ?? []).filter(({ effect }) => effect === 'NoExecute');

/** How long an object may stay: 0 when it has to go, infinity when it tolerates all. */
function stayInUs(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
  nowUs: number,
  epochSeconds: number,
): number {
  const used = taints.map((taint) => tolerations.find((toleration) => tolerates(toleration, taint)));
  if (used.includes(undefined)) return 0;
  const ends = taints.map(({ timeAdded }, i) => {
    const seconds = used[i]?.tolerationSeconds;
    const addedUs = virtualTimeOf(timeAdded, epochSeconds);
    return seconds === undefined || addedUs === undefined
      ? Number.POSITIVE_INFINITY
      : addedUs + seconds * 1_000_000;
  });
  return Math.max(0, Math.min(...ends) - nowUs);
}

/** The binding gives the cluster up, and notes that what is there may stay until the others are healthy. */
function evicted(spec: BindingSpec, cluster: string, purgeMode: PurgeMode): BindingSpec {
  const { clusters = [], gracefulEvictionTasks = [] } = spec;
  const replicas = clusters.find(({ name }) => name === cluster)?.replicas ?? 0;
  const task: EvictionTask = {
    fromCluster: cluster,
    purgeMode,
    ...(replicas > 0 ? { replicas } : {}),
    reason: 'TaintUntolerated',
    producer: 'TaintManager',
  };
  const isKnown = gracefulEvictionTasks.some(({ fromCluster }) => fromCluster === cluster);
  return {
    ...spec,
    clusters: clusters.filter(({ name }) => name !== cluster),
    gracefulEvictionTasks: isKnown ? gracefulEvictionTasks : [...gracefulEvictionTasks, task],
  };
}

/** Wakes a key for each binding on the cluster. */
function reconcileCluster(cluster: Cluster, view: View<Rests>): Plan {
  const { name = '' } = cluster.metadata;
  if (noExecuteTaints(cluster).length === 0) return NOTHING_TO_DO;
  const wake = [BINDINGS, CLUSTER_BINDINGS].flatMap(({ plural }) =>
    [...cacheOf<Binding>(view, plural)].flatMap(([key, { spec }]) =>
      hasCluster(spec, name) ? [`${name} ${key}`] : [],
    ),
  );
  return { batches: [], wake, saw: [], requeueAfterInUs: RETRY_IN_US };
}

function reconcileBinding(cluster: Cluster, key: string, view: View<Rests>): Plan {
  const { name = '' } = cluster.metadata;
  const { place } = bindingScopeOf(splitKey(key).namespace);
  const binding = cacheOf<Binding>(view, place.plural).get(key);
  if (binding === undefined || binding.metadata.deletionTimestamp || !hasCluster(binding.spec, name))
    return NOTHING_TO_DO;
  const placement = appliedPlacement(binding.metadata.annotations?.[APPLIED_PLACEMENT]);
  const taints = noExecuteTaints(cluster);
  if (placement === null || taints.length === 0) return NOTHING_TO_DO;
  const stay = stayInUs(taints, placement.clusterTolerations ?? [], view.nowUs, view.epochSeconds);
  if (stay === Number.POSITIVE_INFINITY) return NOTHING_TO_DO;
  if (stay > 0) return { ...NOTHING_TO_DO, requeueAfterInUs: stay };
  const freeUs = Math.min(...view.memory);
  if (freeUs > view.nowUs) return { ...NOTHING_TO_DO, requeueAfterInUs: freeUs - view.nowUs };
  const first = view.memory.indexOf(freeUs);
  const remember: Rests = view.memory.map((rest, i) => (i === first ? view.nowUs + PACE_IN_US : rest));
  const spec = evicted(binding.spec, name, binding.spec.failover?.cluster?.purgeMode ?? 'Gracefully');
  return {
    batches: [{ actions: [update(place, { ...binding, spec })] }],
    remember,
    saw: [`${key} has to leave ${name}`],
  };
}

export const taintManager: Controller<Rests> = {
  name: 'taint-manager',
  workers: WORKERS,
  informers: [CLUSTERS.plural],
  initial: Array.from({ length: WORKERS }, () => 0),
  observe: (memory, change) => ({
    memory,
    keys: change.type === 'synced' || change.type === 'delete' ? [] : [change.key],
  }),
  reconcile: (key, view) => {
    const space = key.indexOf(' ');
    const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(space < 0 ? key : key.slice(0, space));
    if (cluster === undefined) return NOTHING_TO_DO;
    return space < 0
      ? reconcileCluster(cluster, view)
      : reconcileBinding(cluster, key.slice(space + 1), view);
  },
  begun: (memory, _key, { remember }) => (remember as Rests | undefined) ?? memory,
};

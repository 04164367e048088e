/** Places the same Pods on the emptied nodes twice: without one of the user's plugins, and with it. */
import { keyOf } from '../../../../kube/json/value.ts';
import { appOf, isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { EXTENSIONS_NAMESPACE } from '../../../../protocol/addons/extensions.ts';
import type { Comparison, ComparisonQuery } from '../../../../protocol/addons/scheduler-plugins.ts';
import { storeOf } from '../../../client-go/informer.ts';
import {
  forgetPod,
  placePod,
  type SchedulerCache,
  snapshotOf,
} from '../../../../scheduling/framework/cache.ts';
import type { Listers } from '../../../../scheduling/framework/framework.ts';
import { listersOf } from '../informers.ts';
import { type PodInfo, podInfoOf } from '../../../../scheduling/framework/pod-info.ts';
import { profileFor } from '../profiles.ts';
import type { SchedulerState } from '../types.ts';
import type { PluginEnvironment } from '../../../../scheduling/framework/user-plugin-record.ts';
import { scheduleWithPlugins } from './user-plugins.ts';
import { userPluginsOf } from './watch.ts';

const PODS_MAX = 120;
const DELAY_MAX_IN_US = 3_000_000;
const NODES_PER_SAMPLE = 3;
/** For three nodes, in sixteenths of a node. The small Pods come first, so the large one fits only if they are packed. */
const SAMPLE = [
  { app: 'web', count: 8, size: 1 },
  { app: 'api', count: 3, size: 2 },
  { app: 'batch', count: 1, size: 13 },
] as const;

function samplePods({ nodes }: SchedulerCache): readonly Pod[] {
  const open = nodes.filter(({ hasTaints }) => !hasTaints);
  const { milliCpu = 0, memory = 0 } = (open[0] ?? nodes[0])?.allocatable ?? {};
  const copies = Math.min(10, Math.max(1, Math.floor(open.length / NODES_PER_SAMPLE)));
  return SAMPLE.flatMap(({ app, count, size }) => {
    const requests = {
      cpu: `${Math.floor((milliCpu * size) / 16)}m`,
      memory: `${Math.floor((memory * size) / 32)}`,
    };
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: app, uid: app, controller: true },
    ];
    return Array.from(
      { length: count * copies },
      (_, i): Pod => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: `${app}-sample-${i + 1}`, namespace: 'default', labels: { app }, ownerReferences },
        spec: { containers: [{ name: app, image: app, resources: { requests } }] },
      }),
    );
  });
}

/** The default plugins spread the Pods of a ReplicaSet, so the sample needs its owners. */
function withSampleOwners(listers: Listers): Listers {
  let { replicaSets } = listers;
  for (const { app } of SAMPLE)
    replicaSets = replicaSets.with(`default/${app}`, {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: { name: app, namespace: 'default' },
      spec: { selector: { matchLabels: { app } } },
    });
  return { ...listers, replicaSets };
}

const isMovable = (pod: Pod): boolean =>
  !isSystemObject(pod) &&
  pod.metadata.namespace !== EXTENSIONS_NAMESPACE &&
  !pod.metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node');

function placeAll(
  state: SchedulerState,
  empty: SchedulerCache,
  listers: Listers,
  pods: readonly PodInfo[],
  env: PluginEnvironment,
): Comparison['withPlugin'] {
  const placement: string[] = [];
  let [cache, delayInUs] = [empty, 0];
  for (const pod of pods) {
    const snapshot = snapshotOf(cache, listers, new Map());
    const profile = profileFor(state, pod.pod);
    // The first node wins a tie, so that chance adds no difference between the two sides.
    const input = { pod, attempt: 1, snapshot, profile, startIndex: 0, nowUs: 0, draw: () => 0 };
    const { chosen, message, user } = scheduleWithPlugins(input, { ...env, seed: placement.length });
    if (user?.failedAt !== undefined) return { message };
    for (const inUs of Object.values(user?.delaysInUs ?? {})) delayInUs += inUs;
    if (delayInUs > DELAY_MAX_IN_US) return { message: '' };
    if (chosen !== '') cache = placePod(cache, pod, chosen, true);
    placement.push(chosen);
  }
  return placement;
}

/** Null if the scheduler does not have the plugin. */
export function comparePlugin(
  state: SchedulerState,
  query: ComparisonQuery,
  nowInMs: number,
): Comparison | null {
  const key = `${EXTENSIONS_NAMESPACE}/${query.plugin}`;
  const configMaps = userPluginsOf(state);
  if (!configMaps?.has(key)) return null;
  const store = storeOf<Pod>(state.informers, 'pods');
  const movable = [...store.values()].filter(isMovable);
  const empty = movable.reduce((cache, pod) => forgetPod(cache, keyOf(pod)), state.cache);
  const createdAt = ({ metadata }: Pod) => metadata.creationTimestamp ?? '';
  const own = movable
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .sort((a, b) => Number(createdAt(a) > createdAt(b)) - Number(createdAt(a) < createdAt(b)));
  const isSample = query.wantsSample || own.length === 0;
  const pods = (isSample ? samplePods(empty) : own.slice(0, PODS_MAX)).map((pod) => {
    const { nodeName: _nodeName, ...spec } = pod.spec;
    return podInfoOf({ ...pod, spec, status: { phase: 'Pending' } });
  });
  const listers = isSample ? withSampleOwners(listersOf(state.informers)) : listersOf(state.informers);
  const env = {
    configMaps,
    pods: movable.reduce((all, pod) => all.without(keyOf(pod)), store),
    nowInMs,
    seed: 0,
  };
  const withoutPlugin = placeAll(state, empty, listers, pods, {
    ...env,
    configMaps: configMaps.without(key),
  });
  return {
    atUs: query.atUs,
    isSample,
    ownPods: own.length,
    pods: pods.map(({ pod, requests }) => ({ app: appOf(pod), milliCpu: requests.milliCpu })),
    nodes: empty.nodes.map(({ name, allocatable, requested }) => ({
      name,
      milliCpu: allocatable.milliCpu,
      fixedMilliCpu: requested.milliCpu,
    })),
    // If another plugin fails, every Pod stays Pending.
    withoutPlugin: 'message' in withoutPlugin ? pods.map(() => '') : withoutPlugin,
    withPlugin: placeAll(state, empty, listers, pods, env),
  };
}

/** The clusters of the recorded cases of kube-scheduler, as this scheduler's own cache holds them. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { createCache, placePod, setNode, snapshotOf } from '../cache.ts';
import type { Listers, Rejection, Snapshot } from '../framework.ts';
import { NO_NOMINATIONS, nominatedByNode, type Nominations, renominate } from '../nominations.ts';
import type { PluginConfig } from '../../../protocol/scheduler-profile.ts';
import { podInfoOf } from '../pod-info.ts';

export interface RecordedCluster {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly namespaces: readonly KubeObject[];
  readonly objects?: readonly KubeObject[];
  readonly pod: Pod;
  readonly pluginConfig?: readonly PluginConfig[];
}

/** A status as the recordings write it. */
export interface Verdict {
  readonly code: string;
  readonly plugin?: string;
  readonly reasons?: readonly string[];
}

export function verdictOf(rejection: Rejection | null, plugin?: string): Verdict {
  if (rejection === null) return { code: 'Success' };
  return {
    code: rejection.resolvable ? 'Unschedulable' : 'UnschedulableAndUnresolvable',
    ...(plugin === undefined ? {} : { plugin }),
    reasons: [...rejection.reasons].sort(),
  };
}

function listersOf({ namespaces, objects = [] }: RecordedCluster): Listers {
  const byKind = (kind: string) =>
    SortedMap.from(objects.filter((one) => one.kind === kind).map((one) => [keyOf(one), one] as const));
  return {
    namespaces: SortedMap.from(namespaces.map((one) => [keyOf(one), one] as const)),
    services: byKind('Service'),
    replicationControllers: byKind('ReplicationController'),
    replicaSets: byKind('ReplicaSet'),
    statefulSets: byKind('StatefulSet'),
    budgets: byKind('PodDisruptionBudget'),
    claims: byKind('PersistentVolumeClaim'),
    volumes: byKind('PersistentVolume'),
    storageClasses: byKind('StorageClass'),
    csiNodes: byKind('CSINode'),
  };
}

function nominationsOf(pods: readonly Pod[]): Nominations {
  return pods
    .filter(({ spec }) => !spec.nodeName)
    .reduce((all, pod) => renominate(all, null, podInfoOf(pod)), NO_NOMINATIONS);
}

export function snapshotOfCase(recorded: RecordedCluster): Snapshot {
  let cache = createCache();
  for (const node of recorded.nodes) cache = setNode(cache, node);
  // When it was recorded, Pods came to their nodes by name, and one that is to be scheduled but names its node counted there already.
  const placed = [...recorded.pods, recorded.pod].filter(({ spec }) => spec.nodeName).map(podInfoOf);
  for (const info of placed.sort((a, b) => (a.key < b.key ? -1 : 1)))
    cache = placePod(cache, info, info.pod.spec.nodeName ?? '', false);
  return snapshotOf(cache, listersOf(recorded), nominatedByNode(nominationsOf(recorded.pods)));
}

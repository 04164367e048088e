/** What a remedy has to change and to place: the Pod's workload, and the Pods that wait with it. */
import { groupBy } from '../../base/collections/group-by.ts';
import { controllerOf } from '../../kube/api/owner-references.ts';
import { type KubeObject, keyOf } from '../../kube/json/value.ts';
import { isPodActive } from '../../kube/pods/pod-status.ts';
import { replicasOf } from '../../kube/pods/rolling-update.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Deployment, StatefulSet } from '../../kube/types/workload.ts';
import { holdOf, type SchedulingCluster } from '../cluster.ts';
import { signatureOf } from '../obstacles.ts';
import {
  activeDeploymentOf,
  hasSameController,
  isDeployment,
  replicasAround,
  workloadOf,
} from '../owners.ts';

/** Other apps' Pending Pods that differ only in their names. */
export type Rivals = readonly Pod[];

/** Pods that the scheduler cannot tell apart. */
export interface Batch {
  readonly pod: Pod;
  readonly count: number;
}

export interface Target {
  readonly cluster: SchedulingCluster;
  readonly pod: Pod;
  readonly workload: KubeObject;
  /** How a change to the Pod spec takes effect. */
  readonly method: 'rollout' | 'recreate' | 'replace-pending' | 'none';
  /** Set if the method is `rollout`. */
  readonly deployment: Deployment | undefined;
  /** The Pod and its Pending siblings. Any of them may get a free place, so a remedy must place them all. */
  readonly waiting: readonly Pod[];
  /** The replicas that a StatefulSet creates only once the earlier ones are ready. They need room too. */
  readonly upcoming: readonly Pod[];
  /** The Pods that a change to the Pod spec deletes, and how many it creates. */
  readonly replaced: readonly Pod[];
  readonly replacementCount: number;
  /** Other Pending Pods, which may take the room that a remedy makes. */
  readonly rivals: readonly Rivals[];
}

const groupsOf = (cluster: SchedulingCluster, pods: readonly Pod[]): readonly (readonly Pod[])[] => [
  ...groupBy(pods, (pod) => signatureOf(cluster, pod)).values(),
];

export const batchesOf = (cluster: SchedulingCluster, pods: readonly Pod[]): readonly Batch[] =>
  groupsOf(cluster, pods).map((group) => ({ pod: group[0] as Pod, count: group.length }));

function isBelowPartition({ spec }: StatefulSet, { metadata }: Pod): boolean {
  return Number(metadata.name?.split('-').at(-1)) < (spec.updateStrategy?.rollingUpdate?.partition ?? 0);
}

function methodOf(workload: KubeObject, pod: Pod): Target['method'] {
  // An unknown controller would undo the change.
  if (workload.kind === 'Pod') return controllerOf(pod) === undefined ? 'recreate' : 'none';
  if (workload.kind === 'Job') return 'recreate';
  if (isDeployment(workload) || controllerOf(workload)?.kind === 'Deployment') return 'none';
  return workload.kind === 'StatefulSet' && isBelowPartition(workload as StatefulSet, pod)
    ? 'none'
    : 'replace-pending';
}

/** More than fit on any cluster that the page simulates, and few enough to try. */
const MAX_UPCOMING = 12_000;

/** Copies of `pod` for the ordinals that have no Pod. A claim that does not exist yet will follow its Pod. */
function upcomingReplicas({ objects }: SchedulingCluster, set: StatefulSet, pod: Pod): readonly Pod[] {
  const { replicas = 1, ordinals, volumeClaimTemplates = [] } = set.spec;
  const { namespace } = pod.metadata;
  const existing = new Set(
    replicasAround(objects, pod)
      .filter(isPodActive)
      .map(({ metadata }) => metadata.name),
  );
  const templates = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name));
  const volumesOf = (name: string) =>
    pod.spec.volumes?.flatMap((volume) => {
      if (!templates.has(volume.name)) return volume;
      const claimName = `${volume.name}-${name}`;
      const isKept = objects.get(`persistentvolumeclaims/${namespace}/${claimName}`) !== undefined;
      return isKept ? { name: volume.name, persistentVolumeClaim: { claimName } } : [];
    });
  return Array.from(
    { length: Math.min(replicas, MAX_UPCOMING) },
    (_, i) => `${set.metadata.name}-${(ordinals?.start ?? 0) + i}`,
  )
    .filter((name) => !existing.has(name))
    .map((name) => ({
      ...pod,
      metadata: { ...pod.metadata, name },
      spec: { ...pod.spec, volumes: volumesOf(name) },
    }));
}

export function targetOf(cluster: SchedulingCluster, pod: Pod): Target {
  const workload = workloadOf(cluster.objects, pod);
  const deployment = activeDeploymentOf(cluster.objects, pod);
  const method = deployment === undefined ? methodOf(workload, pod) : 'rollout';
  const replicas = replicasAround(cluster.objects, pod).filter(isPodActive);
  const isSibling = (other: Pod) =>
    !other.spec.nodeName && hasSameController(other, pod) && keyOf(other) !== keyOf(pod);
  // Each Pod of a DaemonSet has a node of its own, so they do not compete.
  const waiting = [pod, ...(workload.kind === 'DaemonSet' ? [] : replicas.filter(isSibling))];
  const replaced = method === 'replace-pending' ? waiting : replicas;
  const own = new Set(replicas.map(keyOf));
  const rivals = cluster.pending.filter(
    (other) => !own.has(keyOf(other)) && holdOf(cluster, other) === null && !other.status?.nominatedNodeName,
  );
  const upcoming =
    workload.kind === 'StatefulSet' ? upcomingReplicas(cluster, workload as StatefulSet, pod) : [];
  const replacementCount =
    deployment === undefined ? replaced.length + upcoming.length : replicasOf(deployment);
  return {
    cluster,
    pod,
    workload,
    method,
    deployment,
    waiting,
    upcoming,
    replaced,
    replacementCount,
    rivals: groupsOf(cluster, rivals),
  };
}

/** Tells the Pods and ReplicaSets of a workload's current template from those that it is replacing. */
import type { KubeObject } from '../kube/json/value.ts';
import { conditionOf, isConditionTrue, isPodReady } from '../kube/pods/pod-status.ts';
import { revisionOf } from '../kube/pods/rolling-update.ts';
import type { Job } from '../kube/types/batch.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { StatefulSet } from '../kube/types/workload.ts';
import { controlledBy, controllerOf, secondsSince } from './objects.ts';
import type { Snapshot } from './snapshot.ts';

export const isJobFinished = ({ status }: Job): boolean =>
  isConditionTrue(status, 'Complete') || isConditionTrue(status, 'Failed');

/** The earlier ReplicaSets of a ReplicaSet's Deployment, newest first. */
export function earlierRevisionsOf<T extends KubeObject>(set: T, snapshot: Snapshot): readonly T[] {
  const owner = controllerOf(set, snapshot)?.object;
  return (owner === undefined ? [] : controlledBy<T>(owner, 'ReplicaSet', snapshot))
    .map(({ object }) => object)
    .filter((other) => revisionOf(other) < revisionOf(set))
    .sort((a, b) => revisionOf(b) - revisionOf(a));
}

/** An old ReplicaSet of a Deployment, a Job that has succeeded, or one that a later run has replaced. */
export function isSuperseded(workload: KubeObject, snapshot: Snapshot): boolean {
  const owner = controllerOf(workload, snapshot)?.object;
  if (workload.kind === 'ReplicaSet') return owner !== undefined && revisionOf(workload) < revisionOf(owner);
  if (workload.kind !== 'Job') return false;
  const { status, metadata } = workload as Job;
  if (isConditionTrue(status, 'Complete') || isConditionTrue(status, 'SuccessCriteriaMet')) return true;
  return (owner === undefined ? [] : controlledBy<Job>(owner, 'Job', snapshot)).some(
    ({ object }) =>
      isJobFinished(object) && (object.metadata.creationTimestamp ?? '') > (metadata.creationTimestamp ?? ''),
  );
}

/** The Pod was made from an earlier template of its StatefulSet, and no partition holds it there. */
export function isBehindStatefulSet(pod: KubeObject, { spec, status }: StatefulSet): boolean {
  const ordinal = Number(pod.metadata.name?.split('-').at(-1));
  if (ordinal < (spec.updateStrategy?.rollingUpdate?.partition ?? 0)) return false;
  const revision = pod.metadata.labels?.['controller-revision-hash'];
  return status?.updateRevision !== undefined && revision !== status.updateRevision;
}

/**
 * A Deployment is replacing Pods and has not come to a halt. Its surge Pods may then have to wait for the room
 * or the quota of old ones.
 */
export function isRolloutAdvancing(set: KubeObject | undefined, snapshot: Snapshot): boolean {
  if (set?.kind !== 'ReplicaSet') return false;
  const podsOf = (owner: KubeObject) => controlledBy<Pod>(owner, 'Pod', snapshot).map(({ object }) => object);
  const old = earlierRevisionsOf(set, snapshot).flatMap(podsOf);
  const isStarting = (pod: Pod) =>
    pod.spec.nodeName !== undefined &&
    (!isPodReady(pod) || secondsSince(conditionOf(pod.status, 'Ready')?.lastTransitionTime, snapshot) < 2);
  return (
    old.length > 0 && (old.some(({ metadata }) => metadata.deletionTimestamp) || podsOf(set).some(isStarting))
  );
}

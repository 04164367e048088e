/** How many Pods of a workload are ready, whatever its status says. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isKarmadaControlPlane } from '../../narration/story/karmada.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { isDown } from '../parts/places.ts';

const REPLICATED = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet)$/;

/** Only its controller updates a workload's status, so without one the Pods themselves are counted. */
export function readyCountOf(object: KubeObject, cluster: Snapshot): number | undefined {
  const isStale = REPLICATED.test(object.kind) && isDown(cluster, 'kube-controller-manager');
  if (!isStale || isKarmadaControlPlane(cluster.trace, cluster.us)) return objectStatus(object)?.ready;
  return cluster.podsOf(object).filter((pod) => isPodActive(pod) && isPodReady(pod)).length;
}

/** Its status still counts Pods that are no longer ready. */
export const hasLostPods = (object: KubeObject, cluster: Snapshot): boolean =>
  (readyCountOf(object, cluster) ?? 0) < (objectStatus(object)?.ready ?? 0);

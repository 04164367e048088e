import { memoizeByIdentity } from '../base/collections/memo.ts';
import { isPodReady } from '../kube/pods/pod-status.ts';
import type { Event } from '../kube/types/event.ts';
import type { Node } from '../kube/types/node.ts';
import type { Pod } from '../kube/types/pod.ts';
import { isNodeDown, lastingFaults, outagesUnder } from './outages.ts';
import type { Snapshot } from './snapshot.ts';

const looksHealthy = memoizeByIdentity((pod: Pod): boolean => {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const hasRestarted = [...containerStatuses, ...initContainerStatuses].some(
    ({ restartCount }) => restartCount,
  );
  const isResizing = pod.status?.conditions?.some(({ type }) => type.startsWith('PodResize')) === true;
  return isPodReady(pod) && !pod.metadata.deletionTimestamp && !hasRestarted && !isResizing;
});

/** The keys of the Pods that no rule needs to examine. In a large cluster, that is nearly all of them. */
export function healthyPodsIn(snapshot: Snapshot): ReadonlySet<string> {
  const { objects } = snapshot;
  // A failing liveness probe shows only in Events, until the kubelet restarts the container.
  const failingUids = new Set(
    objects
      .list<Partial<Event>>('events')
      .filter(({ object }) => object.reason === 'Unhealthy' && object.message?.startsWith('Liveness'))
      .map(({ object }) => object.involvedObject?.uid),
  );
  const hasOutage =
    lastingFaults(snapshot).length > 0 ||
    objects.list<Node>('nodes').some(({ object }) => isNodeDown(object, snapshot));
  const isHealthy = (pod: Pod) =>
    looksHealthy(pod) &&
    !failingUids.has(pod.metadata.uid) &&
    !(hasOutage && outagesUnder(pod, snapshot).length > 0);
  return new Set(
    objects
      .list<Pod>('pods')
      .filter(({ object }) => isHealthy(object))
      .map(({ key }) => key),
  );
}

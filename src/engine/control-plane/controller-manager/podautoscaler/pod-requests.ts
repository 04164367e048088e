/** What Pods request of a resource, which a utilization is a percentage of. Models calculateRequests of replica_calculator.go. */
import { ownValue } from '../../../../base/lookup.ts';
import { podRequests } from '../../../../kube/pods/pod-requests.ts';
import { isSidecar } from '../../../../kube/pods/pod-status.ts';
import { parseQuantity, scaledInt64 } from '../../../../kube/notation/quantity.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Failure } from './types.ts';

const MILLI = -3;
const hasOwnRequests = ({ spec }: Pod) =>
  Object.keys(spec.resources?.requests ?? {}).some(
    (name) => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-'),
  );

function requestOfPod(pod: Pod, resource: string, container: string): bigint | Failure {
  const { name: podName } = pod.metadata;
  if (container === '' && hasOwnRequests(pod)) {
    const whole = podRequests(pod).get(resource);
    return whole === undefined
      ? { error: `missing pod-level request for ${resource} in Pod ${podName}` }
      : scaledInt64(whole, MILLI);
  }
  let total = 0n;
  for (const { name, resources } of [
    ...pod.spec.containers,
    ...(pod.spec.initContainers ?? []).filter(isSidecar),
  ]) {
    if (container !== '' && name !== container) continue;
    const request = ownValue(resources?.requests, resource);
    if (request === undefined)
      return { error: `missing request for ${resource} in container ${name} of Pod ${podName}` };
    total += scaledInt64(parseQuantity(request), MILLI);
    if (name === container) return total;
  }
  return container === '' ? total : { error: `container ${container} not found in Pod ${podName}` };
}

/** Thousandths by the Pod's name. An empty `container` means all of them. */
export function requestsOf(
  pods: readonly Pod[],
  resource: string,
  container: string,
): ReadonlyMap<string, bigint> | Failure {
  const requests = new Map<string, bigint>();
  for (const pod of pods) {
    const request = requestOfPod(pod, resource, container);
    if (typeof request !== 'bigint') return request;
    requests.set(pod.metadata.name ?? '', request);
  }
  return requests;
}

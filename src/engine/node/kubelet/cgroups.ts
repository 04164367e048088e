/** The limits of a Pod's cgroups. Models cm/helpers_linux.go and kuberuntime_container_linux.go. */
import { milliValueOf, scaledValue, valueOf } from '../../../kube/notation/quantity.ts';
import { podLimits } from '../../../kube/pods/pod-requests.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { CriResources } from '../../wires/cri.ts';

/** The limit of the Pod's cgroup: the Pod-level one, or the total if every container has one. 0 means none. */
export function podMemoryLimitInBytes(pod: Pod): number {
  const { resources, containers, initContainers = [] } = pod.spec;
  const isLimited = (holder: Container['resources']) => valueOf(holder?.limits?.['memory']) > 0;
  if (!isLimited(resources) && ![...containers, ...initContainers].every((c) => isLimited(c.resources)))
    return 0;
  const limit = podLimits(pod).get('memory');
  return limit === undefined ? 0 : Number(scaledValue(limit, 0));
}

/** A container without a limit of its own gets the Pod-level one. */
export function criResourcesOf({ spec }: Pod, { resources }: Container): CriResources {
  const shared = spec.resources?.limits;
  const podMemory = valueOf(shared?.['memory']);
  const milliCpu = milliValueOf(resources?.limits?.['cpu']) || milliValueOf(shared?.['cpu']);
  return {
    memoryLimitInBytes: valueOf(resources?.limits?.['memory']) || podMemory,
    ...(milliCpu === 0 ? {} : { cpuLimitInCores: milliCpu / 1000 }),
    ...(podMemory === 0 ? {} : { podMemoryLimitInBytes: podMemory }),
  };
}

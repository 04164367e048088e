/** A Pod's memory against its containers' limits, and all Pods' memory against the node. */
import { valueOf } from '../../../../kube/notation/quantity.ts';
import { EVICTION_MEMORY_IN_BYTES } from '../../../../kube/pods/node-resources.ts';
import { activityNow, isRunning } from './activity.ts';
import { type PodScene, specOf } from './pod-scene.ts';

export interface ContainerMemory {
  readonly name: string;
  readonly usedInBytes: number;
  /** 0 if not set. */
  readonly requestInBytes: number;
  readonly limitInBytes: number;
  readonly oomKills: number;
  /** It is not running, and its latest attempt was killed for memory. */
  readonly isOomKilled: boolean;
}

export interface NodeMemory {
  readonly capacityInBytes: number;
  /** The kubelet evicts Pods when usage passes this. */
  readonly thresholdInBytes: number;
  readonly requestedInBytes: number;
  readonly allocatableInBytes: number;
  readonly hasPressure: boolean;
  /** Largest first. */
  readonly pods: readonly { readonly key: string; readonly usedInBytes: number }[];
}

export function containerMemoryOf(scene: PodScene): readonly ContainerMemory[] {
  const { row, runtime, history, us } = scene;
  return row.containers.map(({ name, exit }) => {
    const resources = specOf(scene, name)?.resources;
    const limitInBytes = valueOf(
      resources?.limits?.['memory'] ?? scene.pod?.spec.resources?.limits?.['memory'],
    );
    const isUp = isRunning(activityNow(scene, name));
    const wanted = (runtime?.containers ?? []).filter(
      (one) => isUp && one.pod === row.key && one.name === name,
    );
    const kills = history.flatMap((sample) => {
      const ended =
        sample.atUs <= us ? sample.row.containers.find((one) => one.name === name)?.exit : undefined;
      return ended?.reason === 'OOMKilled' ? [ended.atUs] : [];
    });
    return {
      name,
      usedInBytes: Math.min(limitInBytes || Infinity, Math.max(0, ...wanted.map((one) => one.memoryInBytes))),
      requestInBytes: valueOf(resources?.requests?.['memory']),
      limitInBytes,
      oomKills: new Set(kills).size,
      isOomKilled: !isUp && exit?.reason === 'OOMKilled',
    };
  });
}

export function nodeMemoryOf({ kubelet, runtime }: PodScene): NodeMemory | undefined {
  if (kubelet === undefined) return undefined;
  const used = new Map<string, number>();
  for (const { pod, memoryInBytes } of runtime?.containers ?? [])
    if (memoryInBytes > 0) used.set(pod, (used.get(pod) ?? 0) + memoryInBytes);
  return {
    capacityInBytes: kubelet.memoryCapacityInBytes,
    thresholdInBytes: kubelet.memoryCapacityInBytes - EVICTION_MEMORY_IN_BYTES,
    requestedInBytes: kubelet.requested.memoryInBytes,
    allocatableInBytes: kubelet.allocatable.memoryInBytes,
    hasPressure: kubelet.hasMemoryPressure,
    pods: [...used]
      .map(([key, usedInBytes]) => ({ key, usedInBytes }))
      .sort((a, b) => b.usedInBytes - a.usedInBytes),
  };
}

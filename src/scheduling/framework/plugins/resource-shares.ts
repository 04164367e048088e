/** How much of a node's resources is requested, for plugins that score by it. Models plugins/noderesources resource_allocation.go. */
import type { NodeInfo } from '../node-info.ts';
import type { ResourceSpec } from '../plugin-args.ts';
import type { PodInfo, Resource } from '../pod-info.ts';

export const CPU_AND_MEMORY: readonly ResourceSpec[] = [{ name: 'cpu' }, { name: 'memory' }];

export function resourcesOf(resources: readonly ResourceSpec[] | undefined): readonly ResourceSpec[] {
  return resources === undefined || resources.length === 0 ? CPU_AND_MEMORY : resources;
}

/** One resource of a node: requested without and with the Pod, and what there is. All 0 where it does not count. */
export interface Share {
  readonly before: number;
  readonly after: number;
  readonly capacity: number;
}

const NO_SHARE: Share = { before: 0, after: 0, capacity: 0 };

export function amountOf(resource: Resource, name: string): number {
  switch (name) {
    case 'cpu':
      return resource.milliCpu;
    case 'memory':
      return resource.memory;
    case 'ephemeral-storage':
      return resource.ephemeralStorage;
    default:
      return resource.scalars[name] ?? 0;
  }
}

const BASIC: ReadonlySet<string> = new Set(['cpu', 'memory', 'ephemeral-storage']);

/** `nonZero`: containers that ask for no CPU or memory count with a little all the same. */
export function sharesWith(
  pod: PodInfo,
  node: NodeInfo,
  resources: readonly ResourceSpec[],
  counting: 'nonZero' | 'requested',
): readonly Share[] {
  const asked = (name: string): readonly [number, number] => {
    if (counting === 'nonZero' && name === 'cpu') return [node.nonZeroMilliCpu, pod.nonZeroMilliCpu];
    if (counting === 'nonZero' && name === 'memory') return [node.nonZeroMemory, pod.nonZeroMemory];
    return [amountOf(node.requested, name), amountOf(pod.requests, name)];
  };
  return resources.map(({ name }) => {
    const [before, more] = asked(name);
    const capacity = amountOf(node.allocatable, name);
    // An extended resource that the Pod does not ask for says nothing about the node.
    return capacity === 0 || (more === 0 && !BASIC.has(name))
      ? NO_SHARE
      : { before, after: before + more, capacity };
  });
}

import type { ResourceList } from '../json/value.ts';

/** What a node has for its Pods. */
export interface NodeAmounts {
  readonly milliCpu: number;
  readonly memoryInBytes: number;
  readonly pods: number;
}

/** Memory that a kubelet keeps free so that it can evict in time: its threshold `memory.available<100Mi`. */
export const EVICTION_MEMORY_IN_BYTES = 100 * 2 ** 20;

/** `8Gi`: in the largest unit that leaves a whole number. */
function bytesText(bytes: number): string {
  const units = ['Ki', 'Mi', 'Gi'];
  let amount = bytes;
  let unit = '';
  while (units.length > 0 && amount % 1024 === 0) {
    amount /= 1024;
    unit = units.shift() as string;
  }
  return `${amount}${unit}`;
}

export const DISK_IN_BYTES = 100 * 2 ** 30;
/** The threshold `nodefs.available<10%`, a share that upstream keeps as a float32. */
export const EVICTION_DISK_IN_BYTES = Math.floor(DISK_IN_BYTES * Math.fround(0.1));

/**
 * Capacity and allocatable of a node that has these amounts for Pods. With `keptBackInBytes` of memory a tenth of its disk is kept back, too.
 * Models cm/node_container_manager_linux.go getNodeAllocatableAbsolute and eviction/helpers.go.
 */
export function nodeResources(
  { milliCpu, memoryInBytes, pods }: NodeAmounts,
  keptBackInBytes = 0,
): { readonly capacity: ResourceList; readonly allocatable: ResourceList } {
  const cpu = milliCpu % 1000 === 0 ? String(milliCpu / 1000) : `${milliCpu}m`;
  const diskKeptBack = keptBackInBytes > 0 ? EVICTION_DISK_IN_BYTES : 0;
  const listed = (memory: number, disk: number): ResourceList => ({
    cpu,
    'ephemeral-storage': bytesText(disk),
    memory: bytesText(memory),
    pods: String(pods),
  });
  return {
    capacity: listed(memoryInBytes + keptBackInBytes, DISK_IN_BYTES),
    allocatable: listed(memoryInBytes, DISK_IN_BYTES - diskKeptBack),
  };
}

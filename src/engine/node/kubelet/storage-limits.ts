/** Evicts Pods that exceed their local storage limits. Models eviction_manager.go localStorageEviction. */
import { quantityText, scaledValue, valueOf } from '../../../kube/notation/quantity.ts';
import { podLimits } from '../../../kube/pods/pod-requests.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { CriContainerSpec, DiskUsage } from '../../wires/cri.ts';
import { withPod } from './cri-calls.ts';
import { endPod, isEvictable, MONITORING_IN_US, type Sync } from './eviction.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';
import { ownDirectoryOf } from './volume-plugins.ts';

const STORAGE = 'ephemeral-storage';

/** The emptyDir volumes on the node's disk. Those in memory count against the memory limit instead. */
function emptyDirsOf({ uid, pod }: PodWorker) {
  return (pod.spec.volumes ?? []).flatMap((volume) => {
    const source = volume['emptyDir'] as
      | { readonly medium?: string; readonly sizeLimit?: string }
      | undefined;
    return source && source.medium !== 'Memory'
      ? [{ name: volume.name, path: ownDirectoryOf(uid, volume), sizeLimit: source.sizeLimit }]
      : [];
  });
}

const hasStorageLimit = ({ spec }: Pod) =>
  [...spec.containers, ...(spec.initContainers ?? [])].some(({ resources }) => resources?.limits?.[STORAGE]);

/** Asks the runtime to report disk usage, but only for a Pod with a limit. */
export function measuredPathsOf(worker: PodWorker): Pick<CriContainerSpec, 'measuredPaths'> {
  const emptyDirs = emptyDirsOf(worker);
  return hasStorageLimit(worker.pod) || emptyDirs.some(({ sizeLimit }) => sizeLimit)
    ? { measuredPaths: emptyDirs.map(({ path }) => path) }
    : {};
}

/** The eviction message for the first limit that the Pod exceeds. */
function exceededLimit(worker: PodWorker): string | undefined {
  const { pod, diskUsage } = worker;
  const exceeds = (key: string, limit: string | undefined) =>
    valueOf(limit) > 0 && (diskUsage?.[key] ?? 0) > valueOf(limit);
  const volume = emptyDirsOf(worker).find(({ path, sizeLimit }) => exceeds(path, sizeLimit));
  if (volume) return `Usage of EmptyDir volume "${volume.name}" exceeds the limit "${volume.sizeLimit}". `;
  const total = podLimits(pod).get(STORAGE);
  const used = Object.values(diskUsage ?? {}).reduce((sum, bytes) => sum + bytes, 0);
  if (total !== undefined && used > Number(scaledValue(total, 0)))
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${quantityText(total)}. `;
  const container = pod.spec.containers.find(({ name, resources }) =>
    exceeds(name, resources?.limits?.[STORAGE]),
  );
  return (
    container &&
    `Container ${container.name} exceeded its local ephemeral storage limit "${container.resources?.limits?.[STORAGE]}". `
  );
}

/** Stores what a container has written. If that is too much, the next periodic check finds it. */
export function noteDiskUsage(state: KubeletState, data: string, { context }: Env): KubeletState {
  const { podUid, bytes } = JSON.parse(data) as DiskUsage;
  const before = state.pods.get(podUid);
  if (before === undefined) return state;
  const worker = { ...before, diskUsage: { ...before.diskUsage, ...bytes } };
  if (exceededLimit(worker) !== undefined) {
    const afterInUs = MONITORING_IN_US - (context.nowUs % MONITORING_IN_US);
    context.timer({ name: `storage-limits/${podUid}`, afterInUs, data: podUid });
  }
  return withPod(state, worker);
}

export function enforceStorageLimits(state: KubeletState, uid: string, env: Env, sync: Sync): KubeletState {
  const worker = state.pods.get(uid);
  const message = worker && isEvictable(worker) ? exceededLimit(worker) : undefined;
  return worker && message ? endPod(state, worker, { reason: 'Evicted', message }, env, sync) : state;
}

/** Which of several Pods comes first. Models what kubectl's podutils and controller_utils.go have in common. */
import { isPodReady, isSidecar } from './pod-status.ts';
import { readyCondition } from '../api/ready-condition.ts';
import { parseSeconds } from '../notation/time.ts';
import type { Pod } from '../types/pod.ts';

/** Unix seconds since when the Pod is ready; undefined while it is not. */
export function readySince(pod: Pod): number | undefined {
  const condition = readyCondition(pod);
  return condition?.status === 'True' && condition.lastTransitionTime
    ? parseSeconds(condition.lastTransitionTime)
    : undefined;
}

/** Unix seconds. */
export function createdAt({ metadata }: Pod): number | undefined {
  return metadata.creationTimestamp ? parseSeconds(metadata.creationTimestamp) : undefined;
}

/** Most restarts of a plain container and of a sidecar. */
function restarts({ spec, status }: Pod): readonly [number, number] {
  let plain = 0;
  let sidecar = 0;
  for (const { restartCount } of status?.containerStatuses ?? []) plain = Math.max(plain, restartCount ?? 0);
  const sidecars = new Set((spec.initContainers ?? []).filter(isSidecar).map(({ name }) => name));
  for (const { name, restartCount } of status?.initContainerStatuses ?? [])
    if (sidecars.has(name)) sidecar = Math.max(sidecar, restartCount ?? 0);
  return [plain, sidecar];
}

/** Negative when `a` was restarted more often. */
export function compareRestarts(a: Pod, b: Pod): number {
  const [plainA, sidecarA] = restarts(a);
  const [plainB, sidecarB] = restarts(b);
  return plainB - plainA || sidecarB - sidecarA;
}

/** Places of the phases; all others come with the number for ''. */
const PHASES = {
  logs: { '': 0, Unknown: 1, Pending: 2 },
  attach: { Running: 0, Unknown: 1, '': 2 },
} as const satisfies Record<string, Readonly<Record<string, number>>>;

export type PodPurpose = keyof typeof PHASES;

const NEVER = Number.POSITIVE_INFINITY;

/** Negative when a person who names a workload rather means `a`. Models podutils ByLogging, and ActivePods from its end. */
export function comparePodsForKubectl(a: Pod, b: Pod, purpose: PodPurpose): number {
  const phases: Readonly<Record<string, number>> = PHASES[purpose];
  const phase = ({ status }: Pod) => phases[status?.phase ?? ''] ?? phases[''] ?? 0;
  const later = (isLater: (pod: Pod) => boolean) => Number(isLater(a)) - Number(isLater(b));
  const sooner = (at: (pod: Pod) => number | undefined) => {
    const [x, y] = [at(a) ?? NEVER, at(b) ?? NEVER];
    return x === y ? 0 : x - y;
  };
  return (
    later(({ spec }) => !spec.nodeName) ||
    phase(a) - phase(b) ||
    later((pod) => !isPodReady(pod)) ||
    (purpose === 'attach' ? later(({ metadata }) => Boolean(metadata.deletionTimestamp)) : 0) ||
    sooner(readySince) ||
    (purpose === 'logs' ? compareRestarts(a, b) : compareRestarts(b, a)) ||
    sooner(createdAt)
  );
}

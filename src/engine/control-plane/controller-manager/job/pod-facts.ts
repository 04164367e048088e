/** What the Job controller reads off a Pod. */
import { isPodTerminal, isSidecar } from '../../../../kube/pods/pod-status.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import type { Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';

export const TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';

/** Whether the Pod is still held until its end is counted. */
export function isTracked({ metadata }: Pod): boolean {
  return metadata.finalizers?.includes(TRACKING_FINALIZER) === true;
}

/** Whether only Pods that have ended are replaced, and not those that are still ending. */
export function replacesFailedOnly({ spec }: Job): boolean {
  return spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined;
}

/** A Pod that is being deleted counts as failed, since it may never say how it ended. */
export function hasFailed(pod: Pod, job: Job): boolean {
  const phase = pod.status?.phase;
  if (phase === 'Failed') return true;
  return !replacesFailedOnly(job) && Boolean(pod.metadata.deletionTimestamp) && phase !== 'Succeeded';
}

export function isTerminating(pod: Pod): boolean {
  return Boolean(pod.metadata.deletionTimestamp) && !isPodTerminal(pod);
}

const timeOf = (text: string | null | undefined) => parseTimeUs(text ?? '');

/** When the last container ended; undefined while one has not. Sidecars end behind the others. */
function lastExitUs({ spec, status }: Pod): number | undefined {
  const sidecars = new Set((spec.initContainers ?? []).filter(isSidecar).map(({ name }) => name));
  const ends = [
    ...(status?.containerStatuses ?? []),
    ...(status?.initContainerStatuses ?? []).filter(({ name }) => sidecars.has(name)),
  ].map(({ state }) => timeOf(state?.terminated?.finishedAt));
  return ends.length === 0 || ends.includes(undefined) ? undefined : Math.max(...(ends as number[]));
}

function deletedAtUs({ metadata }: Pod): number | undefined {
  const endUs = timeOf(metadata.deletionTimestamp);
  return endUs === undefined ? undefined : endUs - (metadata.deletionGracePeriodSeconds ?? 0) * 1_000_000;
}

/** When a Pod ended, in Unix microseconds. Models job/backoff_utils.go getFinishedTime. */
export function finishedAtUs(pod: Pod): number {
  const ready = readyCondition(pod);
  const unreadyUs = ready?.status === 'False' ? timeOf(ready.lastTransitionTime) : undefined;
  return lastExitUs(pod) ?? unreadyUs ?? deletedAtUs(pod) ?? timeOf(pod.metadata.creationTimestamp) ?? 0;
}

/** How long a Job waits before it makes another Pod after failures: 10 s, doubled each time, at most 10 min. Models job/backoff_utils.go. */
import { jobBackoffInUs } from '../../../../kube/pods/controller-delays.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { finishedAtUs } from './pod-facts.ts';

export interface FailureRecord {
  /** Pods that failed since the last success. */
  readonly failures: number;
  /** Unix microseconds. */
  readonly lastAtUs: number;
}

export const NO_FAILURES: FailureRecord = { failures: 0, lastAtUs: 0 };

/** The record with the Pods that were newly found ended. */
export function withEnded(
  before: FailureRecord,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): FailureRecord {
  if (succeeded.length + failed.length === 0) return before;
  const ends = failed.map(finishedAtUs);
  if (succeeded.length === 0)
    return { failures: before.failures + failed.length, lastAtUs: Math.max(...ends) };
  const lastSuccessUs = Math.max(...succeeded.map(finishedAtUs));
  const later = ends.filter((atUs) => atUs > lastSuccessUs);
  return later.length === 0 ? NO_FAILURES : { failures: later.length, lastAtUs: Math.max(...later) };
}

/** Microseconds until the next Pod may be made; `unixUs` is now. */
export function remainingInUs({ failures, lastAtUs }: FailureRecord, unixUs: number): number {
  if (failures === 0) return 0;
  return Math.max(0, jobBackoffInUs(failures) - (unixUs - lastAtUs));
}

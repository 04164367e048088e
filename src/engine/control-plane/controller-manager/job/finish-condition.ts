/**
 * Whether a Job is finished before its Pods are counted, and why. Models the order of the checks in
 * job_controller.go syncJob.
 */
import { conditionOf as conditionIn } from '../../../../kube/pods/pod-status.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import type { Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Condition } from '../../../../kube/json/value.ts';
import { conditionOf, isIndexed, isSuspended, type SyncJobContext } from './sync-context.ts';
import { matchPodFailurePolicy } from './failure-policy.ts';
import { parseIndexes, sharedCount, totalOf } from './indexes.ts';
import { hasFailed } from './pod-facts.ts';

export const FAILURE_TARGET = 'FailureTarget';
export const SUCCESS_CRITERIA_MET = 'SuccessCriteriaMet';

/** Pods that restart in place count their restarts against the limit. */
function isPastLimitInPlace({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec.template.spec.restartPolicy !== 'OnFailure') return false;
  let restarts = 0;
  for (const { status } of pods) {
    if (status?.phase !== 'Running' && status?.phase !== 'Pending') continue;
    for (const s of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
      restarts += s.restartCount ?? 0;
  }
  const limit = spec.backoffLimit ?? 0;
  return limit === 0 ? restarts > 0 : restarts >= limit;
}

/** Microseconds until the Job's deadline; undefined without one, or while it is suspended. */
export function untilDeadlineInUs({ job, unixUs }: SyncJobContext): number | undefined {
  const seconds = job.spec.activeDeadlineSeconds;
  if (seconds === undefined || isSuspended(job)) return undefined;
  const startedAtUs = parseTimeUs(job.status?.startTime ?? '') ?? unixUs;
  return startedAtUs + seconds * 1_000_000 - unixUs;
}

function limitFailure(sync: SyncJobContext): readonly [string, string] | undefined {
  const { job, pods, failed } = sync;
  if (failed > (job.spec.backoffLimit ?? 0) || isPastLimitInPlace(job, pods))
    return ['BackoffLimitExceeded', 'Job has reached the specified backoff limit'];
  return (untilDeadlineInUs(sync) ?? 1) <= 0
    ? ['DeadlineExceeded', 'Job was active longer than specified deadline']
    : undefined;
}

function indexFailure({
  job,
  completed,
  failedIndexes,
}: SyncJobContext): readonly [string, string] | undefined {
  const failed = failedIndexes === undefined ? 0 : totalOf(failedIndexes);
  const { maxFailedIndexes, completions = 0 } = job.spec;
  if (maxFailedIndexes !== undefined && failed > maxFailedIndexes)
    return ['MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes'];
  return failed > 0 && failed + totalOf(completed) >= completions
    ? ['FailedIndexes', 'Job has failed indexes']
    : undefined;
}

/** Models job/success_policy.go. */
function successRule({ job, completed }: SyncJobContext): number {
  if (!isIndexed(job) || completed.length === 0) return -1;
  return (job.spec.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined)
      return succeededCount !== undefined && totalOf(completed) >= succeededCount;
    const wanted = parseIndexes(succeededIndexes, job.spec.completions ?? 0);
    const shared = sharedCount(wanted, completed);
    return wanted.length > 0 && (shared === totalOf(wanted) || shared >= (succeededCount ?? Infinity));
  });
}

/** The condition that ends the Job: SuccessCriteriaMet, FailureTarget, or Failed when FailureTarget stands in the status already. */
export function finishConditionOf(sync: SyncJobContext): Condition | undefined {
  const { job, pods, time } = sync;
  const met = conditionIn(job.status, SUCCESS_CRITERIA_MET);
  if (met?.status === 'True') return met;
  const target = conditionIn(job.status, FAILURE_TARGET);
  if (target?.status === 'True')
    return conditionOf('Failed', target.reason ?? '', target.message ?? '', time);
  for (const pod of job.spec.podFailurePolicy ? pods : []) {
    const message = hasFailed(pod, job) ? matchPodFailurePolicy(job, pod).failsJob : undefined;
    if (message !== undefined) return conditionOf(FAILURE_TARGET, 'PodFailurePolicy', message, time);
  }
  const failure = limitFailure(sync) ?? indexFailure(sync);
  if (failure !== undefined) return conditionOf(FAILURE_TARGET, failure[0], failure[1], time);
  const rule = successRule(sync);
  return rule < 0
    ? undefined
    : conditionOf(SUCCESS_CRITERIA_MET, 'SuccessPolicy', `Matched rules at index ${rule}`, time);
}

/**
 * Counts Pods that have ended without ever counting one twice: their UIDs go into the status, then their finalizers are removed, then the counters rise.
 * Models job_controller.go trackJobStatusAndRemoveFinalizers.
 */
import type { Job, JobStatus } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Condition, jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import type { Action, Batch } from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { conditionOf, isIndexed, type SyncJobContext } from './sync-context.ts';
import { matchPodFailurePolicy } from './failure-policy.ts';
import { hasIndex, indexesText, indexOf, totalOf, withIndexes } from './indexes.ts';
import { releaseAction } from './manage.ts';
import { hasFailed } from './pod-facts.ts';
import { FAILURE_TARGET, SUCCESS_CRITERIA_MET } from './finish-condition.ts';

const UNCOUNTED_MAX = 500;
const RELEASE = 'release ';
const RECORD = 'record ';

/** UID of the Pod whose finalizer a request removes. */
export function releasedBy({ mark }: Action): string | undefined {
  return mark?.startsWith(RELEASE) ? mark.slice(RELEASE.length) : undefined;
}

/** Failures and time of the last one that are to be remembered when a request succeeds. */
export function recordedBy({ mark }: Action): readonly [number, number] | undefined {
  if (!mark?.startsWith(RECORD)) return undefined;
  const [failures, lastAtUs] = mark.slice(RECORD.length).split(' ').map(Number);
  return [failures ?? 0, lastAtUs ?? 0];
}

type Draft = { -readonly [F in keyof JobStatus]: JobStatus[F] };

interface Uncounted {
  succeeded: readonly string[];
  failed: readonly string[];
}

function uncountedOf({ uncountedTerminatedPods }: JobStatus): Uncounted {
  const { succeeded = [], failed = [] } = uncountedTerminatedPods ?? {};
  return { succeeded, failed };
}

/** A status as the API writes it: counters that are 0 and empty lists are left out. */
function written(status: Draft, { succeeded, failed }: Uncounted): JobStatus {
  const { active, succeeded: done, failed: broken, completedIndexes, conditions, ...rest } = status;
  return {
    ...rest,
    ...(conditions && conditions.length > 0 ? { conditions } : {}),
    ...(active ? { active } : {}),
    ...(done ? { succeeded: done } : {}),
    ...(broken ? { failed: broken } : {}),
    ...(completedIndexes ? { completedIndexes } : {}),
    uncountedTerminatedPods: {
      ...(succeeded.length > 0 ? { succeeded } : {}),
      ...(failed.length > 0 ? { failed } : {}),
    },
  };
}

/** Counts those whose finalizer is gone. */
function count(status: Draft, uncounted: Uncounted, held: ReadonlySet<string>, indexed: boolean): void {
  const still = (uids: readonly string[]) => uids.filter((uid) => held.has(uid));
  const succeeded = still(uncounted.succeeded);
  const failed = still(uncounted.failed);
  if (!indexed) status.succeeded = (status.succeeded ?? 0) + uncounted.succeeded.length - succeeded.length;
  status.failed = (status.failed ?? 0) + uncounted.failed.length - failed.length;
  uncounted.succeeded = succeeded;
  uncounted.failed = failed;
}

/** Whether the finalizer of a Pod may go: it has ended, or the Job has. */
function isDone({ job, kept }: SyncJobContext, pod: Pod, ending: Condition | undefined): boolean {
  if (job.metadata.deletionTimestamp || ending !== undefined || pod.status?.phase === 'Succeeded')
    return true;
  if (!hasFailed(pod, job)) return false;
  const index = indexOf(pod);
  return index === undefined || kept.get(index)?.metadata.uid !== pod.metadata.uid;
}

interface Counted {
  readonly release: readonly Pod[];
  readonly indexes: readonly number[];
  /** Whether some had to be left for the next time. */
  readonly more: boolean;
}

/** Whether a Pod's end matters to the counters: not that of an index which the Job does not have. */
function isCountable(job: Job, pod: Pod): boolean {
  return !isIndexed(job) || (indexOf(pod) ?? Number.POSITIVE_INFINITY) < (job.spec.completions ?? 0);
}

/** Notes one Pod that has ended, in the list for its end. Returns the index that it completed, if any. */
function note(
  sync: SyncJobContext,
  pod: Pod,
  uncounted: Uncounted,
  isJobFailed: boolean,
): number | undefined {
  const { job, before } = sync;
  const uid = pod.metadata.uid ?? '';
  if (uncounted.failed.includes(uid) || !isCountable(job, pod)) return undefined;
  if (pod.status?.phase !== 'Succeeded') {
    if ((isJobFailed || hasFailed(pod, job)) && matchPodFailurePolicy(job, pod).counts)
      uncounted.failed = [...uncounted.failed, uid];
    return undefined;
  }
  const index = isIndexed(job) ? indexOf(pod) : undefined;
  if (index !== undefined) return hasIndex(before, index) ? undefined : index;
  if (!uncounted.succeeded.includes(uid)) uncounted.succeeded = [...uncounted.succeeded, uid];
  return undefined;
}

/** Notes Pods that have ended, or count as failed because the Job is over. */
function collect(sync: SyncJobContext, uncounted: Uncounted, ending: Condition | undefined): Counted {
  const release: Pod[] = [];
  const indexes: number[] = [];
  const isJobFailed = ending !== undefined && ending.type !== SUCCESS_CRITERIA_MET;
  const byIndex = (a: Pod, b: Pod) => (indexOf(a) ?? -1) - (indexOf(b) ?? -1);
  for (const pod of isIndexed(sync.job) ? [...sync.pods].sort(byIndex) : sync.pods) {
    if (!sync.isHeld(pod) || !isDone(sync, pod, ending)) continue;
    release.push(pod);
    const index = note(sync, pod, uncounted, isJobFailed);
    if (index !== undefined) indexes.push(index);
    if (indexes.length + uncounted.succeeded.length + uncounted.failed.length >= UNCOUNTED_MAX)
      return { release, indexes, more: true };
  }
  return { release, indexes, more: false };
}

function withCondition(status: Draft, condition: Condition): void {
  const conditions = status.conditions ?? [];
  if (!conditions.some(({ type }) => type === condition.type)) status.conditions = [...conditions, condition];
}

function statusAction(job: Job, status: JobStatus, more: Partial<Action>): Action {
  return {
    method: 'PUT',
    path: `/apis/batch/v1/namespaces/${job.metadata.namespace}/jobs/${job.metadata.name}/status`,
    body: { ...job, status },
    subject: `jobs.batch/${keyOf(job)}`,
    ...more,
  };
}

/** The write of a status that counts nobody; undefined when it says what is stored. */
export function statusChange(job: Job, next: JobStatus): Action | undefined {
  const status = written(next, uncountedOf(next));
  return jsonEqual(status, written(job.status ?? {}, uncountedOf(job.status ?? {})))
    ? undefined
    : statusAction(job, status, {});
}

function endEvent(job: Job, { type, reason = '', message = '' }: Condition): EventSpec {
  const object = referenceTo(job);
  return type === 'Complete'
    ? { object, type: 'Normal', reason: 'Completed', message: 'Job completed' }
    : { object, type: 'Warning', reason, message };
}

/** Puts the indexes that are done into an indexed Job's status. */
function setStatusIndexes(
  { job, before, failedIndexes }: SyncJobContext,
  status: Draft,
  indexes: readonly number[],
): void {
  if (!isIndexed(job)) return;
  const completed = withIndexes(before, indexes);
  status.succeeded = totalOf(completed);
  status.completedIndexes = indexesText(completed);
  if (failedIndexes !== undefined) status.failedIndexes = indexesText(failedIndexes);
}

/** A Job ends in two steps: the condition that says it will, then the one that says it has. Returns the second. */
function announce(status: Draft, ending: Condition | undefined, time: string): Condition | undefined {
  if (ending?.type !== FAILURE_TARGET && ending?.type !== SUCCESS_CRITERIA_MET) return ending;
  withCondition(status, ending);
  const type = ending.type === FAILURE_TARGET ? 'Failed' : 'Complete';
  return conditionOf(type, ending.reason ?? '', ending.message ?? '', time);
}

/** The first write: who ended is noted by UID. None when the status says all that already. */
function noteBatch(sync: SyncJobContext, status: JobStatus, event: EventSpec | undefined): readonly Batch[] {
  const { job, record } = sync;
  if (event === undefined && statusChange(job, status) === undefined) return [];
  const mark = `${RECORD}${record.failures} ${record.lastAtUs}`;
  return [{ actions: [statusAction(job, status, { mark, ...(event ? { onSuccess: event } : {}) })] }];
}

/**
 * The writes that bring the status from what is stored to `next`, and count what has ended on the way. `event` belongs to the first of them.
 */
export function trackJobStatus(
  sync: SyncJobContext,
  next: JobStatus,
  ending: Condition | undefined,
  event: EventSpec | undefined,
): readonly Batch[] {
  const { job, time } = sync;
  const status: Draft = { ...next };
  const uncounted = uncountedOf(next);
  const held = new Set(sync.pods.filter((pod) => sync.isHeld(pod)).map(({ metadata }) => metadata.uid ?? ''));
  count(status, uncounted, held, isIndexed(job));
  const { release, indexes, more } = collect(sync, uncounted, ending);
  setStatusIndexes(sync, status, indexes);
  const last = announce(status, ending, time);
  const first = written(status, uncounted);
  const free = release.map((pod) => releaseAction(job, pod, RELEASE + (pod.metadata.uid ?? '')));
  const batches: Batch[] = [...noteBatch(sync, first, event), { actions: free }];
  for (const { metadata } of release) held.delete(metadata.uid ?? '');
  count(status, uncounted, held, isIndexed(job));
  const waits = uncounted.succeeded.length + uncounted.failed.length + (status.terminating ?? 0) > 0;
  const over = more || waits ? undefined : last;
  if (over !== undefined) withCondition(status, over);
  if (over?.type === 'Complete') status.completionTime = time;
  const second = written(status, uncounted);
  if (jsonEqual(first, second)) return batches;
  const onSuccess = over === undefined ? {} : { onSuccess: endEvent(job, over) };
  return [...batches, { actions: [statusAction(job, second, { freshVersion: true, ...onSuccess })] }];
}

/**
 * What a reconcile gathers about a Job before it decides anything. Models the first half of job_controller.go
 * syncJob.
 */
import { isPodActive, isPodReady } from '../../../../kube/pods/pod-status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Condition } from '../../../../kube/json/value.ts';
import type { View } from '../../../client-go/controller.ts';
import { ownedPods } from '../owned-pods.ts';
import { type FailureRecord, NO_FAILURES, withEnded } from './backoff.ts';
import { matchPodFailurePolicy } from './failure-policy.ts';
import {
  hasIndex,
  type Indexes,
  indexOf,
  NO_INDEXES,
  parseIndexes,
  totalOf,
  withIndexes,
} from './indexes.ts';
import type { JobMemory } from './memory.ts';
import { finishedAtUs, hasFailed, isTerminating, isTracked } from './pod-facts.ts';

const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED_FAILURES = 'batch.kubernetes.io/job-index-ignored-failure-count';

export interface SyncJobContext {
  readonly key: string;
  readonly job: Job;
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly ready: number;
  readonly terminating: number;
  /** Pods that ended well, whether or not the status counts them yet. */
  readonly succeeded: number;
  readonly failed: number;
  readonly record: FailureRecord;
  /** Completed indexes as the status has them, and with those that are new. */
  readonly before: Indexes;
  readonly completed: Indexes;
  /** Only with a back-off limit for each index. */
  readonly failedIndexes: Indexes | undefined;
  /** Failed Pods that stay until their index has a new one, which takes over their count of failures. */
  readonly kept: ReadonlyMap<number, Pod>;
  /** Unix microseconds, and the same as the API writes it. */
  readonly unixUs: number;
  readonly time: string;
  /** Whether a Pod waits to be counted: it has the finalizer, and nobody has removed it yet. */
  isHeld(pod: Pod): boolean;
}

export const isIndexed = ({ spec }: Job) => spec.completionMode === 'Indexed';
export const isSuspended = ({ spec }: Job) => spec.suspend === true;

export function conditionOf(type: string, reason: string, message: string, time: string): Condition {
  return { type, status: 'True', lastProbeTime: time, lastTransitionTime: time, reason, message };
}

function countOf(pod: Pod | undefined, annotation: string): number {
  const text = pod?.metadata.annotations?.[annotation] ?? '';
  return /^\d{1,9}$/.test(text) ? Number(text) : 0;
}

/** Failures of an index so far, those that the policy ignores included. */
export function failuresOf(pod: Pod): number {
  return countOf(pod, FAILURES) + countOf(pod, IGNORED_FAILURES);
}

/** Annotations by which a new Pod of an index carries on the count of the one it replaces. */
export function failureAnnotations(job: Job, replaced: Pod | undefined): Readonly<Record<string, string>> {
  let counted = countOf(replaced, FAILURES);
  let ignored = countOf(replaced, IGNORED_FAILURES);
  if (replaced !== undefined && matchPodFailurePolicy(job, replaced).counts) counted += 1;
  else if (replaced !== undefined) ignored += 1;
  return { [FAILURES]: String(counted), ...(ignored > 0 ? { [IGNORED_FAILURES]: String(ignored) } : {}) };
}

function isIndexFailed(job: Job, pod: Pod): boolean {
  if (!hasFailed(pod, job)) return false;
  const { action, counts } = matchPodFailurePolicy(job, pod);
  return action === 'FailIndex' || (counts && countOf(pod, FAILURES) >= (job.spec.backoffLimitPerIndex ?? 0));
}

interface IndexView {
  readonly before: Indexes;
  readonly completed: Indexes;
  readonly failedIndexes: Indexes | undefined;
  readonly kept: ReadonlyMap<number, Pod>;
}

const NOT_INDEXED: IndexView = {
  before: NO_INDEXES,
  completed: NO_INDEXES,
  failedIndexes: undefined,
  kept: new Map(),
};

/** Pods by index that must not go before their replacement is there. Models getPodsWithDelayedDeletionPerIndex. */
function keptPods(
  held: readonly (readonly [number, Pod])[],
  job: Job,
  busy: ReadonlySet<number>,
  done: (index: number) => boolean,
): ReadonlyMap<number, Pod> {
  const kept = new Map<number, Pod>();
  for (const [index, pod] of held) {
    if (!hasFailed(pod, job) || busy.has(index) || done(index)) continue;
    const other = kept.get(index);
    if (
      other === undefined ||
      (failuresOf(other) <= failuresOf(pod) && finishedAtUs(pod) >= finishedAtUs(other))
    )
      kept.set(index, pod);
  }
  return kept;
}

function indexView(
  job: Job,
  pods: readonly Pod[],
  active: readonly Pod[],
  isHeld: (pod: Pod) => boolean,
): IndexView {
  if (!isIndexed(job)) return NOT_INDEXED;
  const completions = job.spec.completions ?? 0;
  const held = pods.flatMap((pod) => {
    const index = indexOf(pod);
    return isHeld(pod) && index !== undefined && index < completions ? [[index, pod] as const] : [];
  });
  const before = parseIndexes(job.status?.completedIndexes, completions);
  const ended = held.filter(([, pod]) => pod.status?.phase === 'Succeeded').map(([index]) => index);
  const completed = withIndexes(before, ended);
  if (job.spec.backoffLimitPerIndex === undefined)
    return { before, completed, failedIndexes: undefined, kept: new Map() };
  const failedIndexes = withIndexes(
    parseIndexes(job.status?.failedIndexes, completions),
    held.filter(([, pod]) => isIndexFailed(job, pod)).map(([index]) => index),
  );
  const busy = new Set(active.map((pod) => indexOf(pod) ?? -1));
  const done = (index: number) => hasIndex(completed, index) || hasIndex(failedIndexes, index);
  return { before, completed, failedIndexes, kept: keptPods(held, job, busy, done) };
}

/** Looks at a Job and its Pods. */
export function buildSyncContext(
  key: string,
  job: Job,
  { memory, nowUs, epochSeconds }: View<JobMemory>,
): SyncJobContext {
  const pods = [...ownedPods(memory.pods, job.metadata.uid ?? '').pods.values()];
  const active = pods.filter(isPodActive);
  const isHeld = (pod: Pod) => isTracked(pod) && !memory.released.has(pod.metadata.uid ?? '');
  const indexes = indexView(job, pods, active, isHeld);
  const { status = {}, spec } = job;
  const uncounted = status.uncountedTerminatedPods;
  const isNew = (pod: Pod, counted: readonly string[] | undefined) => {
    if (!isHeld(pod) || counted?.includes(pod.metadata.uid ?? '')) return false;
    return !isIndexed(job) || (indexOf(pod) ?? Number.POSITIVE_INFINITY) < (spec.completions ?? 0);
  };
  const ended = pods.filter((pod) => pod.status?.phase === 'Succeeded' && isNew(pod, uncounted?.succeeded));
  const broken = pods.filter((pod) => hasFailed(pod, job) && isNew(pod, uncounted?.failed));
  const counted = broken.filter((pod) => matchPodFailurePolicy(job, pod).counts).length;
  return {
    key,
    job,
    pods,
    active,
    ready: active.filter(isPodReady).length,
    terminating: pods.filter(isTerminating).length,
    succeeded: isIndexed(job)
      ? totalOf(indexes.completed)
      : (status.succeeded ?? 0) + ended.length + (uncounted?.succeeded?.length ?? 0),
    failed: (status.failed ?? 0) + counted + (uncounted?.failed?.length ?? 0),
    record: withEnded(memory.failures.get(key) ?? NO_FAILURES, ended, broken),
    ...indexes,
    unixUs: epochSeconds * 1_000_000 + nowUs,
    time: timeText(nowUs, epochSeconds),
    isHeld,
  };
}

/** What one Job needs: Pods made or deleted, those that ended counted, its end told. Models job_controller.go syncJob. */
import { isConditionTrue } from '../../../../kube/pods/pod-status.ts';
import type { Job, JobStatus } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Condition } from '../../../../kube/json/value.ts';
import { type Batch, cacheOf, NOTHING_TO_DO, type Plan, type View } from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { expectationsMet, ownedPods } from '../owned-pods.ts';
import { claimActions, deletePod } from '../pod-control.ts';
import { reasonOf, waitOf } from './reasons.ts';
import { conditionOf, buildSyncContext, isSuspended, type SyncJobContext } from './sync-context.ts';
import { type ManageJobResult, manageJob, releaseAction } from './manage.ts';
import type { JobMemory } from './memory.ts';
import { isTracked, TRACKING_FINALIZER } from './pod-facts.ts';
import { statusChange, trackJobStatus } from './tracking.ts';
import { finishConditionOf, SUCCESS_CRITERIA_MET, untilDeadlineInUs } from './finish-condition.ts';

/** Pod changes and status updates are looked at together, once in this time. Models SyncJobBatchPeriod. */
export const BATCH_PERIOD_IN_US = 1_000_000;
const OWN_NAME = 'kubernetes.io/job-controller';
/** Begins the keys of Pods that no unfinished Job will ever count. */
const ORPHAN = 'pod:';

export function orphanKey(podKey: string): string {
  return ORPHAN + podKey;
}

export function isFinished(job: Job): boolean {
  return isConditionTrue(job.status, 'Complete') || isConditionTrue(job.status, 'Failed');
}

export function isManagedElsewhere({ spec }: Job): boolean {
  return spec.managedBy !== undefined && spec.managedBy !== OWN_NAME;
}

/** Frees a Pod whose Job is gone or over. Models syncOrphanPod. */
function freeOrphan(key: string, view: View<JobMemory>): Plan {
  const pod = cacheOf<Pod>(view, 'pods').get(key);
  if (pod === undefined || !isTracked(pod)) return NOTHING_TO_DO;
  const owner = pod.metadata.ownerReferences?.find((reference) => reference.controller);
  if (owner !== undefined && owner.kind !== 'Job') return NOTHING_TO_DO;
  const job = owner && cacheOf<Job>(view, 'jobs').get(`${pod.metadata.namespace}/${owner.name}`);
  const isCounted = job?.metadata.uid === owner?.uid && job !== undefined && !isFinished(job);
  if (isCounted || (job !== undefined && isManagedElsewhere(job))) return NOTHING_TO_DO;
  return { batches: [{ actions: [releaseAction(pod as unknown as Job, pod)] }], saw: ['its Job is over'] };
}

interface Managing extends ManageJobResult {
  readonly ending: Condition | undefined;
}

/** A Job that is over has no Pods left to run. */
function end(sync: SyncJobContext, ending: Condition, isSure: boolean): Managing {
  const { job, active, terminating } = sync;
  return {
    batches: [{ actions: active.map((pod) => deletePod(job, pod)) }],
    active: 0,
    ready: 0,
    terminating: terminating + active.length,
    ending: isSure ? ending : undefined,
  };
}

function completed(sync: SyncJobContext, active: number): Condition | undefined {
  const { completions } = sync.job.spec;
  const isEnough = completions === undefined ? sync.succeeded > 0 : sync.succeeded >= completions;
  return isEnough && active === 0
    ? conditionOf(
        SUCCESS_CRITERIA_MET,
        'CompletionsReached',
        'Reached expected number of succeeded pods',
        sync.time,
      )
    : undefined;
}

/** The Suspended condition and what follows from its change. Models ensureJobConditionStatus as syncJob uses it. */
function suspension(
  sync: SyncJobContext,
  status: JobStatus,
): { readonly status: JobStatus; readonly event?: EventSpec } {
  const { job, time } = sync;
  const { conditions = [] } = status;
  const isAsked = isSuspended(job);
  const known = conditions.find(({ type }) => type === 'Suspended');
  if (isAsked ? known?.status === 'True' : known === undefined || known.status === 'False') return { status };
  const [reason, message] = isAsked ? ['JobSuspended', 'Job suspended'] : ['JobResumed', 'Job resumed'];
  const condition = {
    ...conditionOf('Suspended', reason as string, message as string, time),
    status: isAsked ? 'True' : 'False',
  };
  const { startTime: _, ...rest } = status;
  return {
    status: {
      ...rest,
      conditions: known ? conditions.map((c) => (c === known ? condition : c)) : [...conditions, condition],
      ...(isAsked ? {} : { startTime: time }),
    },
    event: {
      object: referenceTo(job),
      type: 'Normal',
      reason: isAsked ? 'Suspended' : 'Resumed',
      message: message as string,
    },
  };
}

function saw({ job, active, ready, succeeded, failed }: SyncJobContext): string {
  const wanted = job.spec.completions === undefined ? '' : `/${job.spec.completions}`;
  return `${active.length} active, ${ready} ready, ${succeeded}${wanted} succeeded, ${failed} failed`;
}

function soonest(...times: readonly (number | undefined)[]): { readonly requeueAfterInUs?: number } {
  const known = times.filter((time) => time !== undefined);
  return known.length === 0 ? {} : { requeueAfterInUs: Math.max(BATCH_PERIOD_IN_US, Math.min(...known)) };
}

/** What is asked for now: the end of all Pods when the Job is over, else as many as are wanted. */
function manageOrEnd(sync: SyncJobContext, ending: Condition | undefined, isSeen: boolean): Managing {
  if (ending !== undefined) return end(sync, ending, isSeen);
  const { job, active, ready, terminating } = sync;
  const managed =
    isSeen && !job.metadata.deletionTimestamp
      ? manageJob(sync)
      : { batches: [], active: active.length, ready, terminating };
  return { ...managed, ending: completed(sync, managed.active) };
}

function syncJob(sync: SyncJobContext, isSeen: boolean, nowUs: number): Plan {
  const { job, time } = sync;
  const ending = finishConditionOf(sync);
  const managed = manageOrEnd(sync, ending, isSeen);
  const { active, ready, terminating } = managed;
  const startTime = job.status?.startTime ?? (isSuspended(job) ? undefined : time);
  const told: JobStatus = { ...job.status, ...(startTime ? { startTime } : {}), active, ready, terminating };
  const goesOn = ending === undefined && managed.ending === undefined;
  const { status, event } =
    goesOn && isSeen && !job.metadata.deletionTimestamp ? suspension(sync, told) : { status: told };
  const batches: Batch[] = [...managed.batches, ...trackJobStatus(sync, status, managed.ending, event)];
  if (managed.batches.some(({ actions }) => actions.length > 0)) batches.push(...asBefore(sync, startTime));
  const deadline = goesOn ? untilDeadlineInUs(sync) : undefined;
  const reason = reasonOf(sync, ending ?? managed.ending);
  return {
    batches,
    saw: [saw(sync)],
    reason,
    wait: waitOf(sync, managed, nowUs),
    ...soonest(managed.waitInUs, deadline),
  };
}

export function reconcile(key: string, view: View<JobMemory>): Plan {
  if (key.startsWith(ORPHAN)) return freeOrphan(key.slice(ORPHAN.length), view);
  const job = cacheOf<Job>(view, 'jobs').get(key);
  if (job === undefined || isManagedElsewhere(job) || isFinished(job)) return NOTHING_TO_DO;
  const { pods } = view.memory;
  const owned = ownedPods(pods, job.metadata.uid ?? '');
  const claims = job.metadata.deletionTimestamp
    ? []
    : claimActions(job, job.spec.selector, owned, pods.orphans, { finalizers: [TRACKING_FINALIZER] });
  // Claims change who counts: what follows is seen when they have come back through the informer.
  if (claims.length > 0) return { batches: [{ actions: claims }], saw: ['Pods to adopt or to let go'] };
  return syncJob(buildSyncContext(key, job, view), expectationsMet(pods, key, view.nowUs), view.nowUs);
}

/** Should Pods be refused, the status still says what there is. */
function asBefore(sync: SyncJobContext, startTime: string | undefined): readonly Batch[] {
  const { job, active, ready, terminating } = sync;
  const started = startTime ? { startTime } : {};
  const action = statusChange(job, { ...job.status, ...started, active: active.length, ready, terminating });
  return action === undefined ? [] : [{ actions: [action], when: 'failed' }];
}

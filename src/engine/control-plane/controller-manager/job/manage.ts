/** How many Pods a Job should have now, and the requests that get it there. Models job_controller.go manageJob. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Job } from '../../../../kube/types/batch.ts';
import type { Container, Pod, PodTemplateSpec } from '../../../../kube/types/pod.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import type { Action, Batch } from '../../../client-go/controller.ts';
import {
  createPod,
  deletePod,
  podFromTemplate,
  podPath,
  slowStart,
  STRATEGIC_MERGE,
} from '../pod-control.ts';
import { podsToDelete } from '../replicaset/delete-ranking.ts';
import { remainingInUs } from './backoff.ts';
import {
  failureAnnotations,
  failuresOf,
  isIndexed,
  isSuspended,
  type SyncJobContext,
} from './sync-context.ts';
import { firstFree, INDEX_KEY, indexOf, union, withIndexes } from './indexes.ts';
import {
  finishedAtUs,
  isTerminating,
  isTracked,
  replacesFailedOnly,
  TRACKING_FINALIZER,
} from './pod-facts.ts';

const PODS_A_SYNC_MAX = 500;
const INDEX_VARIABLE = 'JOB_COMPLETION_INDEX';
const GENERATED_NAME_MAX = 58;

/** What the Job's Pods come to once the requests are answered. */
export interface ManageJobResult {
  readonly batches: readonly Batch[];
  readonly active: number;
  readonly ready: number;
  readonly terminating: number;
  /** When the next Pod may be made. */
  readonly waitInUs?: number;
}

export function releaseAction(job: Job, pod: Pod, mark?: string): Action {
  return {
    method: 'PATCH',
    path: podPath(job, pod.metadata.name),
    contentType: STRATEGIC_MERGE,
    body: { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING_FINALIZER] } },
    subject: `pods/${keyOf(pod)}`,
    ignore: ['NotFound'],
    ...(mark === undefined ? {} : { mark }),
  };
}

function unchanged({ active, ready, terminating }: SyncJobContext): ManageJobResult {
  return { batches: [], active: active.length, ready, terminating };
}

function remove(sync: SyncJobContext, pods: readonly Pod[]): ManageJobResult {
  const { job, active, ready, terminating } = sync;
  const release = pods.filter(isTracked).map((pod) => releaseAction(job, pod));
  return {
    batches: [{ actions: release }, { actions: pods.map((pod) => deletePod(job, pod)) }],
    active: active.length - pods.length,
    ready: ready - pods.filter(isPodReady).length,
    terminating: terminating + pods.length,
  };
}

/** Pods that are one too many for their index, or have none that counts. */
function misfits({ job, active }: SyncJobContext): readonly Pod[] {
  if (!isIndexed(job)) return [];
  const seen = new Set<number>();
  return active.filter((pod) => {
    const index = indexOf(pod);
    if (index === undefined || index >= (job.spec.completions ?? 0) || seen.has(index)) return true;
    seen.add(index);
    return false;
  });
}

function surplus(sync: SyncJobContext, count: number): readonly Pod[] {
  const wrong = misfits(sync);
  if (wrong.length >= count) return wrong;
  const left = sync.active.filter((pod) => !wrong.includes(pod)).map((pod) => ({ pod, rank: 0 }));
  return [...wrong, ...podsToDelete(left, count - wrong.length, Math.floor(sync.unixUs / 1_000_000))];
}

export function wantedCount({ job, succeeded, active }: SyncJobContext): number {
  const { completions, parallelism = 1 } = job.spec;
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

function withIndexVariable(container: Container): Container {
  if (container.env?.some(({ name }) => name === INDEX_VARIABLE)) return container;
  const fieldRef = { fieldPath: `metadata.labels['${INDEX_KEY}']` };
  return { ...container, env: [...(container.env ?? []), { name: INDEX_VARIABLE, valueFrom: { fieldRef } }] };
}

function trackedTemplate({ spec }: Job): PodTemplateSpec {
  const { template } = spec;
  const finalizers = template.metadata?.finalizers ?? [];
  return {
    ...template,
    metadata: {
      ...template.metadata,
      finalizers: finalizers.includes(TRACKING_FINALIZER) ? finalizers : [...finalizers, TRACKING_FINALIZER],
    },
  };
}

function indexedPod(sync: SyncJobContext, template: PodTemplateSpec, index: number): Pod {
  const { job, kept } = sync;
  const { metadata, spec } = template;
  const perIndex =
    job.spec.backoffLimitPerIndex === undefined ? {} : failureAnnotations(job, kept.get(index));
  const name = job.metadata.name ?? '';
  const end = `-${index}-`;
  return podFromTemplate(
    job,
    {
      metadata: {
        ...metadata,
        labels: { ...metadata?.labels, [INDEX_KEY]: String(index) },
        annotations: { ...metadata?.annotations, [INDEX_KEY]: String(index), ...perIndex },
      },
      spec: {
        ...spec,
        hostname: `${name}-${index}`,
        containers: spec.containers.map(withIndexVariable),
        ...(spec.initContainers ? { initContainers: spec.initContainers.map(withIndexVariable) } : {}),
      },
    },
    name.slice(0, GENERATED_NAME_MAX - end.length) + end,
  );
}

/** Indexes that want a Pod: those that may have one now, else how long the first of them has to wait. */
function pendingIndexes(
  sync: SyncJobContext,
  count: number,
): { readonly now: readonly number[]; readonly waitInUs: number } {
  const { job, pods, active, completed, failedIndexes, kept, unixUs } = sync;
  const busy = [...active, ...(replacesFailedOnly(job) ? pods.filter(isTerminating) : [])];
  const taken = withIndexes(
    union(completed, failedIndexes ?? []),
    busy.flatMap((pod) => indexOf(pod) ?? []),
  );
  const free = firstFree(taken, count, job.spec.completions ?? 0);
  if (job.spec.backoffLimitPerIndex === undefined) return { now: free, waitInUs: 0 };
  const waits = free.map((index) => {
    const pod = kept.get(index);
    return pod === undefined
      ? 0
      : remainingInUs({ failures: failuresOf(pod) + 1, lastAtUs: finishedAtUs(pod) }, unixUs);
  });
  const now = free.filter((_, i) => waits[i] === 0);
  return { now, waitInUs: now.length > 0 || waits.length === 0 ? 0 : Math.min(...waits) };
}

function add(sync: SyncJobContext, count: number): ManageJobResult {
  const { job, active, ready, terminating } = sync;
  const template = trackedTemplate(job);
  let pods: readonly Pod[];
  if (isIndexed(job)) {
    const { now, waitInUs } = pendingIndexes(sync, count);
    if (waitInUs > 0) return { ...unchanged(sync), active: 0, waitInUs };
    pods = now.map((index) => indexedPod(sync, template, index));
  } else pods = new Array<Pod>(count).fill(podFromTemplate(job, template));
  const batches = slowStart(pods.map((pod) => createPod(job, pod)));
  return { batches, active: active.length + pods.length, ready, terminating };
}

export function manageJob(sync: SyncJobContext): ManageJobResult {
  const { job, active, terminating, record, unixUs } = sync;
  if (isSuspended(job)) return active.length === 0 ? unchanged(sync) : remove(sync, active);
  const wanted = wantedCount(sync);
  const extra = surplus(sync, Math.max(0, active.length - wanted)).slice(0, PODS_A_SYNC_MAX);
  if (extra.length > 0) return remove(sync, extra);
  const missing = wanted - active.length - (replacesFailedOnly(job) ? terminating : 0);
  if (missing <= 0) return unchanged(sync);
  const waitInUs = job.spec.backoffLimitPerIndex === undefined ? remainingInUs(record, unixUs) : 0;
  // Upstream says that no Pod is active while it waits, whatever still runs.
  return waitInUs > 0
    ? { ...unchanged(sync), active: 0, waitInUs }
    : add(sync, Math.min(missing, PODS_A_SYNC_MAX));
}

/** The Job controller: Pods that run to their end, as many as asked for. */
import type { Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Controller, Observed } from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { lowerExpectations, expectPlan } from '../expectation-marks.ts';
import { observeOwner, observePod, ownerKeyOf, type OwnerKind, type PodChange } from '../owner-watch.ts';
import { ownedPods } from '../owned-pods.ts';
import { EMPTY_JOB_MEMORY, type JobMemory } from './memory.ts';
import { isTracked } from './pod-facts.ts';
import { BATCH_PERIOD_IN_US, isFinished, orphanKey, reconcile } from './reconcile.ts';
import { recordedBy, releasedBy } from './tracking.ts';

const OWN: OwnerKind = {
  kind: 'Job',
  informer: 'jobs',
  selectorOf: (owner) => (owner as Job).spec.selector,
  minReadySecondsOf: () => 0,
};

const soon = (keys: readonly string[]) => keys.map((key) => ({ key, afterInUs: BATCH_PERIOD_IN_US }));

/** A Pod that is still held although no unfinished Job will count it. */
function isLeftOver(pod: Pod, caches: InformerSet): boolean {
  if (!isTracked(pod)) return false;
  const owner = ownerKeyOf(OWN, pod);
  if (owner === undefined) return !pod.metadata.ownerReferences?.some(({ controller }) => controller);
  if (!pod.metadata.deletionTimestamp) return false;
  const job = storeOf<Job>(caches, 'jobs').get(owner);
  return job === undefined || isFinished(job);
}

function onPod(memory: JobMemory, change: PodChange, caches: InformerSet): Observed<JobMemory> {
  const pod = change.object as unknown as Pod;
  const { memory: pods, keys } = observePod(OWN, memory.pods, change, caches);
  const uid = pod.metadata.uid ?? '';
  const isFree = change.type === 'delete' || !isTracked(pod);
  const released = isFree ? memory.released.without(uid) : memory.released;
  const left = change.type !== 'delete' && isLeftOver(pod, caches) ? [orphanKey(change.key)] : [];
  if (pods === memory.pods && released === memory.released && keys.length + left.length === 0)
    return { memory, keys: [] };
  return { memory: { pods, failures: memory.failures, released }, keys: left, later: soon(keys) };
}

/** Keys of the Job's Pods that nobody will free any more but the Job controller itself. */
function heldPods(memory: JobMemory, job: Job): readonly string[] {
  const { pods } = ownedPods(memory.pods, job.metadata.uid ?? '');
  return [...pods].flatMap(([key, pod]) => (isTracked(pod) ? [orphanKey(key)] : []));
}

function onJob(memory: JobMemory, change: PodChange): Observed<JobMemory> {
  const job = change.object as unknown as Job;
  const { memory: pods } = observeOwner(OWN, memory.pods, change);
  const isOver = change.type === 'delete' || isFinished(job);
  const next = { ...memory, pods, failures: isOver ? memory.failures.without(change.key) : memory.failures };
  if (isOver) return { memory: next, keys: heldPods(next, job) };
  const isAsked =
    change.type !== 'update' || change.old.metadata.generation !== change.object.metadata.generation;
  return isAsked
    ? { memory: next, keys: [change.key] }
    : { memory: next, keys: [], later: soon([change.key]) };
}

function observe(memory: JobMemory, change: Change, caches: InformerSet): Observed<JobMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'pods') return onPod(memory, change, caches);
  return change.informer === 'jobs' ? onJob(memory, change) : { memory, keys: [] };
}

export const jobController: Controller<JobMemory> = {
  name: 'job',
  workers: 5,
  informers: ['jobs', 'pods'],
  waitsForOwnWrites: true,
  backoff: { baseInUs: 1_000_000, maxInUs: 60_000_000 },
  initial: EMPTY_JOB_MEMORY,
  observe,
  reconcile,
  begun: (memory, key, plan, nowUs) => {
    const pods = expectPlan(memory.pods, key, plan, nowUs);
    return pods === memory.pods ? memory : { ...memory, pods };
  },
  settled: (memory, key, action, ok) => {
    const record = ok ? recordedBy(action) : undefined;
    if (record !== undefined)
      return {
        ...memory,
        failures: memory.failures.with(key, { failures: record[0], lastAtUs: record[1] }),
      };
    const uid = ok ? releasedBy(action) : undefined;
    if (uid !== undefined) return { ...memory, released: memory.released.with(uid, true) };
    const pods = lowerExpectations(memory.pods, key, action, ok);
    return pods === memory.pods ? memory : { ...memory, pods };
  },
};

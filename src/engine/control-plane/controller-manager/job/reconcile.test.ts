import { describe, expect, it } from 'vitest';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Job, JobSpec, JobStatus } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import type { Plan, View } from '../../../client-go/controller.ts';
import type { InformerSet } from '../../../client-go/informer.ts';
import { firstFree, indexesText, parseIndexes, withIndexes } from './indexes.ts';
import { jobController } from './job.ts';
import type { JobMemory } from './memory.ts';

const EPOCH = Date.parse('2026-05-01T12:00:00Z') / 1000;

function job(spec: Partial<JobSpec>, status: JobStatus = {}): Job {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'pi', namespace: 'default', uid: 'job-1', generation: 1, resourceVersion: '7' },
    spec: {
      parallelism: 1,
      completions: 1,
      backoffLimit: 6,
      selector: { matchLabels: { job: 'pi' } },
      template: {
        metadata: { labels: { job: 'pi' } },
        spec: { restartPolicy: 'Never', containers: [{ name: 'c' }] },
      },
      ...spec,
    },
    status,
  };
}

/** A Pod of the Job; `secondsAgo` is when it ended. */
function pod(
  name: string,
  phase: string,
  more: { secondsAgo?: number; exitCode?: number; index?: number } = {},
): Pod {
  const finishedAt = new Date((EPOCH - (more.secondsAgo ?? 0)) * 1000).toISOString().replace('.000', '');
  const terminated = { exitCode: more.exitCode ?? 0, finishedAt };
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: 'pi', uid: 'job-1', controller: true };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-${name}`,
      labels: { job: 'pi' },
      finalizers: ['batch.kubernetes.io/job-tracking'],
      ownerReferences: [owner],
      ...(more.index === undefined
        ? {}
        : { annotations: { 'batch.kubernetes.io/job-completion-index': String(more.index) } }),
    },
    spec: { containers: [] },
    status: {
      phase,
      ...(phase === 'Running' ? {} : { containerStatuses: [{ name: 'c', state: { terminated } }] }),
    },
  };
}

function planOf(object: Job, pods: readonly Pod[], memory: Partial<JobMemory> = {}): Plan {
  const store = (objects: readonly KubeObject[]) => ({
    store: SortedMap.from(objects.map((o) => [keyOf(o), o] as const)),
  });
  const caches = {
    informers: new Map([
      ['jobs', store([object])],
      ['pods', store(pods)],
    ]),
  } as unknown as InformerSet;
  let known = jobController.initial;
  for (const p of pods)
    known = jobController.observe(
      known,
      { informer: 'pods', type: 'add', key: keyOf(p), object: p },
      caches,
    ).memory;
  const view: View<JobMemory> = { caches, memory: { ...known, ...memory }, nowUs: 0, epochSeconds: EPOCH };
  return jobController.reconcile('default/pi', view);
}

const requests = (plan: Plan) =>
  plan.batches
    .filter(({ when }) => when === undefined)
    .flatMap(({ actions }) => actions.map(({ method, subject }) => `${method} ${subject}`));
const statuses = (plan: Plan) =>
  plan.batches
    .filter(({ when }) => when === undefined)
    .flatMap(({ actions }) =>
      actions.flatMap(({ method, body }) => (method === 'PUT' ? [(body as Job).status] : [])),
    );

describe('the Job controller', () => {
  it('makes Pods that stay until they are counted, and tells when it began', () => {
    const plan = planOf(job({ parallelism: 2, completions: 5 }), []);
    expect(requests(plan)).toEqual(['POST pods/default', 'POST pods/default', 'PUT jobs.batch/default/pi']);
    expect(plan.batches[0]?.actions[0]?.body).toMatchObject({
      metadata: { generateName: 'pi-', finalizers: ['batch.kubernetes.io/job-tracking'] },
    });
    expect(statuses(plan)).toEqual([
      { startTime: '2026-05-01T12:00:00Z', active: 2, ready: 0, terminating: 0, uncountedTerminatedPods: {} },
    ]);
  });

  it('notes who ended, frees them, then counts them', () => {
    const running = { startTime: '2026-05-01T11:59:00Z', active: 1, ready: 0, terminating: 0 };
    const plan = planOf(job({}, running), [pod('a', 'Succeeded')]);
    expect(requests(plan)).toEqual([
      'PUT jobs.batch/default/pi',
      'PATCH pods/default/a',
      'PUT jobs.batch/default/pi',
    ]);
    const [first, second] = statuses(plan);
    expect(first?.uncountedTerminatedPods).toEqual({ succeeded: ['uid-a'] });
    expect(first?.conditions?.map(({ type }) => type)).toEqual(['SuccessCriteriaMet']);
    expect(second).toMatchObject({ succeeded: 1, completionTime: '2026-05-01T12:00:00Z' });
    expect(second?.conditions?.map(({ type }) => type)).toEqual(['SuccessCriteriaMet', 'Complete']);
  });

  it('waits 10 s after a failure, 20 s after the second', () => {
    const first = planOf(job({}), [pod('a', 'Failed', { secondsAgo: 4, exitCode: 1 })]);
    expect(requests(first)).not.toContain('POST pods/default');
    expect(first.requeueAfterInUs).toBe(6_000_000);
    const failures = SortedMap.from([['default/pi', { failures: 1, lastAtUs: 0 }] as const]);
    const second = planOf(job({}), [pod('a', 'Failed', { secondsAgo: 4, exitCode: 1 })], { failures });
    expect(second.requeueAfterInUs).toBe(16_000_000);
    expect(requests(planOf(job({}), [pod('a', 'Failed', { secondsAgo: 11, exitCode: 1 })]))).toContain(
      'POST pods/default',
    );
  });

  it('gives up behind the limit, in two steps', () => {
    const plan = planOf(job({ backoffLimit: 2 }, { failed: 2 }), [pod('c', 'Failed', { exitCode: 1 })]);
    const [first, second] = statuses(plan);
    expect(first?.conditions).toMatchObject([{ type: 'FailureTarget', reason: 'BackoffLimitExceeded' }]);
    expect(second?.conditions?.at(-1)).toMatchObject({ type: 'Failed', reason: 'BackoffLimitExceeded' });
    expect(plan.batches.at(-1)?.actions[0]?.onSuccess).toMatchObject({
      type: 'Warning',
      reason: 'BackoffLimitExceeded',
      message: 'Job has reached the specified backoff limit',
    });
  });

  it('ends what runs at its deadline, and is not over before that is gone', () => {
    const late = job({ activeDeadlineSeconds: 30 }, { startTime: '2026-05-01T11:59:30Z', active: 1 });
    const plan = planOf(late, [pod('a', 'Running')]);
    expect(requests(plan)[0]).toBe('DELETE pods/default/a');
    expect(statuses(plan).at(-1)?.conditions).toMatchObject([
      { type: 'FailureTarget', reason: 'DeadlineExceeded' },
    ]);
    const early = job({ activeDeadlineSeconds: 30 }, { startTime: '2026-05-01T11:59:45Z', active: 1 });
    expect(planOf(early, [pod('a', 'Running')]).requeueAfterInUs).toBe(15_000_000);
  });

  it('deletes its Pods while suspended, and says so once', () => {
    const plan = planOf(job({ suspend: true }, { startTime: '2026-05-01T11:59:00Z', active: 1 }), [
      pod('a', 'Running'),
    ]);
    expect(requests(plan).slice(0, 2)).toEqual(['PATCH pods/default/a', 'DELETE pods/default/a']);
    const status = statuses(plan)[0] as JobStatus;
    expect(status.startTime).toBeUndefined();
    expect(status.conditions).toMatchObject([{ type: 'Suspended', status: 'True', reason: 'JobSuspended' }]);
    const resumed = planOf(job({}, status), []);
    expect(statuses(resumed)[0]?.conditions).toMatchObject([{ type: 'Suspended', status: 'False' }]);
    expect(resumed.batches.flatMap(({ actions }) => actions.map((a) => a.onSuccess?.reason))).toContain(
      'Resumed',
    );
  });

  it('gives each index a Pod of its own', () => {
    const indexed = job(
      { completionMode: 'Indexed', completions: 4, parallelism: 2 },
      { completedIndexes: '0' },
    );
    const plan = planOf(indexed, [pod('one', 'Running', { index: 1 })]);
    expect(plan.batches[0]?.actions[0]?.body).toMatchObject({
      metadata: {
        generateName: 'pi-2-',
        labels: { 'batch.kubernetes.io/job-completion-index': '2' },
        annotations: { 'batch.kubernetes.io/job-completion-index': '2' },
      },
      spec: { hostname: 'pi-2', containers: [{ env: [{ name: 'JOB_COMPLETION_INDEX' }] }] },
    });
    expect(indexesText(withIndexes(parseIndexes('0,2-4,7', 9), [5, 8]))).toBe('0,2-5,7,8');
    expect(firstFree(parseIndexes('0,2-3', 9), 3, 6)).toEqual([1, 4, 5]);
  });

  it('lets its failure policy end it, or pass a failure over', () => {
    const policy = (action: string) =>
      job({ podFailurePolicy: { rules: [{ action, onExitCodes: { operator: 'In', values: [42] } }] } });
    const failed = [pod('a', 'Failed', { exitCode: 42, secondsAgo: 20 })];
    expect(
      statuses(planOf(policy('FailJob'), failed))
        .at(-1)
        ?.conditions?.at(-1),
    ).toMatchObject({
      reason: 'PodFailurePolicy',
      message: 'Container c for pod default/a failed with exit code 42 matching FailJob rule at index 0',
    });
    expect(statuses(planOf(policy('Ignore'), failed)).at(-1)?.failed).toBeUndefined();
  });
});

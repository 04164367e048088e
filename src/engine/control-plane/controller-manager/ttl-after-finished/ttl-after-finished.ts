/** The TTL-after-finished controller: a Job that is done goes when its time is over. Models pkg/controller/ttlafterfinished. */
import { virtualTimeOf } from '../../../../kube/notation/time.ts';
import { type Condition, type KubeObject, splitKey } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { amountReason } from '../../../client-go/reasons.ts';

interface Job extends KubeObject {
  readonly spec?: { readonly ttlSecondsAfterFinished?: number };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

/** Microseconds until a Job may go; undefined for one that stays. Models timeLeft. */
function timeLeftInUs(job: Job | undefined, { nowUs, epochSeconds }: View<null>): number | undefined {
  const seconds = job?.spec?.ttlSecondsAfterFinished;
  const end = job?.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  );
  const endUs = virtualTimeOf(end?.lastTransitionTime, epochSeconds);
  if (seconds === undefined || endUs === undefined || job?.metadata.deletionTimestamp) return undefined;
  return Math.max(0, endUs + seconds * 1_000_000 - nowUs);
}

function jobAction(key: string, method: Action['method'], body?: unknown): Action {
  const { namespace, name } = splitKey(key);
  const path = `/apis/batch/v1/namespaces/${namespace}/jobs/${name}`;
  return { method, path, body, subject: `jobs.batch/${key}`, ignore: ['NotFound'] };
}

function reconcile(key: string, view: View<null>): Plan {
  const left = timeLeftInUs(cacheOf<Job>(view, 'jobs').get(key), view);
  if (left === undefined) return NOTHING_TO_DO;
  if (left > 0) return { ...NOTHING_TO_DO, requeueAfterInUs: left };
  return { batches: [{ actions: [jobAction(key, 'GET')] }], saw: ['its time is over'], then: 'read' };
}

/** Its time may have been changed since: only what the server says now counts. */
function proceed(key: string, view: View<null>, _then: unknown, [answer]: readonly Answer[]): Plan {
  if (answer?.code !== 200) return NOTHING_TO_DO;
  const job = answer.body as Job;
  const left = timeLeftInUs(job, view);
  if (left === undefined) return NOTHING_TO_DO;
  if (left > 0) return { ...NOTHING_TO_DO, requeueAfterInUs: left };
  const options = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    preconditions: { uid: job.metadata.uid },
    propagationPolicy: 'Foreground',
  };
  const seconds = job.spec?.ttlSecondsAfterFinished ?? 0;
  return {
    batches: [{ actions: [jobAction(key, 'DELETE', options)] }],
    saw: [],
    reason: amountReason('ttl', job, seconds, seconds),
  };
}

export const ttlAfterFinishedController: Controller<null> = {
  name: 'ttl-after-finished',
  workers: 5,
  informers: ['jobs'],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys:
      change.informer === 'jobs' &&
      (change.type === 'add' || change.type === 'update') &&
      (change.object as Job).spec?.ttlSecondsAfterFinished !== undefined
        ? [change.key]
        : [],
  }),
  reconcile,
  proceed,
};

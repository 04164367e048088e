import { describe, expect, it } from 'vitest';
import { formatSeconds } from '../../../../kube/notation/time.ts';
import type { CronJob, CronJobSpec, CronJobStatus, Job } from '../../../../kube/types/batch.ts';
import { requestsOf, statusOf } from '../testing/plan.ts';
import { EPOCH_SECONDS as EPOCH, viewOf } from '../testing/view.ts';
import { cronJobController } from './cronjob.ts';

function cron(spec: Partial<CronJobSpec>, status: CronJobStatus = {}): CronJob {
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'hi', namespace: 'default', uid: 'c-1', creationTimestamp: formatSeconds(EPOCH - 90) },
    spec: {
      schedule: '* * * * *',
      concurrencyPolicy: 'Allow',
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 1,
      jobTemplate: { spec: { template: { spec: { containers: [] } } } },
      ...spec,
    },
    status,
  };
}

function job(name: string, end: string, startedAt = EPOCH - 60): Job {
  const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'hi', uid: 'c-1', controller: true };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: 'default', uid: name, ownerReferences: [owner] },
    spec: { template: { spec: { containers: [] } } },
    status: {
      startTime: formatSeconds(startedAt),
      ...(end === ''
        ? {}
        : { conditions: [{ type: end, status: 'True' }], completionTime: formatSeconds(startedAt + 5) }),
    },
  };
}

const planOf = (object: CronJob, jobs: readonly Job[] = []) =>
  cronJobController.reconcile(
    'default/hi',
    viewOf(cronJobController, { cronjobs: [object], jobs }, 2_000_000),
  );
const minute = EPOCH / 60;

describe('the CronJob controller', () => {
  it('makes the Job that is due, named by its minute, and comes back at the next', () => {
    const plan = planOf(cron({}));
    expect(requestsOf(plan)).toEqual([
      `POST jobs.batch/default/hi-${minute}`,
      'PUT cronjobs.batch/default/hi',
    ]);
    expect(statusOf<CronJobStatus>(plan)).toMatchObject({
      lastScheduleTime: '2027-01-15T08:00:00Z',
      active: [{ name: `hi-${minute}`, uid: '{uid}' }],
    });
    expect(plan.requeueAfterInUs).toBe(58_100_000);
  });

  it('writes the time of its zone on the Job', () => {
    const plan = planOf(cron({ schedule: '0 9 * * *', timeZone: 'Europe/Berlin' }));
    expect(plan.batches[1]?.actions[0]?.body).toMatchObject({
      metadata: {
        annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': '2027-01-15T09:00:00+01:00' },
      },
    });
  });

  it('lets a time pass while a Job runs and its policy is Forbid; replaces the Job when that is asked', () => {
    const status = { active: [{ name: 'old', namespace: 'default', uid: 'old' }] };
    const forbidden = planOf(cron({ concurrencyPolicy: 'Forbid' }, status), [job('old', '')]);
    expect(requestsOf(forbidden)).toEqual([]);
    expect(forbidden.events?.[0]?.reason).toBe('JobAlreadyActive');
    const replaced = planOf(cron({ concurrencyPolicy: 'Replace' }, status), [job('old', '')]);
    expect(requestsOf(replaced).slice(0, 2)).toEqual([
      'DELETE jobs.batch/default/old',
      `POST jobs.batch/default/hi-${minute}`,
    ]);
  });

  it('keeps only so many old Jobs', () => {
    const told = { lastScheduleTime: '2027-01-15T08:00:00Z' };
    const jobs = [
      job('b', 'Complete', EPOCH - 70),
      job('a', 'Complete'),
      job('c', 'Failed'),
      job('z', 'Complete', EPOCH - 80),
    ];
    expect(requestsOf(planOf(cron({}, told), jobs)).slice(0, -1)).toEqual([
      'DELETE jobs.batch/default/z',
      'DELETE jobs.batch/default/b',
    ]);
  });

  it('has separate limits for failed and successful Jobs', () => {
    const limits = { successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 };
    const jobs = ['Failed', 'Complete'].flatMap((end) => [
      job(`old-${end}`, end, EPOCH - 70),
      job(`new-${end}`, end),
    ]);
    const requests = requestsOf(planOf(cron(limits, { lastScheduleTime: '2027-01-15T08:00:00Z' }), jobs));
    expect(requests.filter((one) => one.startsWith('DELETE'))).toEqual([
      'DELETE jobs.batch/default/old-Failed',
    ]);
  });

  it('says what it missed and does nothing about it', () => {
    const late = planOf(cron({ schedule: '59 7 * * *', startingDeadlineSeconds: 5 }));
    expect(requestsOf(late)).toEqual([]);
    const missed = planOf(cron({ startingDeadlineSeconds: 1 }));
    expect(missed.requeueAfterInUs).toBeGreaterThan(0);
    expect(requestsOf(planOf(cron({ suspend: true })))).toEqual([]);
  });
});

/** A CronJob's scheduled times, and what became of each. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { nextTime, parseSchedule } from '../../../../kube/notation/cron.ts';
import { parseSeconds } from '../../../../kube/notation/time.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import type { CronJob, Job } from '../../../../kube/types/batch.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { createdAtUs, latestEvidence } from '../../parts/sources.ts';
import type { Cited } from '../../../../protocol/evidence.ts';
import { EPOCH_SECONDS } from '../../../../protocol/epoch.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { resultOf } from '../history.ts';
import type { Reading } from './declaration.ts';

const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
const TIMES_MIN = 4;
/** The controller acts within this time. */
const DUE_IN_US = SECOND_IN_US;

export interface ScheduledJob extends Cited {
  readonly key: string;
  readonly job: Job;
  readonly isDeleted: boolean;
  /** Its newest Pod. */
  readonly pod: Pod | undefined;
  readonly podCount: number;
  readonly isOk: boolean;
  readonly fromUs: number;
  /** Undefined while it runs. */
  readonly toUs: number | undefined;
}

export interface ScheduledTime {
  readonly atUs: number;
  readonly run: ScheduledJob | undefined;
  readonly isMissed: boolean;
}

const usOf = (unixSeconds: number): number => (unixSeconds - EPOCH_SECONDS) * SECOND_IN_US;

function scheduledJobOf(reading: Reading, cronJob: CronJob, atUs: number): ScheduledJob | undefined {
  const { trace, us, cluster } = reading;
  const { namespace, name, uid } = cronJob.metadata;
  const key = `jobs.batch/${namespace}/${name}-${Math.floor((EPOCH_SECONDS + atUs / SECOND_IN_US) / 60)}`;
  const job = lastVersionOf(trace, key, us) as Job | undefined;
  if (job === undefined || controllerOf(job)?.uid !== uid) return undefined;
  const end = trace
    .objectHistory(key)
    .find((one) => one.atUs <= us && (!one.object || resultOf(one.object as Job)));
  const pods = trace
    .objectsAt(end ? end.atUs - 1 : us, `pods/${namespace}/${job.metadata.name}-`)
    .map(({ object }) => object as Pod);
  return {
    key,
    evidence: latestEvidence(reading, key, job),
    job,
    isDeleted: cluster.index.get(key) === undefined,
    pod: pods.find((pod) => !isPodTerminal(pod)) ?? pods.at(-1),
    podCount: pods.length,
    isOk: resultOf(job)?.type === 'Complete',
    fromUs: createdAtUs(reading, key),
    toUs: end?.atUs,
  };
}

/** The latest times, and at least one that is still to come. Empty if the schedule is never due. */
export function scheduledTimesOf(
  reading: Reading,
  cronJob: CronJob,
  countMax: number,
): readonly ScheduledTime[] {
  const { trace, key, us, cluster } = reading;
  const { schedule: text, timeZone } = cronJob.spec;
  const schedule = parseSchedule(timeZone ? `TZ=${timeZone} ${text}` : text);
  if ('error' in schedule) return [];
  const changedUs =
    trace
      .objectHistory(key)
      .findLast(
        ({ atUs, object }, i, all) =>
          atUs <= us && object && (all[i - 1]?.object as CronJob | undefined)?.spec.schedule !== text,
      )?.atUs ?? us;
  const times = cluster
    .dependentsOf(cronJob)
    .map(({ object }) => usOf(parseSeconds(object.metadata.annotations?.[SCHEDULED_AT] ?? '') ?? Infinity))
    .filter((atUs) => atUs <= changedUs)
    .toSorted((a, b) => a - b);
  let next = nextTime(schedule, EPOCH_SECONDS + changedUs / SECOND_IN_US);
  while (next !== undefined && (times.length < TIMES_MIN || (times.at(-1) as number) <= us)) {
    times.push(usOf(next));
    next = nextTime(schedule, next);
  }
  return times.slice(-countMax).map((atUs) => {
    const run = scheduledJobOf(reading, cronJob, atUs);
    return { atUs, run, isMissed: run === undefined && atUs + DUE_IN_US < us };
  });
}

/** The reason in the latest Event about a run that did not start. */
export function missReasonOf(
  { trace, us }: Reading,
  { metadata }: CronJob,
): (Cited & { readonly reason: string }) | undefined {
  return trace
    .objectsAt(us, `events/${metadata.namespace}/${metadata.name}.`)
    .map(({ key, object }) => ({
      evidence: evidenceAt(trace, key, us),
      reason: (object as { readonly reason?: string }).reason ?? '',
    }))
    .findLast(({ reason }) => /^(?:JobAlreadyActive|MissSchedule|FailedCreate)$/.test(reason));
}

/** When a CronJob was due last, and when it will be again. Models cronjob/utils.go. */
import { nextTime, parseSchedule, type Schedule } from '../../../../kube/notation/cron.ts';
import { parseSeconds } from '../../../../kube/notation/time.ts';
import type { CronJob } from '../../../../kube/types/batch.ts';

/** Behind the due time, should clocks differ. */
const NEXT_DELTA_IN_US = 100_000;
const MANY = 100;

interface Recent {
  readonly earliest: number;
  /** Unix seconds of the last time that has come; undefined when none has. */
  readonly last: number | undefined;
  readonly missed: 'none' | 'few' | 'many';
}

/** The CronJob's schedule, in its time zone. */
export function scheduleOf({ spec }: CronJob): ReturnType<typeof parseSchedule> {
  const { schedule, timeZone } = spec;
  return parseSchedule(
    timeZone === undefined || schedule.includes('TZ') ? schedule : `TZ=${timeZone} ${schedule}`,
  );
}

/** Models mostRecentScheduleTime. `now` is in Unix seconds. */
function recent(job: CronJob, now: number, schedule: Schedule, withDeadline: boolean): Recent {
  const { metadata, spec, status } = job;
  let earliest = parseSeconds(status?.lastScheduleTime ?? metadata.creationTimestamp ?? '') ?? now;
  if (withDeadline && spec.startingDeadlineSeconds !== undefined)
    earliest = Math.max(earliest, now - spec.startingDeadlineSeconds);
  const first = nextTime(schedule, earliest);
  if (first === undefined || now < first) return { earliest, last: undefined, missed: 'none' };
  const second = nextTime(schedule, first);
  if (second === undefined || now < second) return { earliest, last: first, missed: 'none' };
  const between = second - first;
  const count = Math.floor((now - first) / between) + 1;
  let last: number | undefined;
  let at = nextTime(schedule, first + (count - 2) * between);
  while (at !== undefined && at <= now) {
    last = at;
    at = nextTime(schedule, at);
  }
  return { earliest, last, missed: count > MANY ? 'many' : 'few' };
}

/** The time that is due and not served yet, in Unix seconds, and whether more than a hundred were missed. */
export function dueTime(
  job: CronJob,
  now: number,
  schedule: Schedule,
): { readonly at: number | undefined; readonly tooMany: boolean } {
  const { last, missed } = recent(job, now, schedule, true);
  return { at: last, tooMany: last !== undefined && missed === 'many' };
}

/** Microseconds until the CronJob is to be looked at again; undefined when its time never comes. */
export function untilNextInUs(job: CronJob, unixUs: number, schedule: Schedule): number | undefined {
  const now = unixUs / 1_000_000;
  const { earliest, last, missed } = recent(job, now, schedule, false);
  const next = nextTime(schedule, last ?? (missed === 'none' ? earliest : now));
  return next === undefined ? undefined : next * 1_000_000 + NEXT_DELTA_IN_US - unixUs;
}

/** Plays recorded cases of the schedules of CronJobs. */
import { nextTime, parseSchedule } from '../notation/cron.ts';
import { formatSeconds, parseSeconds } from '../notation/time.ts';

interface In {
  readonly schedule: string;
  readonly timeZone: string;
  readonly from: string;
}

interface Out {
  readonly next?: readonly string[] | null;
  readonly error?: string;
  readonly panic?: string;
}

function answer({ schedule, timeZone, from }: In): Out {
  const parsed = parseSchedule(timeZone === '' ? schedule : `TZ=${timeZone} ${schedule}`);
  if ('error' in parsed) return parsed;
  const next: string[] = [];
  let at = parseSeconds(from);
  while (at !== undefined && next.length < 6) {
    at = nextTime(parsed, at);
    if (at !== undefined) next.push(formatSeconds(at));
  }
  return { next };
}

export function cron(input: In, out: Out): unknown {
  const mine = answer(input);
  const same =
    JSON.stringify(mine.next ?? []) === JSON.stringify(out.next ?? []) &&
    mine.error === (out.error ?? out.panic);
  return same ? undefined : mine;
}

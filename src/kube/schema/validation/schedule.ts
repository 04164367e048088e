/** Models validateScheduleFormat and validateTimeZone of pkg/apis/batch/validation. */
import { parseSchedule } from '../../notation/cron.ts';
import { timeZoneOf } from '../../notation/time-zone.ts';

/** Complaints about `spec.timeZone`. */
export function timeZoneErrors(zone: string): readonly string[] {
  if (zone === '') return ['timeZone must be nil or non-empty string'];
  const wellFormed = zone
    .split('/')
    .every((part) => part !== '.' && part !== '..' && /^(?!-)[A-Za-z._\-0-9+]{1,14}$/.test(part));
  if (!wellFormed) return [`unknown time zone ${zone}`];
  const local = zone.toLowerCase() === 'local';
  const errors = local
    ? ['timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones']
    : [];
  return zone === 'Local' || timeZoneOf(zone) !== undefined
    ? errors
    : [...errors, `unknown time zone ${zone}`];
}

/** The parser's complaint; where upstream's crashes, the API says so in its own words. */
function parseError(schedule: string): string | undefined {
  const parsed = parseSchedule(schedule);
  if (!('error' in parsed)) return undefined;
  return parsed.error.startsWith('runtime error') ? `invalid schedule format: ${parsed.error}` : parsed.error;
}

/** Complaints about `spec.schedule`. `oldHadZone`: the stored schedule carries a zone, which may then stay. */
export function scheduleErrors(
  schedule: string,
  timeZone: string | undefined,
  oldHadZone: boolean,
): readonly string[] {
  const error = parseError(schedule);
  const errors = error === undefined ? [] : [error];
  if (!schedule.includes('TZ')) return errors;
  if (!oldHadZone) return [...errors, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'];
  return timeZone === undefined
    ? errors
    : [...errors, 'cannot use both timeZone field and TZ or CRON_TZ in schedule'];
}

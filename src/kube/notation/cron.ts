/** Schedules of CronJobs: `30 2 * * 1-5`, `@hourly`, `@every 90m`, each with `TZ=` in front if need be. Models robfig/cron's ParseStandard and Next. */
import { parseDuration } from '../../base/go/duration.ts';
import { civilFromDays, daysFromCivil } from './time.ts';
import { offsetAt, type TimeZone, timeZoneOf, unixOf, UTC } from './time-zone.ts';

/** Values of a field that match, and whether it was a star: days of month and week are joined by "or" unless one of them is. */
interface Field {
  readonly values: ReadonlySet<number>;
  readonly star: boolean;
}

export type Schedule =
  | {
      readonly zone: TimeZone;
      readonly minute: Field;
      readonly hour: Field;
      readonly day: Field;
      readonly month: Field;
      readonly weekday: Field;
    }
  | { readonly everySeconds: number };

interface Bounds {
  readonly min: number;
  readonly max: number;
  readonly names?: readonly string[];
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const MINUTE: Bounds = { min: 0, max: 59 };
const HOUR: Bounds = { min: 0, max: 23 };
const DAY: Bounds = { min: 1, max: 31 };
const MONTH: Bounds = { min: 1, max: 12, names: MONTHS };
const WEEKDAY: Bounds = { min: 0, max: 6, names: WEEKDAYS };

const DESCRIPTORS: ReadonlyMap<string, string> = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);

/** Thrown inside the parser only; its message is Go's. */
class ScheduleError extends Error {}

function integer(text: string): number {
  if (!/^[+-]?\d+$/.test(text))
    throw new ScheduleError(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    );
  const value = Number(text);
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER)
    throw new ScheduleError(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: value out of range`,
    );
  if (value < 0) throw new ScheduleError(`negative number (${value}) not allowed: ${text}`);
  return value;
}

function valueOf(text: string, { names, min }: Bounds): number {
  const named = names?.indexOf(text.toLowerCase()) ?? -1;
  return named < 0 ? integer(text) : named + min;
}

/** `*`, `3`, `1-5`: first and last, before any step. */
function limitsOf(text: string, whole: string, bounds: Bounds): readonly [number, number] {
  const [low = '', ...rest] = text.split('-');
  if (low === '*' || low === '?') return [bounds.min, bounds.max];
  const first = valueOf(low, bounds);
  if (rest.length > 1) throw new ScheduleError(`too many hyphens: ${whole}`);
  return [first, rest[0] === undefined ? first : valueOf(rest[0], bounds)];
}

function rangeOf(text: string, bounds: Bounds): Field {
  const [range = '', stepText, ...more] = text.split('/');
  const [first, end] = limitsOf(range, text, bounds);
  if (more.length > 0) throw new ScheduleError(`too many slashes: ${text}`);
  const step = stepText === undefined ? 1 : integer(stepText);
  // `3/15` means from 3 on.
  const last = stepText !== undefined && !range.includes('-') ? bounds.max : end;
  if (first < bounds.min)
    throw new ScheduleError(`beginning of range (${first}) below minimum (${bounds.min}): ${text}`);
  if (last > bounds.max)
    throw new ScheduleError(`end of range (${last}) above maximum (${bounds.max}): ${text}`);
  if (first > last)
    throw new ScheduleError(`beginning of range (${first}) beyond end of range (${last}): ${text}`);
  if (step === 0) throw new ScheduleError(`step of range should be a positive number: ${text}`);
  const values = new Set<number>();
  for (let value = first; value <= last; value += step) values.add(value);
  return { values, star: /^[*?]/.test(text) && step === 1 };
}

function fieldOf(text: string, bounds: Bounds): Field {
  const ranges = text
    .split(',')
    .filter((part) => part !== '')
    .map((part) => rangeOf(part, bounds));
  return {
    values: new Set(ranges.flatMap(({ values }) => [...values])),
    star: ranges.some(({ star }) => star),
  };
}

function everyOf(spec: string): Schedule {
  const parsed = parseDuration(spec.slice('@every '.length));
  if ('error' in parsed) throw new ScheduleError(`failed to parse duration ${spec}: ${parsed.error}`);
  return { everySeconds: Math.max(1, Number(parsed.nanoseconds / 1_000_000_000n)) };
}

function parse(text: string): Schedule {
  if (text === '') throw new ScheduleError('empty spec string');
  let spec = text;
  let zone = UTC;
  if (spec.startsWith('TZ=') || spec.startsWith('CRON_TZ=')) {
    const space = spec.indexOf(' ');
    // Upstream's parser crashes on this; the API refuses such a schedule.
    if (space < 0) throw new ScheduleError('runtime error: slice bounds out of range [:-1]');
    const name = spec.slice(spec.indexOf('=') + 1, space);
    const found = timeZoneOf(name);
    if (found === undefined)
      throw new ScheduleError(`provided bad location ${name}: unknown time zone ${name}`);
    zone = found;
    spec = spec.slice(space).trim();
  }
  if (spec.startsWith('@every ')) return everyOf(spec);
  if (spec.startsWith('@')) {
    const described = DESCRIPTORS.get(spec);
    if (described === undefined) throw new ScheduleError(`unrecognized descriptor: ${spec}`);
    spec = described;
  }
  const fields = spec.split(/\s+/).filter((field) => field !== '');
  if (fields.length !== 5)
    throw new ScheduleError(`expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`);
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  return {
    zone,
    minute: fieldOf(minute, MINUTE),
    hour: fieldOf(hour, HOUR),
    day: fieldOf(day, DAY),
    month: fieldOf(month, MONTH),
    weekday: fieldOf(weekday, WEEKDAY),
  };
}

/** Reads a schedule; text that is none gives the parser's complaint. */
export function parseSchedule(text: string): Schedule | { readonly error: string } {
  try {
    return parse(text);
  } catch (error) {
    if (error instanceof ScheduleError) return { error: error.message };
    throw error;
  }
}

const SECONDS_A_DAY = 86_400;
const YEARS_AHEAD = 5;

/** The first Unix second after `unixSeconds` at which the schedule is due; undefined when there is none within five years. */
export function nextTime(schedule: Schedule, unixSeconds: number): number | undefined {
  if ('everySeconds' in schedule) return Math.floor(unixSeconds) + schedule.everySeconds;
  const { zone, minute, hour, day, month, weekday } = schedule;
  const localOf = (unix: number) => unix + offsetAt(zone, unix);
  const from = Math.floor(unixSeconds) + 1;
  const start = Math.floor(localOf(from) / SECONDS_A_DAY);
  const yearMax = civilFromDays(start).year + YEARS_AHEAD;
  for (let days = start; ; days += 1) {
    const date = civilFromDays(days);
    if (date.year > yearMax) return undefined;
    if (!month.values.has(date.month)) {
      days = daysFromCivil(date.year + Math.floor(date.month / 12), (date.month % 12) + 1, 1) - 1;
      continue;
    }
    const inMonth = day.values.has(date.day);
    const inWeek = weekday.values.has((days + 4) % 7);
    if (!(day.star || weekday.star ? inMonth && inWeek : inMonth || inWeek)) continue;
    // Real hours of this local day, one after another: those that clocks skip are not there, those they show twice come twice.
    const midnight = unixOf(zone, days * SECONDS_A_DAY);
    for (let unix = Math.max(from, midnight); Math.floor(localOf(unix) / SECONDS_A_DAY) === days;) {
      const local = localOf(unix);
      const second = local - days * SECONDS_A_DAY;
      if (!hour.values.has(Math.floor(second / 3600))) unix += 3600 - (second % 3600);
      else if (second % 60 !== 0) unix += 60 - (second % 60);
      else if (!minute.values.has(Math.floor(second / 60) % 60)) unix += 60;
      else return unix;
    }
  }
}

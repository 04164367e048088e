/** Formats and parses dates. The model's clocks are all in UTC. */
import { lookupTable } from '../../../../base/lookup.ts';
import { civilFromDays, daysFromCivil } from '../../../../kube/notation/time.ts';
import { checkLength, notSimulated } from './invocation.ts';

const SECONDS_PER_DAY = 86_400;
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);

export interface CalendarTime {
  readonly year: number;
  /** Counts from 1, as `day` does. */
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  /** Sunday is 0. */
  readonly weekday: number;
  /** Counts from 0. */
  readonly dayOfYear: number;
}

export function calendarTimeOf(epochSeconds: number): CalendarTime {
  const days = Math.floor(epochSeconds / SECONDS_PER_DAY);
  const rest = Math.floor(epochSeconds) - days * SECONDS_PER_DAY;
  const date = civilFromDays(days);
  return {
    ...date,
    hour: Math.floor(rest / 3600),
    minute: Math.floor(rest / 60) % 60,
    second: rest % 60,
    weekday: (((days + 4) % 7) + 7) % 7,
    dayOfYear: days - daysFromCivil(date.year, 1, 1),
  };
}

/** From year, month, day, hour, minute and second. A part that is out of range carries over. */
export function epochSecondsOf([
  year = 1970,
  month = 1,
  day = 1,
  hour = 0,
  minute = 0,
  second = 0,
]: readonly number[]): number {
  const extraYears = Math.floor((month - 1) / 12);
  return (
    daysFromCivil(year + extraYears, month - 12 * extraYears, day) * SECONDS_PER_DAY +
    hour * 3600 +
    minute * 60 +
    second
  );
}

const COMPOSITES: Readonly<Record<string, string>> = lookupTable({
  c: '%a %b %e %T %Y',
  D: '%m/%d/%y',
  x: '%m/%d/%y',
  F: '%Y-%m-%d',
  T: '%H:%M:%S',
  X: '%H:%M:%S',
  R: '%H:%M',
  r: '%I:%M:%S %p',
  h: '%b',
  n: '\n',
  t: '\t',
  Z: 'UTC',
  z: '+0000',
  ':z': '+00:00',
});

/** A text, or a number with its width and padding. */
type Field = string | readonly [value: number, width: number, padding?: string];

function fieldsOf(epochSeconds: number): Readonly<Record<string, Field>> {
  const { year, month, day, hour, minute, second, weekday, dayOfYear } = calendarTimeOf(epochSeconds);
  const [monthName = '', dayName = ''] = [MONTHS[month - 1], WEEKDAYS[weekday]];
  const thursday = calendarTimeOf(epochSeconds + (4 - (weekday || 7)) * SECONDS_PER_DAY);
  return lookupTable<Field>({
    Y: [year, 1],
    C: [Math.floor(year / 100), 2],
    y: [year % 100, 2],
    m: [month, 2],
    d: [day, 2],
    e: [day, 2, ' '],
    j: [dayOfYear + 1, 3],
    H: [hour, 2],
    k: [hour, 2, ' '],
    I: [hour % 12 || 12, 2],
    l: [hour % 12 || 12, 2, ' '],
    M: [minute, 2],
    S: [second, 2],
    s: [Math.floor(epochSeconds), 1],
    u: [weekday || 7, 1],
    w: [weekday, 1],
    G: [thursday.year, 1],
    V: [Math.floor(thursday.dayOfYear / 7) + 1, 2],
    a: dayName.slice(0, 3),
    A: dayName,
    b: monthName.slice(0, 3),
    B: monthName,
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    '%': '%',
  });
}

/** strftime(3), with GNU's flags and `%N`. */
export function formatTime(format: string, epochSeconds: number): string {
  checkLength(format.length * 16);
  const fields = fieldsOf(epochSeconds);
  return format.replace(
    /%([-_0^]?)(\d{0,2})(:z|[^])/g,
    (whole, flag: string, width: string, letter: string) => {
      if (letter === 'N') {
        const microseconds = Math.min(999_999, Math.round((epochSeconds - Math.floor(epochSeconds)) * 1e6));
        return `${String(microseconds).padStart(6, '0')}000`.slice(0, Number(width || 9));
      }
      if ('gqUW'.includes(letter)) throw notSimulated(`the format %${letter}`);
      const composite = COMPOSITES[letter];
      const field = composite === undefined ? (fields[letter] ?? whole) : formatTime(composite, epochSeconds);
      if (typeof field === 'string')
        return (flag === '^' ? field.toUpperCase() : field).padStart(Number(width));
      const [value, ownWidth, padding = '0'] = field;
      return String(value).padStart(
        flag === '-' ? 0 : Number(width || ownWidth),
        flag === '_' ? ' ' : flag === '0' ? flag : padding,
      );
    },
  );
}

const UNITS = ['year', 'month', 'day', 'hour', 'min', 'sec'];
const DATE =
  /^(?:(\d{4})-?(\d\d)-?(\d\d)[T ]?)?(?:(\d\d?):(\d\d)(?::(\d\d)(\.\d+)?)?(?: ?(?:Z|UTC|GMT|([+-]\d\d:?\d\d)))?)?/;
const OFFSET =
  /\s*(?:([+-]? ?\d+|next|last)? ?(year|month|week|day|hour|min|sec)(?:ute|ond)?s?( ago)?|(now|today|yesterday|tomorrow))/gy;

/** Adds `2 days ago`, `+1 hour` or `tomorrow` to the parts of a date. False if the text is something else. */
function addOffsets(parts: number[], text: string): boolean {
  let length = 0;
  for (const [whole, typed = '1', unit = 'day', ago, word] of text.matchAll(OFFSET)) {
    const named: Readonly<Record<string, number>> = lookupTable({
      next: 1,
      last: -1,
      now: 0,
      today: 0,
      yesterday: -1,
      tomorrow: 1,
    });
    const count = (named[word ?? typed] ?? Number(typed.replace(' ', ''))) * (ago === undefined ? 1 : -1);
    const at = UNITS.indexOf(unit === 'week' ? 'day' : unit);
    parts[at] = (parts[at] ?? 0) + count * (unit === 'week' ? 7 : 1);
    length += whole.length;
  }
  return length === text.length;
}

/** Parses `@SECONDS` and ISO 8601. Only GNU's tools also accept relative dates. */
export function parseDate(
  typed: string,
  nowEpochSeconds: number,
  allowsOffsets: boolean,
): number | undefined {
  if (/^@-?\d{1,12}(?:\.\d+)?$/.test(typed)) return Number(typed.slice(1));
  const [whole = '', year, month, day, hour, minute, second, fraction = 0, zone = ''] =
    DATE.exec(typed) ?? [];
  const now = calendarTimeOf(nowEpochSeconds);
  const date = year === undefined ? [now.year, now.month, now.day] : [year, month, day];
  const clock = whole === '' && typed !== '' ? [now.hour, now.minute, now.second] : [hour, minute, second];
  const parts = [...date, ...clock].map((part) => Number(part ?? 0));
  const given = calendarTimeOf(epochSecondsOf(parts));
  const isValid = [given.year, given.month, given.day, given.hour, given.minute].every(
    (part, i) => part === parts[i],
  );
  const rest = typed.slice(whole.length).trim();
  if (!isValid || (rest !== '' && !(allowsOffsets && addOffsets(parts, rest)))) return undefined;
  const zoneInMinutes = Number(zone.slice(0, 3)) * 60 + Number(zone.slice(0, 1) + zone.slice(-2));
  return epochSecondsOf(parts) + Number(fraction) - zoneInMinutes * 60;
}

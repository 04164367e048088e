/** Times by patterns of Joda, which Logstash takes: `dd/MMM/yyyy:HH:mm:ss Z`. Models org.joda.time.format.DateTimeFormat, in English. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { escapePattern } from '../../../../../base/pattern/dialects.ts';
import { tryPattern } from '../../../../../base/pattern/pattern.ts';
import { civilFromDays, daysFromCivil } from '../../../../../kube/notation/time.ts';
import { type TimeZone, unixOf } from '../../../../../kube/notation/time-zone.ts';

const DAY_IN_SECONDS = 86_400;
const MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
const WEEKDAYS = ['Thursday', 'Friday', 'Saturday', 'Sunday', 'Monday', 'Tuesday', 'Wednesday'];

interface Token {
  /** Empty for text that stands for itself. */
  readonly letter: string;
  readonly count: number;
  readonly text: string;
}

/** Letters stand for fields, `'…'` for itself, `''` for a quotation mark. */
function tokensOf(pattern: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const [text] of pattern.matchAll(/'(?:[^']|'')*'|([A-Za-z])\1*|[^A-Za-z']+|'/g)) {
    const isField = /^[A-Za-z]/.test(text);
    const plain = text === "''" ? "'" : text.replace(/^'|'$/g, '').replaceAll("''", "'");
    tokens.push(
      isField ? { letter: text.charAt(0), count: text.length, text } : { letter: '', count: 0, text: plain },
    );
  }
  return tokens;
}

const padded = (value: number, count: number) => String(value).padStart(count, '0');

/** ISO 8601: the week belongs to the year that has its Thursday. */
function weekOf(days: number): { readonly year: number; readonly week: number } {
  const thursday = days + 3 - ((((days + 3) % 7) + 7) % 7);
  const { year } = civilFromDays(thursday);
  return { year, week: Math.floor((thursday - daysFromCivil(year, 1, 1)) / 7) + 1 };
}

function yearText(year: number, count: number): string {
  return count === 2 ? padded(year % 100, 2) : padded(year, count);
}

/** Microseconds since 1970 in UTC by a pattern. */
export function jodaText(pattern: string, unixUs: number): string {
  const seconds = Math.floor(unixUs / 1_000_000);
  const days = Math.floor(seconds / DAY_IN_SECONDS);
  const { year, month, day } = civilFromDays(days);
  const clock = seconds - days * DAY_IN_SECONDS;
  const hour = Math.floor(clock / 3600);
  const weekday = WEEKDAYS[((days % 7) + 7) % 7] as string;
  const monthName = MONTHS[month - 1] as string;
  const fields: Readonly<Record<string, (count: number) => string>> = lookupTable({
    Y: (count) => yearText(year, count),
    y: (count) => yearText(year, count),
    x: (count) => yearText(weekOf(days).year, count),
    w: (count) => padded(weekOf(days).week, count),
    M: (count) => (count > 3 ? monthName : count === 3 ? monthName.slice(0, 3) : padded(month, count)),
    d: (count) => padded(day, count),
    D: (count) => padded(days - daysFromCivil(year, 1, 1) + 1, count),
    e: (count) => padded(((((days + 3) % 7) + 7) % 7) + 1, count),
    E: (count) => (count > 3 ? weekday : weekday.slice(0, 3)),
    H: (count) => padded(hour, count),
    h: (count) => padded(hour % 12 === 0 ? 12 : hour % 12, count),
    a: () => (hour < 12 ? 'AM' : 'PM'),
    m: (count) => padded(Math.floor(clock / 60) % 60, count),
    s: (count) => padded(clock % 60, count),
    S: (count) =>
      padded(unixUs - seconds * 1_000_000, 6)
        .padEnd(count, '0')
        .slice(0, count),
    Z: (count) => (count === 1 ? '+0000' : '+00:00'),
  });
  return tokensOf(pattern)
    .map(({ letter, count, text }) => fields[letter]?.(count) ?? text)
    .join('');
}

const names = (full: readonly string[]) =>
  `(${[...full, ...full.map((name) => name.slice(0, 3))].join('|')})`;

/** What each letter matches; numbers may have fewer digits than the pattern has letters, as with Joda. */
function expressionOf({ letter, count, text }: Token): string {
  switch (letter) {
    case '':
      return escapePattern(text);
    case 'M':
      return count >= 3 ? names(MONTHS) : String.raw`(\d{1,2})`;
    case 'E':
      return names(WEEKDAYS);
    case 'a':
      return '(AM|PM)';
    case 'S':
      return String.raw`(\d{1,9})`;
    case 'Z':
    case 'z':
      return String.raw`(Z|UTC|GMT|[+-]\d\d:?\d\d)`;
    case 'Y':
    case 'y':
      return count === 2 ? String.raw`(\d{2})` : String.raw`(\d{1,4})`;
    case 'D':
      return String.raw`(\d{1,3})`;
    default:
      return String.raw`(\d{1,2})`;
  }
}

const KNOWN = new Set('YyMdDEHhamsSZz'.split(''));

/** The first letter of a pattern that stands for nothing that can be read; undefined when all do. */
export const unknownLetter = (pattern: string): string | undefined =>
  tokensOf(pattern).find(({ letter }) => letter !== '' && !KNOWN.has(letter))?.letter;

function monthOf(text: string): number {
  const at = MONTHS.findIndex((name) => name.slice(0, 3).toLowerCase() === text.slice(0, 3).toLowerCase());
  return at < 0 ? Number(text) : at + 1;
}

function offsetOf(text: string): number {
  const [, sign = '+', hours = '0', minutes = '0'] = /^([+-])(\d\d):?(\d\d)$/.exec(text) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 3600 + Number(minutes) * 60);
}

type Fields = ReadonlyMap<string, string>;

const numberOf = (fields: Fields, letter: string, otherwise: number): number =>
  Number(fields.get(letter) ?? otherwise);

/** Days since 1970; undefined for a date that is none, such as the 30th of February. */
function daysOf(fields: Fields, nowUs: number): number | undefined {
  const written = fields.get('Y') ?? fields.get('y');
  const today = civilFromDays(Math.floor(nowUs / 1_000_000 / DAY_IN_SECONDS));
  const year = written === undefined ? today.year : Number(written) + (written.length === 2 ? 2000 : 0);
  if (fields.has('D')) return daysFromCivil(year, 1, 1) + numberOf(fields, 'D', 1) - 1;
  const month = monthOf(fields.get('M') ?? '1');
  const day = numberOf(fields, 'd', 1);
  const days = daysFromCivil(year, month, day);
  const back = civilFromDays(days);
  return back.month === month && back.day === day ? days : undefined;
}

/** Seconds since midnight; undefined for a time that is none. */
function clockOf(fields: Fields): number | undefined {
  const half = fields.get('a')?.toUpperCase();
  const hour =
    half === undefined
      ? numberOf(fields, 'H', numberOf(fields, 'h', 0))
      : (numberOf(fields, 'h', 12) % 12) + (half === 'PM' ? 12 : 0);
  const [minute, second] = [numberOf(fields, 'm', 0), numberOf(fields, 's', 0)];
  return hour > 23 || minute > 59 || second > 59 ? undefined : hour * 3600 + minute * 60 + second;
}

/** A time by a pattern, in microseconds since 1970; undefined when the text is none. Without a year it is this one's; other fields that are left out have their least. */
export function parseJoda(pattern: string, text: string, zone: TimeZone, nowUs: number): number | undefined {
  const tokens = tokensOf(pattern);
  const match = tryPattern(`^${tokens.map(expressionOf).join('')}$`, 'i')?.find(text.trim());
  if (match === undefined) return undefined;
  const fields: Fields = new Map(
    tokens.filter(({ letter }) => letter !== '').map(({ letter }, i) => [letter, match[i + 1] ?? '']),
  );
  const [days, clock] = [daysOf(fields, nowUs), clockOf(fields)];
  if (days === undefined || clock === undefined) return undefined;
  const local = days * DAY_IN_SECONDS + clock;
  const offset = fields.get('Z') ?? fields.get('z');
  const seconds = offset === undefined ? unixOf(zone, local) : local - offsetOf(offset);
  return seconds * 1_000_000 + Number((fields.get('S') ?? '0').padEnd(6, '0').slice(0, 6));
}

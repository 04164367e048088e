/** Points in time and spans, in nanoseconds. Models cel-go common/types timestamp.go and duration.go; times are those of UTC or of an offset such as `+02:00`. */
import { lookupTable } from '../../../../base/lookup.ts';
import { parseDuration } from '../../../../base/go/duration.ts';
import { civilFromDays, daysFromCivil, formatSeconds, parseTimeUs } from '../../../notation/time.ts';
import { EvaluationProblem, has, kindOf, type Value } from '../values.ts';
import type { CelFunction, Library } from './library.ts';

const SECOND = 1_000_000_000n;
const DAY_IN_SECONDS = 86_400n;

export function durationOf(text: string): Value {
  const parsed = parseDuration(text);
  if ('error' in parsed) throw new EvaluationProblem(parsed.error);
  return { is: 'duration', nanos: parsed.nanoseconds };
}

/** RFC 3339, or the day alone. */
export function timestampOf(text: string): Value {
  const us = parseTimeUs(/^\d{4}-\d\d-\d\d$/.test(text) ? `${text}T00:00:00Z` : text);
  if (us === undefined)
    throw new EvaluationProblem("type conversion error from 'string' to 'google.protobuf.Timestamp'");
  return { is: 'timestamp', nanos: BigInt(us) * 1000n };
}

const fractionText = (nanos: bigint): string => {
  const digits = String(nanos).padStart(9, '0').replace(/0+$/, '');
  return digits === '' ? '' : `.${digits}`;
};

/** Whole seconds before or at an instant, and what is left. */
function split(nanos: bigint, unit: bigint): readonly [bigint, bigint] {
  const rest = ((nanos % unit) + unit) % unit;
  return [(nanos - rest) / unit, rest];
}

export function timestampText(nanos: bigint): string {
  const [seconds, rest] = split(nanos, SECOND);
  return formatSeconds(Number(seconds)).replace('Z', `${fractionText(rest)}Z`);
}

export function durationText(nanos: bigint): string {
  const size = nanos < 0n ? -nanos : nanos;
  return `${nanos < 0n ? '-' : ''}${size / SECOND}${fractionText(size % SECOND)}s`;
}

const OFFSET = /^([+-]?)(\d\d):(\d\d)$/;

/** Seconds that a zone is ahead of UTC. Zones by name are those of a database that is not here, but for UTC. */
function offsetOf(zone: Value): bigint {
  if (zone === null || zone === 'UTC' || zone === '') return 0n;
  const parts = OFFSET.exec(String(zone));
  if (parts === null) throw new EvaluationProblem(`unknown time zone ${String(zone)}`);
  const seconds = BigInt(Number(parts[2]) * 3600 + Number(parts[3]) * 60);
  return parts[1] === '-' ? -seconds : seconds;
}

interface Moment {
  readonly days: number;
  readonly secondsOfDay: number;
  readonly nanos: number;
}

function momentOf(value: Value, zone: Value): Moment {
  const [seconds, rest] = split(has(value, 'timestamp').nanos, SECOND);
  const [days, ofDay] = split(seconds + offsetOf(zone), DAY_IN_SECONDS);
  return { days: Number(days), secondsOfDay: Number(ofDay), nanos: Number(rest) };
}

const PARTS: Readonly<Record<string, (moment: Moment) => number>> = lookupTable({
  getFullYear: ({ days }) => civilFromDays(days).year,
  getMonth: ({ days }) => civilFromDays(days).month - 1,
  getDate: ({ days }) => civilFromDays(days).day,
  getDayOfMonth: ({ days }) => civilFromDays(days).day - 1,
  getDayOfYear: ({ days }) => days - daysFromCivil(civilFromDays(days).year, 1, 1),
  getDayOfWeek: ({ days }) => (((days + 4) % 7) + 7) % 7,
  getHours: ({ secondsOfDay }) => Math.floor(secondsOfDay / 3600),
  getMinutes: ({ secondsOfDay }) => Math.floor(secondsOfDay / 60) % 60,
  getSeconds: ({ secondsOfDay }) => secondsOfDay % 60,
  getMilliseconds: ({ nanos }) => Math.floor(nanos / 1_000_000),
});

/** How many nanoseconds one of each is; of a span all of them are counted. */
const SPANS: Readonly<Record<string, bigint>> = lookupTable({
  getHours: 3600n * SECOND,
  getMinutes: 60n * SECOND,
  getSeconds: SECOND,
  getMilliseconds: 1_000_000n,
});

const part =
  (name: string): CelFunction =>
  (value = null, zone = null) => {
    const unit = SPANS[name];
    if (kindOf(value) === 'duration' && unit !== undefined) return has(value, 'duration').nanos / unit;
    return BigInt(PARTS[name]?.(momentOf(value, zone)) ?? 0);
  };

export const times: Library = {
  signatures: [
    ...Object.keys(PARTS).flatMap((name) => [`timestamp.${name}(): int`, `timestamp.${name}(string): int`]),
    ...Object.keys(SPANS).map((name) => `duration.${name}(): int`),
  ],
  functions: Object.fromEntries(Object.keys(PARTS).map((name) => [name, part(name)])),
};

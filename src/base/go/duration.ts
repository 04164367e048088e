/** Go's time.ParseDuration and Duration.String: `1h2m3.5s`, `250ms`, `1.5µs`. */
import { utf8Bytes } from '../encoding/utf8.ts';

const SECOND_IN_NS = 1_000_000_000n;
const MAX_IN_NS = 2n ** 63n - 1n;
const UNITS_IN_NS: ReadonlyMap<string, bigint> = new Map([
  ['ns', 1n],
  ['us', 1000n],
  // The micro sign and the Greek letter mu.
  ['\u00b5s', 1000n],
  ['\u03bcs', 1000n],
  ['ms', 1_000_000n],
  ['s', SECOND_IN_NS],
  ['m', 60n * SECOND_IN_NS],
  ['h', 3600n * SECOND_IN_NS],
]);
const TERM = /(?!$)(\d*)(?:\.(\d*))?([^\d.]*)/g;

/** Package time has its own quoting, which escapes control characters and non-ASCII text byte by byte. */
function quote(text: string): string {
  const escaped = Array.from(utf8Bytes(text), (byte) =>
    byte < 0x20 || byte >= 0x80
      ? `\\x${byte.toString(16).padStart(2, '0')}`
      : String.fromCharCode(byte).replace(/["\\]/, '\\$&'),
  );
  return `"${escaped.join('')}"`;
}

/** Returns nanoseconds, or Go's error message. `isUnbounded` lifts Go's limit of about 292 years. */
export function parseDuration(
  text: string,
  { isUnbounded = false } = {},
): { readonly nanoseconds: bigint } | { readonly error: string } {
  const failure = (problem = 'invalid duration') => ({ error: `time: ${problem} ${quote(text)}` });
  const isNegative = text.startsWith('-');
  const terms = text.replace(/^[+-]/, '');
  if (terms === '') return failure();
  if (terms === '0') return { nanoseconds: 0n };
  let total = 0n;
  for (const [, whole = '', fraction = '', unit = ''] of terms.matchAll(TERM)) {
    if (whole + fraction === '') return failure();
    if (unit === '') return failure('missing unit in duration');
    const unitInNs = UNITS_IN_NS.get(unit);
    if (unitInNs === undefined) return failure(`unknown unit ${quote(unit)} in duration`);
    total += (BigInt(whole + fraction) * unitInNs) / 10n ** BigInt(fraction.length);
    if (!isUnbounded && total > MAX_IN_NS + BigInt(isNegative)) return failure();
  }
  return { nanoseconds: isNegative ? -total : total };
}

/** Rounds to the simulator's unit of time. */
export const toMicroseconds = (nanoseconds: bigint): number => Math.round(Number(nanoseconds) / 1000);

/** Returns microseconds, or undefined for an invalid duration. */
export function parseDurationUs(text: string): number | undefined {
  const parsed = parseDuration(text);
  return 'error' in parsed ? undefined : toMicroseconds(parsed.nanoseconds);
}

/** Go's error message for an invalid duration. */
export function durationError(text: string): string | undefined {
  const parsed = parseDuration(text);
  return 'error' in parsed ? parsed.error : undefined;
}

/** `value / 10 ** places` without trailing zeros. */
function decimal(value: bigint, places: number): string {
  const digits = String(value).padStart(places + 1, '0');
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`.replace(/\.?0*$/, '');
}

export function formatDuration(nanoseconds: bigint): string {
  if (nanoseconds === 0n) return '0s';
  if (nanoseconds < 0n) return `-${formatDuration(-nanoseconds)}`;
  if (nanoseconds < 1000n) return `${nanoseconds}ns`;
  if (nanoseconds < 1_000_000n) return `${decimal(nanoseconds, 3)}µs`;
  if (nanoseconds < SECOND_IN_NS) return `${decimal(nanoseconds, 6)}ms`;
  const minutes = nanoseconds / (60n * SECOND_IN_NS);
  const seconds = `${decimal(nanoseconds % (60n * SECOND_IN_NS), 9)}s`;
  if (minutes === 0n) return seconds;
  return minutes < 60n ? `${minutes}m${seconds}` : `${minutes / 60n}h${minutes % 60n}m${seconds}`;
}

export const formatDurationUs = (us: number): string => formatDuration(BigInt(Math.round(us)) * 1000n);

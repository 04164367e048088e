/** Durations in Prometheus and Alertmanager: `1d12h`, `5m`, `500ms`. Models prometheus/common model/time.go. */
import { goQuote } from '../../../kube/api/field-error.ts';

/** Units in their required order. An `isWhole` unit is printed only if it divides the duration exactly. */
const UNITS: readonly (readonly [unit: string, inMs: number, isWhole: boolean])[] = [
  ['y', 31_536_000_000, true],
  ['w', 604_800_000, true],
  ['d', 86_400_000, false],
  ['h', 3_600_000, false],
  ['m', 60_000, false],
  ['s', 1000, false],
  ['ms', 1, false],
];
/** Go counts nanoseconds in 63 bits. */
const LONGEST_IN_MS = 9_223_372_036_854;

export type DurationRead = { readonly milliseconds: number } | { readonly error: string };

export function parseDuration(text: string): DurationRead {
  if (text === '0') return { milliseconds: 0 };
  if (text === '') return { error: 'empty duration string' };
  let rest = text;
  let milliseconds = 0;
  let last = -1;
  while (rest !== '') {
    const part = /^(\d+)([^\d]*)/.exec(rest);
    const unit = part?.[2] ?? '';
    const count = Number(part?.[1]);
    if (part === null || unit === '' || count >= 2 ** 64)
      return { error: `not a valid duration string: ${goQuote(text)}` };
    const index = UNITS.findIndex(([name]) => name === unit);
    if (index < 0) return { error: `unknown unit ${goQuote(unit)} in duration ${goQuote(text)}` };
    if (index <= last) return { error: `not a valid duration string: ${goQuote(text)}` };
    last = index;
    milliseconds += count * (UNITS[index] as readonly [string, number, boolean])[1];
    if (milliseconds > LONGEST_IN_MS) return { error: 'duration out of range' };
    rest = rest.slice(part[0].length);
  }
  return { milliseconds };
}

export function printDuration(milliseconds: number): string {
  if (milliseconds === 0) return '0s';
  let rest = milliseconds;
  let text = '';
  for (const [unit, inMs, isWhole] of UNITS) {
    if (isWhole && rest % inMs !== 0) continue;
    const count = Math.trunc(rest / inMs);
    if (count <= 0) continue;
    text += `${count}${unit}`;
    rest -= count * inMs;
  }
  return text;
}

import { parseDuration, toMicroseconds } from '../../../base/go/duration.ts';
import { expected, type Schema } from '../../../base/schema/issue.ts';
import { convert, nonBlankText } from '../../../base/schema/values.ts';

/** A time in a scenario is an unsigned Go duration or a bare number of microseconds. NaN if it is invalid. */
export function parseDurationInUs(text: string): number {
  if (text !== '' && Number.isFinite(Number(text))) return Math.round(Number(text));
  const parsed = parseDuration(text.trim(), { isUnbounded: true });
  return 'error' in parsed || /[+-]/.test(text) ? Number.NaN : toMicroseconds(parsed.nanoseconds);
}

const TIME = expected('a time such as 1500ms, 2s or 1m30s');

export const timeInUs: Schema<number> = convert(nonBlankText(TIME), (text, report) => {
  const us = parseDurationInUs(text);
  return Number.isFinite(us) && us >= 0 ? us : report(TIME);
});

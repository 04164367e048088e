import { expect, test } from 'vitest';
import type { ReplayProgress } from '../../protocol/update.ts';
import { ProgressReporter } from './progress-reporter.ts';

/** Each report is `[wall clock in ms, virtual time]`, in a replay whose current stretch ends at 50. */
function postedFor(targetUs: number, reports: readonly (readonly [number, number])[]) {
  const posted: (ReplayProgress | null)[] = [];
  let nowMs = 0;
  const reporter = new ProgressReporter(
    (progress) => posted.push(progress),
    () => nowMs,
  );
  reporter.begin(targetUs);
  for (const [ms, atUs] of reports) {
    nowMs = ms;
    reporter.report(atUs, 50);
  }
  reporter.end();
  return posted;
}

test('a quick command reports nothing', () => {
  expect(postedFor(0, [[600, 10]])).toEqual([]);
});

test('a long replay reports a few times a second, and then its end', () => {
  const reports = [
    [100, 5],
    [1_100, 10],
    [1_200, 20],
    [1_300, 30],
  ] as const;
  expect(postedFor(90, reports)).toEqual([
    { fromUs: 5, atUs: 10, toUs: 90 },
    { fromUs: 5, atUs: 30, toUs: 90 },
    null,
  ]);
});

test('a loop in which no virtual time passes falls silent, so that the watchdog notices it', () => {
  const reports = [1_000, 2_000, 3_000].map((ms) => [ms, 10] as const);
  expect(postedFor(0, reports)).toEqual([{ fromUs: 10, atUs: 10, toUs: 50 }, null]);
});

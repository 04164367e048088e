/** The last lines of a test run. */
import type { Tally } from './tally.ts';

const SLOWEST_SHOWN = 10;
const FAILURES_SHOWN_MAX = 30;

function slowestFiles({ timings = [] }: Tally): readonly string[] {
  const byFile = new Map<string, number>();
  for (const { file, seconds } of timings) byFile.set(file, (byFile.get(file) ?? 0) + seconds);
  const lines = [...byFile]
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, seconds]) => `${seconds.toFixed(0).padStart(5)} s  ${file}`);
  return lines.length === 0 ? [] : ['Slowest files:', ...lines];
}

export function summaryOf(tally: Tally, leftOut: readonly string[]): readonly string[] {
  const { passed, failed, unchanged = 0, skipped = [], failures = [], flaky = [] } = tally;
  return [
    ...slowestFiles(tally),
    ...skipped,
    ...(unchanged > 0
      ? [`SKIPPED ${unchanged} tests that have passed here with the same inputs. --no-cache runs them.`]
      : []),
    ...leftOut,
    ...flaky.map((name) => `FLAKY ${name}`),
    ...failures.slice(0, FAILURES_SHOWN_MAX).map((name) => `FAILED ${name}`),
    `${passed} passed, ${failed} failed${unchanged > 0 ? `, ${unchanged} skipped` : ''}`,
  ];
}

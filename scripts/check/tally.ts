/** The results of a test run, as read from the reports of vitest, Playwright, `npm run labs` and `npm run browsers`. */
import { relative, sep } from 'node:path';

export interface Tally {
  readonly passed: number;
  /** Includes the flaky tests. */
  readonly failed: number;
  /** Tests that did not run, because they have passed with the same inputs. */
  readonly unchanged?: number;
  /** Lines that say what did not run, and why. */
  readonly skipped?: readonly string[];
  /** The failed tests by name, because their output may be far above the summary. */
  readonly failures?: readonly string[];
  /** Tests that failed, and then passed when they were run again. */
  readonly flaky?: readonly string[];
  readonly timings?: readonly { readonly file: string; readonly seconds: number }[];
}

export const sumOf = (parts: readonly Tally[]): Required<Tally> => ({
  passed: parts.reduce((sum, part) => sum + part.passed, 0),
  failed: parts.reduce((sum, part) => sum + part.failed, 0),
  unchanged: parts.reduce((sum, part) => sum + (part.unchanged ?? 0), 0),
  skipped: parts.flatMap((part) => part.skipped ?? []),
  failures: parts.flatMap((part) => part.failures ?? []),
  flaky: parts.flatMap((part) => part.flaky ?? []),
  timings: parts.flatMap((part) => part.timings ?? []),
});

export const failureOf = (name: string): Tally => ({ passed: 0, failed: 1, failures: [name] });

export interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly startTime: number;
    readonly endTime: number;
    readonly assertionResults: readonly { readonly status: string; readonly title: string }[];
  }[];
}

const VITEST_SKIPS =
  'SKIPPED, because they need upstream files (tests/vectors/README.md), the real Helm or the real kube-scheduler:';

export function vitestTally({ testResults }: VitestReport, root: string): Tally {
  const files = testResults.map(({ name, status, startTime, endTime, assertionResults }): Tally => {
    const file = relative(root, name).replaceAll(sep, '/');
    const testsThat = (wanted: string) => assertionResults.filter((test) => test.status === wanted);
    const failures = testsThat('failed').map(({ title }) => `${file}: ${title}`);
    // A file fails as a whole if it does not load, or if a hook throws. Its tests then look skipped.
    if (status === 'failed' && failures.length === 0) return failureOf(file);
    const skips = testsThat('skipped').length;
    return {
      passed: testsThat('passed').length,
      failed: failures.length,
      failures,
      skipped: skips === 0 ? [] : [`${String(skips).padStart(5)}  ${file}`],
      timings: [{ file, seconds: (endTime - startTime) / 1000 }],
    };
  });
  const sum = sumOf(files);
  return sum.skipped.length === 0 ? sum : { ...sum, skipped: [VITEST_SKIPS, ...sum.skipped] };
}

interface PlaywrightSuite {
  readonly suites?: readonly PlaywrightSuite[];
  readonly specs?: readonly {
    readonly file: string;
    readonly title: string;
    readonly tests: readonly {
      readonly status: 'expected' | 'unexpected' | 'flaky' | 'skipped';
      readonly results: readonly { readonly duration: number }[];
    }[];
  }[];
}

export interface PlaywrightReport extends PlaywrightSuite {
  readonly errors?: readonly { readonly message?: string }[];
}

export function playwrightTally({ suites = [], specs = [], errors = [] }: PlaywrightReport): Tally {
  const own = specs.flatMap(({ file, title, tests }) =>
    tests.map(({ status, results }): Tally => {
      const name = `e2e/${file}: ${title}`;
      const outcome = {
        expected: { passed: 1, failed: 0 },
        unexpected: failureOf(name),
        flaky: { passed: 0, failed: 1, flaky: [name] },
        skipped: { passed: 0, failed: 0, skipped: [`SKIPPED ${name}`] },
      }[status];
      const timings = results.map(({ duration }) => ({ file: `e2e/${file}`, seconds: duration / 1000 }));
      return { ...outcome, timings };
    }),
  );
  const crashes = errors.map(({ message = '' }) => failureOf(`e2e: ${message.split('\n')[0]}`));
  return sumOf([...own, ...suites.map(playwrightTally), ...crashes]);
}

export const labsTally = (output: string): Tally =>
  sumOf(
    [...output.matchAll(/^([✓✗]) (\S+) +([\d.]+) s$/gm)].map(([, mark, id, seconds]) => ({
      ...(mark === '✓' ? { passed: 1, failed: 0 } : failureOf(`lab ${id}`)),
      timings: [{ file: `lab ${id}`, seconds: Number(seconds) }],
    })),
  );

export const browsersTally = (output: string): Tally =>
  sumOf(
    [...output.matchAll(/^([✓✗]) (\w+: .+)$/gm)].map(([, mark, step = '']) =>
      mark === '✓' ? { passed: 1, failed: 0 } : failureOf(step),
    ),
  );

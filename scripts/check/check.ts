/**
 * Everything that can be known without a browser: format, lint, types, tests (unit, transcripts, tidy rules, gates), unused code.
 * Prints one line a step, the whole output of what failed, and a summary. Run: `npm run check`.
 */
import { join, resolve } from 'node:path';
import { ORACLE } from '../../src/kube/testing/vectors.ts';
import { runSteps, type Outcome, type Step } from './steps.ts';
import { readVitestSkips, readVitestTally, type Tally } from './tally.ts';

const ROOT = join(import.meta.dirname, '../..');
const REPORT = join(ROOT, 'node_modules/.cache/vitest.json');
const STEPS: readonly Step[] = [
  { name: 'types', command: ['tsc', '-b'] },
  { name: 'imports', command: ['tsx', 'scripts/check/architecture.ts'] },
  { name: 'format', command: ['biome', 'format'] },
  { name: 'lint', command: ['oxlint', '--type-aware', '--deny-warnings'] },
  { name: 'unused', command: ['knip', '--no-progress'] },
  {
    name: 'tests',
    command: ['vitest', 'run', '--reporter=default', '--reporter=json', `--outputFile.json=${REPORT}`],
  },
];

/** Runs all steps and prints as it goes. A failed step counts as one failure beside the failed tests. */
export async function check(): Promise<Tally> {
  const startedAtMs = Date.now();
  const outcomes = await runSteps(STEPS, 2, print);
  const tests = readVitestTally(REPORT, startedAtMs);
  const broken = outcomes.filter(
    (outcome) => !outcome.passed && !(outcome.name === 'tests' && tests.failed > 0),
  );
  for (const line of skipSummary(readVitestSkips(REPORT, startedAtMs, ROOT))) console.log(line);
  const total = ((Date.now() - startedAtMs) / 1000).toFixed(1);
  console.log(
    `check: ${outcomes.filter((outcome) => outcome.passed).length} of ${STEPS.length} steps passed in ${total} s`,
  );
  return {
    passed: tests.passed + outcomes.filter((outcome) => outcome.passed && outcome.name !== 'tests').length,
    failed: tests.failed + broken.length,
  };
}

/** Says which tests did not run. Missing reference data is the only reason for which a test may be skipped. */
export function skipSummary(skips: ReadonlyMap<string, number>): readonly string[] {
  if (skips.size === 0) return [];
  const total = [...skips.values()].reduce((sum, count) => sum + count, 0);
  return [
    `SKIPPED ${total} tests: they need reference data that is not in ${resolve(ROOT, ORACLE)} (ORACLE_DIR).`,
    'See tests/conformance/README.md.',
    ...[...skips].map(([file, count]) => `${String(count).padStart(5)}  ${file}`),
  ];
}

function print(outcome: Outcome): void {
  if (!outcome.passed) console.log(outcome.output.trimEnd());
  console.log(`${outcome.passed ? '✓' : '✗'} ${outcome.name.padEnd(8)} ${outcome.seconds.toFixed(1)} s`);
}

if (process.argv[1] === import.meta.filename) {
  const tally = await check();
  console.log(`${tally.passed} passed, ${tally.failed} failed`);
  process.exitCode = tally.failed === 0 ? 0 : 1;
}

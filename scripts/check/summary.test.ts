import { expect, test } from 'vitest';
import { summaryOf } from './summary.ts';
import { browsersTally, labsTally, playwrightTally, sumOf, vitestTally } from './tally.ts';

const file = (name: string, seconds: number, status: string, ...statuses: string[]) => ({
  name: `/root/${name}`,
  status,
  startTime: 5000,
  endTime: 5000 + seconds * 1000,
  assertionResults: statuses.map((one) => ({ status: one, title: `it ${one}` })),
});

test('the summary names slow files, skipped tests, failed tests and files that did not load', () => {
  const testResults = [
    file('a.test.ts', 2, 'passed', 'skipped', 'passed', 'skipped'),
    file('b.test.ts', 30, 'failed', 'passed', 'failed'),
    file('c.test.ts', 0, 'failed'),
  ];
  expect(summaryOf(vitestTally({ testResults }, '/root'), ['Left out: the labs'])).toEqual([
    'Slowest files:',
    '   30 s  b.test.ts',
    '    2 s  a.test.ts',
    expect.stringMatching(/^SKIPPED/),
    '    2  a.test.ts',
    'Left out: the labs',
    'FAILED b.test.ts: it failed',
    'FAILED c.test.ts',
    '2 passed, 2 failed',
  ]);
});

test('a flaky browser test is named, and counts as failed', () => {
  const specs = (['expected', 'flaky', 'unexpected'] as const).map((status) => ({
    file: 'a.spec.ts',
    title: `it is ${status}`,
    tests: [{ status, results: [{ duration: 4000 }] }],
  }));
  expect(summaryOf(playwrightTally({ suites: [{ suites: [{ specs }] }] }), [])).toEqual([
    'Slowest files:',
    '   12 s  e2e/a.spec.ts',
    'FLAKY e2e/a.spec.ts: it is flaky',
    'FAILED e2e/a.spec.ts: it is unexpected',
    '1 passed, 2 failed',
  ]);
});

test('tests with unchanged inputs are counted as skipped, not as passed', () => {
  const tally = sumOf([
    { passed: 2, failed: 0, unchanged: 30 },
    { passed: 0, failed: 0, unchanged: 4 },
  ]);
  expect(summaryOf(tally, [])).toEqual([
    expect.stringMatching(/^SKIPPED 34 tests/),
    '2 passed, 0 failed, 34 skipped',
  ]);
});

test('a failed lab is named', () => {
  const tally = labsTally('✓ good   1.0 s\n✗ bad    2.5 s\n    seed 1: cheat 1 passes\n1 passed, 1 failed\n');
  expect(tally).toMatchObject({ passed: 1, failed: 1, failures: ['lab bad'] });
});

test('a failed step of the main job is named with its browser and cause', () => {
  const tally = browsersTally(
    '✓ Firefox: Submit (9.0 s)\n✗ WebKit: a lab (120.2 s) Error: Waited in vain.\n',
  );
  expect(tally).toMatchObject({
    passed: 1,
    failed: 1,
    failures: ['WebKit: a lab (120.2 s) Error: Waited in vain.'],
  });
});

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { toolScript } from '../browser/programs.ts';

const PASSING = "test('one', () => {}); test('two', () => {});";

/** Runs vitest on the sources, and returns what the reporter wrote. */
function passesOf(sources: Readonly<Record<string, string>>): unknown {
  const cwd = mkdtempSync(join(tmpdir(), 'passes-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, source] of Object.entries(sources)) writeFileSync(join(cwd, `${name}.test.js`), source);
  const path = join(cwd, 'passes.json');
  const reporter = `--reporter=${join(import.meta.dirname, 'passes-reporter.ts')}`;
  spawnSync(
    process.execPath,
    [toolScript('vitest'), 'run', '--globals', '--no-isolate', '--maxWorkers=1', reporter],
    {
      cwd,
      env: { ...process.env, TEST_PASSES_FILE: path },
    },
  );
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : 'nothing';
}

test('only a file whose tests all ran and passed is listed', () => {
  expect(
    passesOf({
      passing: PASSING,
      failing: `${PASSING} test('three', () => expect(1).toBe(2));`,
      skipping: `${PASSING} test.runIf(false)('three', () => {});`,
      hook: `${PASSING} afterAll(() => { throw new Error(); });`,
      'suite-hook': `describe('suite', () => { ${PASSING} afterAll(() => { throw new Error(); }); });`,
      broken: 'throw new Error();',
    }),
  ).toEqual({ 'passing.test.js': 2 });
});

test('no file is listed after an unhandled error', () => {
  const leaking =
    "test('leaks', () => { Promise.reject(new Error()); return new Promise((r) => setTimeout(r, 20)); });";
  expect(passesOf({ passing: PASSING, leaking })).toBe('nothing');
});

import { expect, test } from 'vitest';
import { selectStages } from './stages.ts';
import { SLOW_TESTS } from './slow-tests.ts';
import { endToEndFiles, QUICK_PATHS, testFiles } from './test-files.ts';
import { filesToRun, itemsOf, parseShard, type Scope, splitShard } from './test-plan.ts';

const stagesOf = (scope: Scope, index = 1, names: readonly string[] = []): string =>
  selectStages({ scope, shard: { index, count: 2 }, usesCache: false, omitsSlow: false }, names)
    .flat()
    .map(({ name }) => name)
    .join(' ');

test('each run has its stages, and a stage that cannot be split runs in one shard', () => {
  expect(stagesOf('quick')).toBe('static vitest');
  expect(stagesOf('rest')).toBe('conformance labs static vitest e2e browsers');
  expect(stagesOf('full')).toBe('conformance labs static vitest e2e browsers lessons hashes offline screens');
  expect(stagesOf('full', 2)).toBe('labs vitest e2e lessons');
  expect(stagesOf('standard', 1, ['hashes', 'labs'])).toBe('labs hashes');
});

test('every test file is either quick or part of the rest', () => {
  const all = Object.keys(import.meta.glob('/{src,scripts,tests}/**/*.test.{ts,tsx}')).map((path) =>
    path.slice(1),
  );
  const [quick, rest] = [testFiles('quick'), testFiles('rest')];
  // A glob leaves out the file that it is in.
  expect([...quick, ...rest].sort()).toEqual([...all, 'scripts/check/test-plan.test.ts'].sort());
  expect(QUICK_PATHS.filter((start) => !quick.some((path) => path.startsWith(start)))).toEqual([]);
});

test('each slow file exists, and only --slow runs it', () => {
  const rest = [...testFiles('rest'), ...endToEndFiles()];
  const usual = filesToRun(rest, { omitsSlow: true });
  const leftOut = new Set(rest.filter((path) => !usual.includes(path)));
  expect(leftOut).toEqual(SLOW_TESTS);
  expect(filesToRun(rest, { omitsSlow: false })).toEqual(rest);
});

test('shards select every item once, also on machines with different numbers of cores', () => {
  const items = Array.from({ length: 50 }, (_, i) => i);
  const shards = [2, 4, 3].flatMap((cores, i) => splitShard({ index: i + 1, count: 3 }, cores));
  expect(shards.flatMap((shard) => itemsOf(items, shard)).sort((a, b) => a - b)).toEqual(items);
});

test('a shard is a part of a whole', () => {
  expect(parseShard('2/8')).toEqual({ index: 2, count: 8 });
  expect(['0/2', '3/2', '2', '', '1/2/3'].filter(parseShard)).toEqual([]);
});

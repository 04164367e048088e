import { expect, test } from 'vitest';
import { testOnlyFiles } from './test-only-files.ts';

test('a product file must be reachable from an entry point', () => {
  const graph = new Map([
    ['src/main.ts', ['src/direct.ts']],
    ['src/direct.ts', ['src/indirect.ts']],
    ['src/indirect.ts', []],
    ['src/main.test.ts', ['src/main.ts', 'src/testing/fake.ts']],
    ['src/testing/fake.ts', ['src/forgotten.ts']],
    ['src/forgotten.ts', []],
  ]);
  expect(testOnlyFiles(graph, ['src/main.ts'])).toEqual(['src/forgotten.ts']);
});

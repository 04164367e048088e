import { expect, test } from 'vitest';
import { absolute } from './paths.ts';

test.each([
  ['/', '/'],
  ['/a/..data/.b', '/a/..data/.b'],
  ['/a/', '/a'],
  ['/a//b', '/a/b'],
  ['/a/./b', '/a/b'],
  ['/a/b/..', '/a'],
  ['/../a', '/a'],
  ['a/b', '/home/a/b'],
])('%s resolves to %s', (path, resolved) => {
  expect(absolute(path, '/home')).toBe(resolved);
});

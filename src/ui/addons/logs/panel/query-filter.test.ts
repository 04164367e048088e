import { expect, test } from 'vitest';
import { withFilter } from './query-filter.ts';

test('a condition joins what was asked for, in the words of its language', () => {
  const kql = { query: '', language: 'kql' } as const;
  expect(withFilter(kql, 'a.b', 'x "y"', true)).toBe('a.b: "x \\"y\\""');
  expect(withFilter({ ...kql, query: 'error' }, 'a', 'b', false)).toBe('error and not a: "b"');
  expect(withFilter({ ...kql, query: 'a or b' }, 'a', 'b', true)).toBe('(a or b) and a: "b"');
  expect(withFilter({ query: 'error', language: 'lucene' }, 'a', 'b', false)).toBe('error AND NOT a:"b"');
});

test('signs of the language in a name or a value keep their place', () => {
  expect(withFilter({ query: '', language: 'kql' }, 'a b', 'C:\\ "d"', true)).toBe('a\\ b: "C:\\\\ \\"d\\""');
});

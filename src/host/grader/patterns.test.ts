import { expect, test } from 'vitest';
import { matches, valuesAt } from './patterns.ts';

test.each([
  ['nginx:1.27', ['nginx:1.27'], ['nginx:1.2', 'nginx:1.27.1', 'my-nginx:1.27']],
  ['*nginx:*', ['nginx:1.27', 'docker.io/library/nginx:1'], ['nginx', 'redis:7']],
  ['0.5', ['0.5', '500m'], ['5', '501m', '499m']],
  ['>= 256Mi', ['256Mi', '1Gi'], ['256M', 'plenty']],
  ['> 2', ['3', '10'], ['2', '1']],
  ['<= 2', ['2', '1500m'], ['10', '']],
  ['< 2', ['1'], ['2', '3']],
])('the pattern %s', (pattern, matching, others) => {
  expect([...matching, ...others].filter((value) => matches(value, [pattern]))).toEqual(matching);
});

test('one of several alternatives is enough', () => {
  expect([200, 302, 404].map((code) => matches(code, ['2*', '3*']))).toEqual([true, true, false]);
});

test('a path finds every value that is set, including false, 0 and an empty string', () => {
  const object = { items: [{ a: false }, { a: 0 }, { a: '' }, { a: null }, {}] };
  expect(valuesAt(object, 'items[*].a')).toEqual(['false', '0', '']);
  expect(valuesAt(object, 'missing.a')).toEqual([]);
});

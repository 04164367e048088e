import { expect, test } from 'vitest';
import { instantQuery } from './evaluate.ts';

const query = (text: string) => instantQuery(() => [], text, 1e12);

test.each([
  ['max_over_time(vector(1)[1y:1s])', 'query processing would load too many samples into memory'],
  ['count_values("v", vector(time()))[1d:1s]', 'query processing would load too many samples into memory'],
  ['sum_over_time(last_over_time(vector(1)[1d:1s])[1d:1s])', 'query timed out in expression evaluation'],
  [`${'('.repeat(10_000)}1`, "the query exceeds Kube Orrery's limit of 500 operands"],
])('query %# is stopped', (text, error) => {
  expect(query(text)).toMatchObject({ error: expect.stringContaining(error) as string });
});

test('a large query within the limits is answered', () => {
  expect(query('count_over_time(quantile(0.5, vector(1))[2d:1s])')).toMatchObject({
    result: [{ value: 172_800 }],
  });
});

import { expect, test } from 'vitest';
import { recommendationOf, utilizationOf } from './recommendation.ts';

test.each([
  { replicas: 1, average: 210, exact: 4.2, rounded: 5, wanted: 5 },
  { replicas: 5, average: 51, exact: 5.1, rounded: 6, wanted: 5 },
  { replicas: 5, average: 56, exact: 5.6, rounded: 6, wanted: 6 },
  { replicas: 20, average: 46, exact: 18.4, rounded: 19, wanted: 20 },
])(
  '$replicas Pods at $average percent of a target of 50 become $wanted',
  ({ replicas, average, ...expected }) => {
    expect(recommendationOf({ replicas, measured: replicas, average }, 50)).toMatchObject(expected);
  },
);

test("an autoscaler's own tolerance applies in its direction", () => {
  const usage = { replicas: 5, measured: 5, average: 51 };
  expect(recommendationOf(usage, 50, { scaleUp: { tolerance: '10m' } }).wanted).toBe(6);
  expect(recommendationOf(usage, 50, { scaleDown: { tolerance: '10m' } }).wanted).toBe(5);
});

test('utilization is rounded down once, over all Pods', () => {
  expect(utilizationOf([101, 103].map((used) => ({ used, requested: 200 })))).toBe(51);
});

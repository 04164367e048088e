import { expect, test } from 'vitest';
import { stabilize } from './stabilization.ts';
import type { Recommendation } from './types.ts';

const SYNC_PERIOD_IN_US = 15_000_000;

test.each([
  { upInSeconds: 0, downInSeconds: 60, from: 5, to: 1, replicas: [5, 5, 5, 5, 1] },
  { upInSeconds: 60, downInSeconds: 0, from: 1, to: 5, replicas: [1, 1, 1, 1, 5] },
])(
  'a change from $from to $to replicas waits for the window of its direction',
  ({ from, to, replicas, ...windows }) => {
    let recommendations: readonly Recommendation[] = [];
    const decided = [from, to, to, to, to].map((wanted, sync) => {
      const result = stabilize(recommendations, from, wanted, windows, sync * SYNC_PERIOD_IN_US);
      ({ recommendations } = result);
      return result.replicas;
    });
    expect(decided).toEqual(replicas);
  },
);

import { expect, test } from 'vitest';
import { LiveClock } from './live-clock.ts';

const SECOND = 1_000_000;

test('time from a hidden tab is played as the engine computes it', () => {
  const clock = new LiveClock();
  expect(clock.advance(0, 20 * SECOND, 1, 2 * SECOND)).toBe(2 * SECOND);
  expect(clock.advance(2 * SECOND, SECOND / 10, 1, 100 * SECOND)).toBe(20.1 * SECOND);
  expect(clock.backlogInUs).toBe(0);
});

import { expect, test } from 'vitest';
import { EMPTY_SUMMARY } from '../../protocol/trace-summary.ts';
import { Checkpoints } from './checkpoints.ts';
import type { Checkpoint } from './simulator.ts';

const ADDED = 1_000;

/** The numbers of the checkpoints that remain of `ADDED` evenly spaced ones. */
function remainingAt(weight: number): readonly number[] {
  const checkpoints = new Checkpoints();
  for (let i = 0; i < ADDED; i += 1) {
    const checkpoint = { nowUs: i, traceLength: i * 10_000 } as Checkpoint;
    checkpoints.add({ checkpoint, acted: 0, summary: EMPTY_SUMMARY }, weight);
  }
  return checkpoints.all.map(({ checkpoint }) => checkpoint.nowUs);
}

test.each([
  [300, 128],
  [2_000, 64],
  [20_000, 32],
])('a world of weight %i keeps %i checkpoints, spread over its whole run', (weight, count) => {
  const remaining = remainingAt(weight);
  expect(remaining).toHaveLength(count);
  expect(remaining[0]).toBe(0);
  expect(remaining.slice(-3)).toEqual([ADDED - 3, ADDED - 2, ADDED - 1]);
  const gaps = remaining.slice(1).map((number, i) => number - (remaining[i] as number));
  expect(Math.max(...gaps)).toBeLessThan((3 * ADDED) / count);
});

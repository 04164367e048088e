import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { timeAxisOf, endOfAxis, isOnAxis, positionOnAxis, startOfAxis, timeAxisTicks } from './time-axis.ts';

const SECOND = 1_000_000;

test('a long quiet stretch is folded, a short one is not', () => {
  const axis = timeAxisOf([0.02, 1, 5, 5.03].map((seconds) => seconds * SECOND));
  expect(axis.pieces.map(({ isFolded }) => isFolded)).toEqual([false, true, false]);
  expect(isOnAxis(axis, 0.5 * SECOND)).toBe(true);
  expect(isOnAxis(axis, 3 * SECOND)).toBe(false);
  expect(timeAxisTicks(axis, 0.12, 0.2)).toEqual([SECOND, 5 * SECOND]);
});

test('what has not happened yet takes no room', () => {
  expect(endOfAxis(timeAxisOf([Infinity]))).toBeLessThan(SECOND);
});

test('whatever happens, later stands further right, and all marks have a place', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = new WordStream(Int32Array.from(streamSeed(seed, 'axis')), 0);
    const marks = Array.from({ length: random.between(1, 8) }, () => random.between(1, 60 * SECOND));
    const axis = timeAxisOf(marks);
    const whole = axis.pieces.reduce((sum, { width }) => sum + width, 0);
    expect(whole).toBeCloseTo(1);
    for (const mark of [0, ...marks]) expect(isOnAxis(axis, mark)).toBe(true);
    const places = [startOfAxis(axis), ...marks.toSorted((a, b) => a - b), endOfAxis(axis)].map((us) =>
      positionOnAxis(axis, us),
    );
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places[0]).toBe(0);
    expect(places.at(-1)).toBeCloseTo(1);
  }
});

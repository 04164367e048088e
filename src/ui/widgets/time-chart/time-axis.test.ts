import { expect, test } from 'vitest';
import { timeTicks } from './time-ticks.ts';
import { windowStartFor } from './use-time-window.ts';

test('the window moves only when the playhead leaves it', () => {
  expect(windowStartFor(0, 300, 299)).toBe(0);
  expect(windowStartFor(0, 300, 400)).toBe(175);
  expect(windowStartFor(175, 300, 100)).toBe(25);
});

test.each([
  [400, [10, 20, 30, 40, 50, 60]],
  [200, [30, 60]],
  [1, [60]],
])('an axis of %i px has round ticks with room for their labels', (axisInPx, seconds) => {
  const ticks = timeTicks({ startUs: 7_000_000, widthUs: 60_000_000 }, axisInPx, 64);
  expect(ticks.map((us) => us / 1_000_000)).toEqual(seconds);
});

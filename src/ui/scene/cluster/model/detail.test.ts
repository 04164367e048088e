import { expect, test } from 'vitest';
import { textSizeAt } from './detail.ts';

test.each([
  ['three nodes at 1366x768', 0.78, 13],
  ['three nodes at 1280x720', 0.72, 12],
  ['a phone', 0.56, 13],
])('the smallest text of %s is legible', (_, zoom, sizeInPx) => {
  expect(textSizeAt(zoom, 'normal') * zoom).toBeGreaterThanOrEqual(sizeInPx);
});

test('larger text does not cost six nodes at 1280x720 their small labels', () => {
  expect(textSizeAt(0.64, 'normal')).toBe(17);
});

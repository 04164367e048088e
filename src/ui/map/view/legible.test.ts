import { expect, test } from 'vitest';
import { legibleAt, mostReadable } from './legible.ts';

const SMALLEST = [11, 12, 11];

test('the fullest form that can be read is shown', () => {
  expect(mostReadable([1.1, 1.3, 1.2], SMALLEST, 'normal')).toBe(0);
  expect(mostReadable([0.8, 0.95, 1], SMALLEST, 'normal')).toBe(1);
  expect(mostReadable([0.8, 0.9, 1], SMALLEST, 'normal')).toBe(2);
});

test('where none can be read, one gives way only to a much larger one', () => {
  expect(mostReadable([0.7, 0.97, 1], SMALLEST, 'large')).toBe(1);
  expect(mostReadable([0.5, 0.52, 0.54], SMALLEST, 'normal')).toBe(0);
});

test('text grows as the picture shrinks, and more for the last row', () => {
  expect(legibleAt(1, 'normal')).toBe(11);
  expect(legibleAt(0.5, 'normal')).toBe(22);
  expect(legibleAt(1, 'large')).toBe(14);
});

import { expect, test } from 'vitest';
import { speedStep } from './speed.ts';

test('steps by key stay within the scale', () => {
  expect(speedStep(100, 1)).toBe(100);
  expect(speedStep(0.001, -1)).toBe(0.001);
  expect(speedStep(speedStep(1, 1), -1)).toBe(1);
});

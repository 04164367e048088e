import { expect, test } from 'vitest';
import { inkPath } from './ink.ts';

test('a touch is a dot; a line goes through the middles between the places of the hand, and keeps what was drawn', () => {
  const add = inkPath();
  expect(add({ x: 10, y: 20 })).toBe('M10 20l0 0');
  const second = add({ x: 20, y: 20 });
  expect(second).toBe('M10 20l0 0Q10 20 15 20');
  expect(add({ x: 20, y: 40.04 })).toBe(`${second}Q20 20 20 30`);
});

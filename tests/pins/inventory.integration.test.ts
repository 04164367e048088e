import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COURSE } from '../../src/lessons/course.ts';
import { expectedPins, storedPins } from './pin-names.ts';

test('no pin is missing and none is left over (run `npm run pins`)', () => {
  expect(storedPins()).toEqual(expectedPins());
});

test('each lesson of the course has a thumbnail', () => {
  const folder = new URL('../../src/ui/learn/index/thumbnails/', import.meta.url);
  expect(COURSE.filter(({ id }) => !existsSync(new URL(`${id}.svg`, folder)))).toEqual([]);
});

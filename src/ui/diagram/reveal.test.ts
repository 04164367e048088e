import { expect, test } from 'vitest';
import { revealMost } from './reveal.ts';

const VIEW = { x: 0, y: 0, width: 400, height: 300 };
const cardAt = (x: number) => ({ x, y: 10, width: 100, height: 50 });

test('cards that just fit are all shown, with smaller margins', () => {
  expect(revealMost(VIEW, [cardAt(790), cardAt(500)])).toEqual({ x: 495, y: 0 });
});

test('a card that is too far from the first one is skipped', () => {
  expect(revealMost({ ...VIEW, x: 900 }, [cardAt(800), cardAt(0), cardAt(600)])).toEqual({ x: 584, y: 0 });
});

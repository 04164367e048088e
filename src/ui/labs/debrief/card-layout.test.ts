import { expect, test } from 'vitest';
import { streamOf } from '../../../labs/format/variant.ts';
import { layOutCards } from './card-layout.ts';

test('cards never overlap or leave the axis, and the emphasized ones are always shown', () => {
  for (let seed = 0; seed < 200; seed += 1) {
    const random = streamOf(seed, 'cards');
    const axisWidth = random.between(400, 1200);
    const xs = Array.from({ length: random.between(0, 80) }, () => random.next() ** 3 * axisWidth);
    const emphasized = Array.from({ length: 6 }, () => random.between(0, xs.length));
    const requests = xs
      .sort((a, b) => a - b)
      .map((x, i) => ({
        x,
        width: random.between(70, 170),
        rank: emphasized.includes(i) ? 0 : random.between(1, 3),
      }));
    const cards = layOutCards(requests, axisWidth);
    let end = 0;
    for (const { left, width } of cards) {
      expect(left).toBeGreaterThanOrEqual(end);
      end = left + width;
    }
    expect(end).toBeLessThanOrEqual(axisWidth + 0.001);
    expect(cards.filter(({ index }) => requests[index]?.rank === 0)).toHaveLength(
      requests.filter(({ rank }) => rank === 0).length,
    );
  }
});

test('with enough room, every command gets a card with a vertical stem', () => {
  const requests = [20, 300, 600].map((x) => ({ x, width: 120, rank: 2 }));
  expect(layOutCards(requests, 800).map(({ stemX }) => stemX)).toEqual([20, 300, 600]);
});

import { expect, test } from 'vitest';
import { inflate, overlaps, rect } from './geometry.ts';
import { Pathfinder } from './pathfinder.ts';
import { countHits, segmentsOf } from './wiring.ts';

const SIZE = { width: 600, height: 300 };
const [LEFT, RIGHT] = [rect(20, 120, 80, 60), rect(480, 120, 80, 60)];
const MIDDLE = rect(240, 90, 100, 120);

test('a free path is straight, from edge to edge', () => {
  expect(new Pathfinder(SIZE, [LEFT, RIGHT]).find(LEFT, RIGHT)).toEqual([
    { x: 100, y: 150 },
    { x: 480, y: 150 },
  ]);
});

test('a path goes around obstacles and regions, at right angles', () => {
  for (const path of [
    new Pathfinder(SIZE, [LEFT, MIDDLE, RIGHT]).find(LEFT, RIGHT),
    new Pathfinder(SIZE, [LEFT, RIGHT]).find(LEFT, RIGHT, [MIDDLE]),
  ]) {
    expect(countHits(segmentsOf(path), [MIDDLE])).toBe(0);
    expect(segmentsOf(path).filter(({ width, height }) => width > 0 && height > 0)).toEqual([]);
  }
});

test('the way back does not run along the way there', () => {
  const finder = new Pathfinder(SIZE, [LEFT, RIGHT]);
  const there = finder.find(LEFT, RIGHT);
  finder.take(there);
  const back = segmentsOf(finder.find(RIGHT, LEFT));
  expect(back.filter((one) => segmentsOf(there).some((other) => overlaps(inflate(one, 6), other)))).toEqual(
    [],
  );
});

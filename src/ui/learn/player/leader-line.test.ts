import { expect, test } from 'vitest';
import { leaderLinePath } from './leader-line.ts';

const map = { x: 0, y: 48, width: 1000, height: 520 };
const node = { x: 700, y: 70, width: 280, height: 130 };
const plate = { x: 1020, y: 300, width: 320, height: 200 };

test('a line leads from the thing to the plate beside the map', () => {
  expect(leaderLinePath(node, [], map, plate)).toBe('M980 135H1009V324H1020');
});

test('there is none across another card, from a thing that is out of sight, or to a plate below the map', () => {
  expect(leaderLinePath({ ...node, x: 200 }, [node], map, plate)).toBe('');
  expect(leaderLinePath({ ...node, y: -200 }, [], map, plate)).toBe('');
  expect(leaderLinePath(node, [], map, { ...plate, x: 16, y: 580 })).toBe('');
});

import { expect, test } from 'vitest';
import { avoidCorner } from '../scene/cluster/input/avoid-corner.ts';
import { fitViewport } from './camera.ts';

const picture = { width: 780, height: 420 };
const frame = { x: 130, y: 0, width: 350, height: 410 };

function place(width: number, corner: { width: number; height: number }) {
  const fitted = fitViewport(picture, width, 424);
  return { fitted, placed: avoidCorner(fitted, picture, [frame], { width, height: 424 }, [corner]) };
}

test('a map that is clear of the corner stays where it is', () => {
  const { fitted, placed } = place(1280, { width: 200, height: 70 });
  expect(placed).toEqual(fitted);
});

test('a map moves aside at the same size where there is room', () => {
  const { fitted, placed } = place(1280, { width: 450, height: 40 });
  expect(placed.zoom).toBe(fitted.zoom);
  expect(placed.x + frame.x * placed.zoom).toBeGreaterThanOrEqual(450);
});

test('otherwise it shrinks until it fits below the corner', () => {
  const { placed } = place(800, { width: 450, height: 40 });
  expect(placed.y).toBeGreaterThanOrEqual(40);
  expect(placed.y + picture.height * placed.zoom).toBeLessThanOrEqual(424);
});

test('a card beside the zoom buttons moves clear of them, too', () => {
  const kubectl = { x: 0, y: 140, width: 80, height: 60 };
  const room = { width: 840, height: 424 };
  const controls = [
    { width: 100, height: 40 },
    { width: 50, height: 170 },
  ];
  const fitted = fitViewport(picture, room.width, room.height);
  expect(fitted.x).toBeLessThan(50);
  expect(avoidCorner(fitted, picture, [frame, kubectl], room, controls).x).toBeGreaterThanOrEqual(50);
});

test('the whole picture is shown, at its own size where it just fits', () => {
  expect(fitViewport({ width: 1072, height: 500 }, 1104, 532)).toEqual({ x: 16, y: 16, zoom: 1 });
  expect(fitViewport({ width: 1072, height: 500 }, 600, 508).zoom).toBeCloseTo(592 / 1072);
  expect(fitViewport({ width: 100, height: 100 }, 2000, 2000).zoom).toBe(1.5);
});

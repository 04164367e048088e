import { expect, test } from 'vitest';
import { avoidCorner } from './avoid-corner.ts';
import { viewportFor } from '../../../diagram/camera.ts';

const picture = { width: 780, height: 420 };
const frame = { x: 130, y: 0, width: 350, height: 410 };

const fitViewport = (width: number, height: number) =>
  viewportFor({ x: -4, y: -2, width: picture.width + 8, height: picture.height + 4 }, { width, height });

function place(width: number, corner: { width: number; height: number }) {
  const fitted = fitViewport(width, 424);
  return { fitted, placed: avoidCorner(fitted, picture, [frame], { width, height: 424 }, [corner]) };
}

test('a picture that is clear of the corner stays where it is', () => {
  const { fitted, placed } = place(1280, { width: 200, height: 70 });
  expect(placed).toEqual(fitted);
});

test('a picture moves aside at the same size where there is room', () => {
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
  const fitted = fitViewport(room.width, room.height);
  expect(fitted.x).toBeLessThan(50);
  expect(avoidCorner(fitted, picture, [frame, kubectl], room, controls).x).toBeGreaterThanOrEqual(50);
});

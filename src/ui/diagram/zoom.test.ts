import { expect, test } from 'vitest';
import type { Frame } from './frame.ts';
import { encloses, inflate, type Rect, rect } from './geometry.ts';
import { zoomBetween } from './zoom.ts';

const SIZE = { width: 1000, height: 500 };
const PLACE = rect(100, 100, 100, 50);

const frameOf = (id: string, zoom?: Frame['zoom']): Frame => ({
  zoom,
  size: SIZE,
  items: [
    { id, parent: '', rect: { x: 0, y: 0, ...SIZE }, paint: undefined, target: undefined, cue: undefined },
  ],
  wires: [],
  labels: [],
});

const [map, form] = [frameOf('map', { level: 1, place: PLACE }), frameOf('form')];
const formIn = (frame: Frame | undefined) => frame?.items.find(({ id }) => id === 'inner form')?.rect as Rect;

test('a closer picture unfolds from its place, and folds back into it', () => {
  const [opening, closing] = [zoomBetween(map, form, 1), zoomBetween(form, map, 1)];
  expect(encloses(inflate(PLACE, 2), formIn(opening?.(0.01)))).toBe(true);
  expect(encloses(inflate(PLACE, 2), formIn(closing?.(0.99)))).toBe(true);
  expect(formIn(opening?.(0.99)).width).toBeCloseTo(SIZE.width, -1);
  expect([opening?.(0), opening?.(1)]).toEqual([map, form]);
});

test('pictures of one level, and an overview without a place, do not zoom', () => {
  expect(zoomBetween(map, frameOf('next', { level: 1, place: PLACE }), 1)).toBeUndefined();
  expect(zoomBetween(frameOf('map', { level: 1, place: undefined }), form, 1)).toBeUndefined();
});

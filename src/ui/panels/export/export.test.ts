import { expect, test } from 'vitest';
import { polygonPoints } from './clip-polygon.ts';
import { parseComputedColour } from './colour.ts';
import { scaleWithin } from './image-files.ts';

test('colours are told apart from how much of them shows, as drawing programs want it', () => {
  expect(parseComputedColour('rgb(63, 85, 214)')).toEqual({ colour: '#3f55d6', opacity: 1 });
  expect(parseComputedColour('rgba(20, 24, 31, 0.07)')).toEqual({ colour: '#14181f', opacity: 0.07 });
  expect(parseComputedColour('color(srgb 1 0.5 0 / 0.5)')).toEqual({ colour: '#ff8000', opacity: 0.5 });
});

test.each(['none', 'rgba(0, 0, 0, 0)', '', 'url(#x)', 'rgb(a, b, c)'])('%j is no colour', (computed) => {
  expect(parseComputedColour(computed)).toEqual({ colour: 'none', opacity: 0 });
});

test('a picture is as fine as was asked for, unless no browser could paint it', () => {
  expect(scaleWithin(1280, 720, 3)).toBe(3);
  for (const [width, height] of [
    [6000, 6000],
    [20_000, 100],
    [500, 30_000],
  ] as const) {
    const scale = scaleWithin(width, height, 3);
    expect(Math.max(width, height) * scale).toBeLessThanOrEqual(12_000);
    expect(width * height * scale * scale).toBeLessThanOrEqual(60_000_001);
  }
});

test('an arrow that CSS clips out of a box becomes a polygon that points the same way', () => {
  const box = { x: 10, y: 20, width: 40, height: 10 };
  const arrow = 'polygon(0px 2px, calc(100% - 8px) 0px, 100% 50%)';
  const unturned = { a: 1, b: 0, c: 0, d: 1 };
  expect(polygonPoints(arrow, box, 2, unturned)).toBe('10,24 34,20 50,25');
  expect(polygonPoints(arrow, box, 1, { a: 0, b: 1, c: -1, d: 0 })).toBe('48,20 50,22 30,30');
  expect(polygonPoints('none', box, 1, unturned)).toBeNull();
});

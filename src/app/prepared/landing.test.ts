import { expect, test } from 'vitest';
import { rect } from '../../ui/diagram/geometry.ts';
import { glideOf, opacityAt, type PlacedFrame } from './landing.ts';

const placed = (width: number, x: number, top: number): PlacedFrame => ({
  box: rect(0, top, width, 500),
  frame: {
    size: { width, height: 500 },
    items: [
      {
        id: 'etcd',
        parent: '',
        rect: rect(x, 0, 50, 50),
        paint: { kind: 'rect', fill: 'red' },
        target: undefined,
        cue: 0.9,
      },
    ],
    wires: [],
    labels: [],
  },
});

test('a poster moves in small steps, and fades only once it matches the page', () => {
  const poster = placed(1366, 400, 48);
  const page = placed(1100, 200, 90);
  const glideAt = glideOf(poster, page);
  const shares = Array.from({ length: 37 }, (_, i) => i / 36);
  const xs = shares.map((share) => glideAt(share).frame.items[0]?.rect.x ?? Number.NaN);
  expect(glideAt(0).box).toEqual(poster.box);
  expect(xs[0]).toBe(400);
  expect(Math.max(...xs.slice(1).map((x, i) => Math.abs(x - (xs[i] ?? 0))))).toBeLessThan(40);
  const firstFaded = glideAt(shares.find((share) => opacityAt(share) < 1) ?? 0);
  expect(firstFaded.box).toEqual(page.box);
  expect(firstFaded.frame).toMatchObject({ size: page.frame.size, items: [{ rect: { x: 200 } }] });
});

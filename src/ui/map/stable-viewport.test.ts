import { expect, test } from 'vitest';
import { type ViewportFrame, stableViewport, stableMapSize } from './stable-viewport.ts';

const picture = { width: 940, height: 460 };
const laptop = { width: 1366, height: 768 };
const frame = (zoom: number, window = laptop): ViewportFrame => ({
  viewport: { x: 20, y: 20, zoom },
  picture,
  window,
});

test('the room of the column at the right is kept free, whether a column is there or not', () => {
  const wide = { width: 1366, height: 500 };
  expect(stableMapSize(wide, laptop)).toEqual({ width: 1006, height: 500 });
  expect(stableMapSize({ width: 1006, height: 500 }, laptop)).toEqual({ width: 1006, height: 500 });
  expect(stableMapSize({ width: 1024, height: 500 }, { width: 1024, height: 768 }).width).toBe(1024);
});

test('a map that still fits stays where it is, to the pixel', () => {
  const first = frame(1);
  const { shown, kept } = stableViewport(first, frame(1.1), { width: 1006, height: 560 });
  expect(shown).toBe(first);
  expect(kept).toBe(first);
});

test('a caption that grew by a line moves the map once, and not back when it is gone', () => {
  const after = stableViewport(frame(1), frame(0.95), { width: 1006, height: 470 });
  expect(after.shown.viewport.zoom).toBe(0.95);
  expect(stableViewport(after.kept, frame(1), { width: 1006, height: 500 }).shown.viewport.zoom).toBe(0.95);
});

test('what takes half of the room for a while gives the old places back', () => {
  const after = stableViewport(frame(1), frame(0.5), { width: 1006, height: 260 });
  expect(after.shown.viewport.zoom).toBe(0.5);
  expect(stableViewport(after.kept, frame(1), { width: 1006, height: 500 }).shown).toEqual(frame(1));
});

test('much more room than before is used', () => {
  const next = frame(1.2);
  expect(stableViewport(frame(1), next, { width: 1200, height: 600 }).kept).toBe(next);
});

test('another window begins anew', () => {
  const next = frame(1.4, { width: 1920, height: 1080 });
  expect(stableViewport(frame(1), next, { width: 1560, height: 800 }).shown).toBe(next);
});

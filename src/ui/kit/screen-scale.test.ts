import { expect, test } from 'vitest';
import { screenScaleOf } from './screen-scale.ts';

test.each([
  [390, 844],
  [1280, 720],
  [1366, 768],
  [1440, 900],
])('the bars and the pictures have their usual size at %i×%i', (width, height) => {
  expect(screenScaleOf(width, height)).toMatchObject({ chrome: 1, pictureMin: 1 });
});

test.each([
  [820, 1180],
  [1024, 1366],
  [1920, 950],
  [2560, 1440],
  [3840, 2160],
])('%i×%i enlarges the pictures, and zooming in never makes anything smaller', (width, height) => {
  const usual = screenScaleOf(width, height);
  expect(usual.pictureMin).toBeGreaterThan(1.15);
  for (const zoom of [1.1, 1.25, 1.5, 2, 3]) {
    const zoomed = screenScaleOf(width / zoom, height / zoom);
    expect(zoomed.chrome * zoom).toBeGreaterThan(usual.chrome);
    for (const name of ['pictureMin', 'pictureMax'] as const)
      expect(zoomed[name] * zoom).toBeGreaterThan(usual[name] - 1e-9);
  }
});

import { expect, test } from 'vitest';
import { defaultPanelSize, panelPositionFor } from './panel-layout.ts';

const room = (widthInPx: number, heightInPx: number) => ({ widthInPx, heightInPx });

test.each([
  [1920, 1080, 'below'],
  [1440, 900, 'below'],
  [1366, 768, 'beside'],
  [1280, 720, 'beside'],
  [1024, 768, 'sheet'],
  [720, 450, 'sheet'],
])('at %i×%i the panels stand %s', (width, height, place) => {
  expect(panelPositionFor(room(width, height))).toBe(place);
});

test('beside the map the panels are wide enough for what kubectl prints, and leave the map more', () => {
  const width = defaultPanelSize('beside', false, room(1366, 768));
  expect(width).toBeGreaterThan(500);
  expect(width).toBeLessThan(1366 / 2);
});

test('below the map they have ten rows as soon as the map can spare them', () => {
  expect(defaultPanelSize('below', false, room(1920, 1080))).toBe(324);
  expect(defaultPanelSize('below', false, room(1440, 900))).toBe(200);
});

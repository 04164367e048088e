import { expect, test } from 'vitest';
import { defaultPanelHeight, defaultPanelWidth, type PanelContext } from './panel-layout.ts';

const playground: PanelContext = {
  hasStoryLayout: false,
  tab: 'terminal',
  isDrawer: false,
  hasTransport: true,
  isNarrow: false,
  isArchitecture: false,
};

test('beside the canvas, the terminal has 80 columns, and more in a large window', () => {
  expect([1280, 1366, 1920].map(defaultPanelWidth)).toEqual([616, 616, 806]);
});

test('the panels grow with the window, up to ten rows', () => {
  expect([720, 768, 1440].map((height) => defaultPanelHeight(height, playground))).toEqual([156, 179, 324]);
});

test('the editor gets more height than the terminal, and Learn leaves room for its caption', () => {
  const terminal = defaultPanelHeight(720, playground);
  expect(defaultPanelHeight(720, { ...playground, tab: 'manifest' })).toBeGreaterThan(terminal);
  expect(defaultPanelHeight(720, { ...playground, hasStoryLayout: true })).toBeLessThan(terminal);
});

test('no panel takes the height that the Architecture view needs', () => {
  const logs = { ...playground, tab: 'logs', isDrawer: true, isArchitecture: true };
  expect([720, 768, 1080].map((height) => defaultPanelHeight(height, logs))).toEqual([136, 184, 324]);
});

import { expect, test } from 'vitest';
import { fitStory, fitViewport } from '../camera.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { SMALLEST_COMPACT_TEXT } from '../view/legible.ts';
import { layoutGraph } from './layout.ts';
import { buildGraph, type MapForm } from './model.ts';

const SMALLEST_STORY_TEXT = 15;
const layoutOf = (form: MapForm) =>
  layoutGraph(buildGraph({ ...fixtureRoster(3, 3), form, isLow: true, etcdEndpoints: [] }));

test.each([
  [1366, 400],
  [960, 400],
  [1280, 360],
])('above the terminal, in %i × %i px, no text is smaller than 11 px', (width, height) => {
  const components = fitViewport(layoutOf('compact'), width, height);
  expect(components.zoom * SMALLEST_COMPACT_TEXT).toBeGreaterThanOrEqual(11);
  const story = fitStory(layoutOf('story'), width, height);
  expect(Math.round(story.zoom * SMALLEST_STORY_TEXT)).toBeGreaterThanOrEqual(11);
});

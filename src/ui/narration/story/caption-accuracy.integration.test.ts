/** Lines in an order that nobody has thought of: the story has an end, no gap, and claims nothing that the stored objects deny. */
import { expect, test } from 'vitest';
import { testSize } from '../../../base/testing/test-size.ts';
import { randomCommands } from './testing/random-commands.ts';
import { findStoryErrors } from './testing/story-errors.ts';

/** `STORY_SEEDS=300 npx vitest run caption-accuracy` runs longer. */
const SEEDS = testSize('STORY_SEEDS', 2, 12);

test.each(Array.from({ length: SEEDS }, (_, seed) => seed + 1))('the story of seed %i is true', (seed) => {
  const lines = randomCommands(seed);
  expect(findStoryErrors(lines, seed), lines.join('\n')).toEqual([]);
});

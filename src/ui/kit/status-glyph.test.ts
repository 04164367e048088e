import { expect, test } from 'vitest';
import { statusColour } from './status-glyph.tsx';

test('Pending is amber, and other states that are under way are blue', () => {
  expect(['Pending', 'ContainerCreating'].map((word) => statusColour('pending', word))).toEqual([
    'var(--st-warning)',
    'var(--st-pending)',
  ]);
});

import { expect, test } from 'vitest';
import type { PodView } from './pod-view.ts';
import { chipForm, podChipCapacity } from './story-pod-layout.ts';

const pods = (n: number, word = 'Running'): readonly PodView[] =>
  Array.from({ length: n }, () => ({ word }) as PodView);

test('one Pod has the whole place; more of them share it, and what has no room is counted', () => {
  expect(podChipCapacity(pods(1), 236)).toEqual({ named: 1, each: 236 });
  expect(podChipCapacity(pods(2), 236)).toEqual({ named: 2, each: 115 });
  expect(podChipCapacity(pods(7), 236)).toEqual({ named: 2, each: 96 });
  expect(podChipCapacity(pods(3), 130)).toEqual({ named: 1, each: 92 });
});

test('where Pods are counted, a long word has a chip to itself', () => {
  expect(podChipCapacity(pods(7, 'Terminating'), 236)).toEqual({ named: 1, each: 198 });
  expect(podChipCapacity(pods(2, 'Terminating'), 236).named).toBe(2);
});

test('a short name stands beside its word, a long one above it', () => {
  expect(chipForm('web', 'Running', 236)).toEqual({ lines: 1, icon: true, lettersMax: 3 });
  expect(chipForm('web', 'Running, unheard', 236).lines).toBe(2);
  const long = chipForm('shop-64f4789bd-9nwwf', 'Running', 236);
  expect(long.lines).toBe(2);
  expect(long.lettersMax).toBeGreaterThan(14);
});

import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';
import { insertionSort } from './insertion-sort.ts';

test('it is a stable sort', () => {
  const random = new WordStream(new Int32Array(streamSeed(1, 'sort')), 0);
  const byKey = (a: { key: number }, b: { key: number }) => a.key - b.key;
  for (let length = 0; length < 100; length += 1) {
    const items = Array.from({ length }, (_, index) => ({ index, key: random.between(0, 9) }));
    expect(insertionSort(items, byKey)).toEqual(items.toSorted(byKey));
  }
});

test('a comparison that is not transitive gives the order of Node 20', () => {
  const compare = (a: number, b: number) => (a % 2 === b % 2 ? 0 : a - b);
  expect(insertionSort([0, 4, 2, 3, 1], compare)).toEqual([0, 4, 2, 3, 1]);
});

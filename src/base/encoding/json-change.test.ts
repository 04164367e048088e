import { expect, it } from 'vitest';
import { applyJsonChange, jsonChange, withStructuralSharing } from './json-change.ts';
import { STREAM_WORDS, streamSeed, WordStream } from '../hashing/random-stream.ts';

it('leads from one value to the other, and shares what stayed', () => {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(5, 'changes'), 0);
  const stream = new WordStream(words, 0);
  const below = (limit: number) => Math.floor(stream.next() * limit);
  const value = (depth: number): unknown => {
    const kind = below(depth > 3 ? 4 : 8);
    if (kind < 4) return [below(4), `t${below(3)}`, null, true][kind];
    const items = Array.from({ length: below(6) }, () => value(depth + 1));
    return kind < 6 ? items : Object.fromEntries(items.map((item) => [`f${below(5)}`, item]));
  };
  /** The same, here and there another. */
  const varied = (old: unknown): unknown => {
    if (below(8) === 0) return value(2);
    if (Array.isArray(old))
      return old.flatMap((item) => [[varied(item)], [], [varied(item), 1]][Math.max(0, below(12) - 9)] ?? []);
    if (typeof old !== 'object' || old === null) return old;
    return Object.fromEntries(Object.entries(old).map(([name, item]) => [name, varied(item)]));
  };
  for (let round = 0; round < 3000; round += 1) {
    const before = value(0);
    const after = round % 3 === 0 ? value(0) : varied(before);
    const change = jsonChange(before, after);
    expect(change === undefined).toBe(JSON.stringify(before) === JSON.stringify(after));
    if (change !== undefined)
      expect(applyJsonChange(before, JSON.parse(JSON.stringify(change)))).toEqual(after);
    const text = JSON.stringify(after);
    const shared = withStructuralSharing(before, JSON.parse(text));
    expect(JSON.stringify(shared)).toBe(text);
    if (change === undefined) expect(shared).toBe(before);
  }
  const before = { a: { deep: [1] }, b: 1, c: 2 };
  const after = applyJsonChange(before, { at: { b: { set: 2 } }, gone: ['c'] }) as typeof before;
  expect(after).toEqual({ a: { deep: [1] }, b: 2 });
  expect(after.a).toBe(before.a);
});

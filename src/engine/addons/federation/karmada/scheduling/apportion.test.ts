import { describe, expect, it } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import { apportion, type Share } from './apportion.ts';

const RUNS = 300;
const words = new Int32Array(STREAM_WORDS);
words.set(streamSeed(7, 'apportion'));
const random = new WordStream(words, 0);

const sharesOf = (weights: readonly number[]): readonly Share[] =>
  weights.map((weight, i) => ({ name: `member${i + 1}`, weight }));
const numbers = (replicas: number, weights: readonly number[], uid = ''): readonly number[] =>
  apportion(replicas, sharesOf(weights), uid).map(({ replicas: own = 0 }) => own);
const draw = () => ({
  replicas: random.between(0, 200),
  weights: [1, ...Array.from({ length: random.between(0, 6) }, () => random.between(0, 20))],
});

describe('replicas divided by weight', () => {
  it('go in proportion, and where that is not whole to whom it hurts most to have none', () => {
    expect(numbers(9, [1, 2])).toEqual([3, 6]);
    expect(numbers(9, [1, 3])).toEqual([2, 7]);
    expect(numbers(3, [2, 1, 1])).toEqual([1, 1, 1]);
    expect(numbers(5, [0, 0])).toEqual([]);
  });

  it('leave a tie to the UID of the object, so that not every remainder goes to the same cluster', () => {
    const winners = new Set(Array.from({ length: 20 }, (_, i) => numbers(1, [1, 1], `uid-${i}`).join(' ')));
    expect([...winners].sort()).toEqual(['0 1', '1 0']);
  });

  it('are all given out, and none to a cluster without weight', () => {
    for (let run = 0; run < RUNS; run += 1) {
      const { replicas, weights } = draw();
      const found = numbers(replicas, weights, `uid-${run}`);
      expect(found.reduce((a, b) => a + b, 0)).toBe(replicas);
      weights.forEach((weight, i) => weight === 0 && expect(found[i]).toBe(0));
    }
  });

  it('never give a heavier cluster fewer than a lighter one', () => {
    for (let run = 0; run < RUNS; run += 1) {
      const { replicas, weights } = draw();
      const found = numbers(replicas, weights);
      weights.forEach((a, i) =>
        weights.forEach((b, j) => a > b && expect(found[i]).toBeGreaterThanOrEqual(found[j] as number)),
      );
    }
  });

  it('stay where they are when there is one more: it only comes on top', () => {
    for (let run = 0; run < RUNS; run += 1) {
      const { replicas, weights } = draw();
      const [before, after] = [numbers(replicas, weights), numbers(replicas + 1, weights)];
      const changes = after.map((own, i) => own - (before[i] as number)).sort((a, b) => a - b);
      expect(changes.slice(0, -1).every((change) => change === 0)).toBe(true);
      expect(changes.at(-1)).toBe(1);
    }
  });
});

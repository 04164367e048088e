import { hashData, Hasher, hashToHex } from '../../../../../base/hashing/hash.ts';
import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import { labelsOf } from '../labels.ts';
import type { SampleValue } from './chunk.ts';
import { Appender, EMPTY_STORE, findSeries, select, type Store, storeSize, truncate } from './store.ts';

const UP = labelsOf({ __name__: 'up', job: 'node' });
const ALL = [{ name: '__name__', operator: '=~', value: '.+' }] as const;

function withSamples(store: Store, samples: readonly (readonly [ms: number, value: SampleValue])[]): Store {
  const appender = new Appender(store);
  const number = appender.numberOf(UP);
  for (const [ms, value] of samples) expect(appender.append(number, ms, value)).toBeUndefined();
  return appender.store();
}

function samplesIn(store: Store): readonly (readonly [number, SampleValue])[] {
  return select(store, ALL, 0, Number.MAX_SAFE_INTEGER).flatMap(({ times, values, stale }) =>
    Array.from(times, (ms, i) => [ms, stale?.[i] === 1 ? 'stale' : (values[i] as number)] as const),
  );
}

describe('the storage', () => {
  it('has the same hash whatever later versions have added', () => {
    const hashOf = (store: Store) => {
      const hasher = new Hasher();
      hashData(hasher, store);
      return hashToHex(hasher.value());
    };
    const first = withSamples(EMPTY_STORE, [[1000, 1]]);
    const before = hashOf(first);
    const appender = new Appender(withSamples(first, [[2000, 7]]));
    appender.append(appender.numberOf(labelsOf({ __name__: 'down' })), 2000, 1);
    expect(hashOf(appender.store())).not.toBe(before);
    expect(hashOf(first)).toBe(before);
  });

  it('gives back what it was given, whatever the values and times are', () => {
    const random = new WordStream(Int32Array.from(streamSeed(7, 'store')), 0);
    const values = [
      0,
      -0,
      1,
      30,
      31,
      -1,
      2 ** 52,
      2 ** 53,
      -(2 ** 60),
      0.1,
      Number.NaN,
      Number.POSITIVE_INFINITY,
      5e-324,
      'stale',
    ] as const;
    const samples: (readonly [number, SampleValue])[] = [];
    let [ms, last] = [1_777_636_800_000, 0];
    for (let i = 0; i < 1000; i += 1) {
      ms += random.next() < 0.8 ? 15_000 : random.between(1, 1_000_000);
      const value = random.next() < 0.7 ? last + random.between(0, 40) : random.pick(values);
      if (typeof value === 'number' && Number.isFinite(value)) last = value;
      samples.push([ms, value]);
    }
    expect(samplesIn(withSamples(EMPTY_STORE, samples))).toEqual(samples);
  });

  it('keeps every version as it was, when two go on from the same', () => {
    const first = withSamples(EMPTY_STORE, [[1000, 1]]);
    const left = withSamples(first, [[2000, 2]]);
    const right = withSamples(first, [
      [2000, 3],
      [3000, 4],
    ]);
    expect([first, left, right].map((store) => samplesIn(store).map(([, value]) => value))).toEqual([
      [1],
      [1, 2],
      [1, 3, 4],
    ]);
  });

  it('knows only the series of its own version', () => {
    const first = withSamples(EMPTY_STORE, [[1000, 1]]);
    const other = new Appender(first);
    other.append(other.numberOf(labelsOf({ __name__: 'down' })), 1000, 1);
    expect(findSeries(first, ALL)).toEqual([0]);
    expect(findSeries(other.store(), ALL)).toEqual([0, 1]);
    expect(findSeries(other.store(), [{ name: 'job', operator: '!=', value: 'node' }])).toEqual([1]);
  });

  it('takes no sample that is older than the last, nor another value for its time', () => {
    const appender = new Appender(withSamples(EMPTY_STORE, [[2000, 1]]));
    const number = appender.numberOf(UP);
    expect([1000, 2000].map((ms) => appender.append(number, ms, 5))).toEqual(['out of order', 'duplicate']);
    expect(appender.append(number, 2000, 1)).toBeUndefined();
  });

  it('needs two bytes for a sample of a counter that is asked every fifteen seconds, and forgets what is old', () => {
    const store = withSamples(
      EMPTY_STORE,
      Array.from({ length: 1200 }, (_, i) => [15_000 * (i + 1), 7 * i] as const),
    );
    const { samples, bytes } = storeSize(store);
    expect([samples, bytes < 2 * samples]).toEqual([1200, true]);
    expect(storeSize(truncate(store, 15_000 * 600)).samples).toBe(720);
    expect(truncate(store, 15_000 * 1300)).toEqual({ directory: expect.anything(), pages: [] });
  });
});

import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { formatMetricValue, gridValuesFor } from './graph-scale.ts';
import { seriesNames } from './series-names.ts';

test.each([
  [0, '0'],
  [1235.6, '1.236k'],
  [0.04, '0.04'],
  [0.000012, '1.20e-5'],
  [-2e9, '-2G'],
  [Number.POSITIVE_INFINITY, '+Inf'],
  [Number.NaN, 'NaN'],
])('%d is written %s', (value, text) => expect(formatMetricValue(value)).toBe(text));

test('the lines of a graph hold all values, rise evenly, and are few', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'scales')), 0);
  for (let i = 0; i < 500; i += 1) {
    const size = 10 ** random.between(-6, 12);
    const values = Array.from({ length: random.between(0, 5) }, () => random.between(-100, 100) * size);
    const lines = gridValuesFor(values);
    const [low = Number.NaN, second = Number.NaN] = lines;
    const high = lines.at(-1) as number;
    expect(lines.length).toBeGreaterThan(1);
    expect(lines.length).toBeLessThan(7);
    const slack = (high - low) * 1e-6;
    for (const value of values) {
      expect(value).toBeGreaterThanOrEqual(low - slack);
      expect(value).toBeLessThanOrEqual(high + slack);
    }
    expect(second).toBeGreaterThan(low);
  }
  expect(gridValuesFor([1, 1])).toEqual([0, 0.5, 1]);
  expect(gridValuesFor([])).toEqual([0, 0.5, 1]);
});

test('what all series share is said once', () => {
  expect(
    seriesNames([
      { __name__: 'up', job: 'kubelet', instance: 'node-1' },
      { __name__: 'up', job: 'kubelet', instance: 'node-2' },
    ]),
  ).toEqual({ shared: 'up{job="kubelet"}', own: ['instance="node-1"', 'instance="node-2"'] });
  expect(seriesNames([{}])).toEqual({ shared: '', own: ['{}'] });
});

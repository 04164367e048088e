import { expect, it } from 'vitest';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';
import { durationError, formatDuration, parseDuration, parseDurationUs } from './duration.ts';

it.each([
  [0n, '0s'],
  [999n, '999ns'],
  [1500n, '1.5µs'],
  [100_000_000n, '100ms'],
  [10_000_000_000n, '10s'],
  [-90_000_000_000n, '-1m30s'],
  [3_600_000_000_000n, '1h0m0s'],
  [2n ** 63n - 1n, '2562047h47m16.854775807s'],
  [-(2n ** 63n), '-2562047h47m16.854775808s'],
])('formats and parses %s ns as %s', (nanoseconds, text) => {
  expect(formatDuration(nanoseconds)).toBe(text);
  expect(parseDuration(text)).toEqual({ nanoseconds });
});

it('accepts signs, fractions and units in any order', () => {
  expect(['+0', '.5s', '1.s', '1s1m', '2\u03bcs', '1.5h'].map(parseDurationUs)).toEqual([
    0, 500_000, 1_000_000, 61_000_000, 2, 5_400_000_000,
  ]);
});

it.each([
  ['', 'invalid duration ""'],
  ['.s', 'invalid duration ".s"'],
  ['soon', 'invalid duration "soon"'],
  ['1m5', 'missing unit in duration "1m5"'],
  ['1h2d', 'unknown unit "d" in duration "1h2d"'],
  ['1é', 'unknown unit "\\xc3\\xa9" in duration "1\\xc3\\xa9"'],
  ['9223372036854775808ns', 'invalid duration "9223372036854775808ns"'],
])("rejects %j with Go's message", (text, message) => {
  expect(durationError(text)).toBe(`time: ${message}`);
});

it('parses every duration that it formats', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'durations')), 0);
  for (let round = 0; round < 2000; round += 1) {
    const digits = Array.from({ length: random.between(1, 18) }, () =>
      random.pick([0, random.between(0, 9)]),
    );
    const nanoseconds = BigInt(random.pick(['', '-']) + digits.join(''));
    expect(parseDuration(formatDuration(nanoseconds))).toEqual({ nanoseconds });
  }
});

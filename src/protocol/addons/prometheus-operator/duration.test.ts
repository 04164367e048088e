import { expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { parseDuration, printDuration } from './duration.ts';

it('parses every duration that it prints', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'durations')), 0);
  const unitsInMs = [1, 1000, 60_000, 3_600_000, 86_400_000, 604_800_000, 31_536_000_000];
  for (let round = 0; round < 2000; round += 1) {
    const term = () => random.between(0, 100) * random.pick(unitsInMs);
    const milliseconds = term() + term();
    expect(parseDuration(printDuration(milliseconds))).toEqual({ milliseconds });
  }
});

it.each([
  ['', 'empty duration string'],
  ['1s1m', 'not a valid duration string: "1s1m"'],
  ['1.5h', 'unknown unit "." in duration "1.5h"'],
  ['300y', 'duration out of range'],
])('rejects %j', (text, error) => {
  expect(parseDuration(text)).toEqual({ error });
});

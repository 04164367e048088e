import { expect, test } from 'vitest';
import { type RandomStream, streamSeed, WordStream } from '../hashing/random-stream.ts';
import { parseQuery, pathUnescape, queryUnescape, splitTarget, tryUnescape } from './url.ts';

const PIECES = ['a', 'Z', '2', ' ', '+', '%', '%41', '&', '=', '?', '/', '#', '\n', 'é', '节', '🚀'];
const randomFor = (seed: number) => new WordStream(Int32Array.from(streamSeed(seed, 'url')), 0);
const randomText = (random: RandomStream) =>
  Array.from({ length: random.between(0, 6) }, () => random.pick(PIECES)).join('');

test('a plus sign is a space only in a query', () => {
  expect(pathUnescape('a+b%20c')).toBe('a+b c');
  expect(queryUnescape('a+b%2Bc')).toBe('a b+c');
});

test.each(['100%', '%zz', 'a+%4', '%FF'])('the malformed text %s is kept', (text) => {
  expect(tryUnescape(text)).toBeUndefined();
  expect(pathUnescape(text)).toBe(text);
  expect(queryUnescape(text)).toBe(text);
});

test('only the first separator splits, and empty pairs are skipped', () => {
  expect(splitTarget('/a')).toEqual(['/a', '']);
  expect(splitTarget('/a?b=c?d')).toEqual(['/a', 'b=c?d']);
  expect(parseQuery('')).toEqual([]);
  expect(parseQuery('selector=app=web&&watch&')).toEqual([
    ['selector', 'app=web'],
    ['watch', ''],
  ]);
});

test('random paths and queries survive encoding and decoding', () => {
  for (let seed = 0; seed < 500; seed += 1) {
    const random = randomFor(seed);
    const path = randomText(random);
    const pairs = Array.from({ length: random.between(0, 4) }, () => [
      randomText(random),
      randomText(random),
    ]);
    const encode = (text: string) => encodeURIComponent(text).replaceAll('%20', random.pick(['+', '%20']));
    const query = pairs.map((pair) => pair.map(encode).join('=')).join('&');
    const [rawPath, rawQuery] = splitTarget(`${encodeURIComponent(path)}?${query}`);
    expect([pathUnescape(rawPath), parseQuery(rawQuery)], `seed ${seed}`).toEqual([path, pairs]);
  }
});

test('arbitrary text gives one pair for each non-empty segment', () => {
  for (let seed = 0; seed < 500; seed += 1) {
    const text = randomText(randomFor(seed));
    expect(parseQuery(text), `seed ${seed}`).toHaveLength(text.match(/[^&]+/g)?.length ?? 0);
  }
});

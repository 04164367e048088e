import { expect, it } from 'vitest';
import { base64, decodeBase64, encodeBase64, textOfBase64 } from './base64.ts';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';
import { utf8Size } from './utf8.ts';

it.each(['', 'a', 'ab', 'abc', 'pässwörd', '密码 🔑', 'line\nline'])('reads %j back', (text) => {
  expect(textOfBase64(Buffer.from(text).toString('base64'))).toBe(text);
});

it('survives what is no text', () => {
  expect(textOfBase64('/w==')).toBe('\uFFFD');
  expect(textOfBase64('4oI=')).toBe('\uFFFD\uFFFD');
  expect(textOfBase64('  !? ')).toBe('');
});

it('agrees with Node on random text', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'base64')), 0);
  const ranges = [
    [0, 0x7f],
    [0x80, 0x7ff],
    [0x800, 0xd7ff],
    [0xe000, 0xffff],
    [0x10000, 0x10ffff],
  ] as const;
  for (let round = 0; round < 500; round += 1) {
    const codes = Array.from({ length: random.between(0, 12) }, () => {
      const [low, high] = random.pick(ranges);
      return random.pick([low, high, random.between(low, high)]);
    });
    const text = String.fromCodePoint(...codes);
    expect(encodeBase64(text)).toBe(Buffer.from(text).toString('base64'));
    expect(decodeBase64(encodeBase64(text))).toBe(text);
    expect(utf8Size(text)).toBe(Buffer.byteLength(text));
  }
});

it.each([
  ['an overlong form', [0xc0, 0xaf]],
  ['a surrogate', [0xed, 0xa0, 0x80]],
  ['a code point above U+10FFFF', [0xf4, 0x90, 0x80, 0x80]],
])('replaces each byte of %s', (_, bytes) => {
  expect(decodeBase64(base64(bytes))).toBe('\uFFFD'.repeat(bytes.length));
});

it('rejects invalid Base64 but ignores line breaks', () => {
  expect(['a', 'a-b_', 'YQ=a', 'YW\r\nJj\n'].map(decodeBase64)).toEqual([
    undefined,
    undefined,
    undefined,
    'abc',
  ]);
});

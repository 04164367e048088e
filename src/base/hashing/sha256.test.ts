import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { base64, base64Url, fromBase64Url } from '../encoding/base64.ts';
import { sha256 } from './sha256.ts';

test('digests are those of the standard, over every length of the last block', () => {
  for (const text of ['', 'abc', 'größe 容器 🚀', ...Array.from({ length: 130 }, (_, i) => 'x'.repeat(i))])
    expect(base64(sha256(text))).toBe(createHash('sha256').update(text).digest('base64'));
});

test('base64 for URLs gives back what went in', () => {
  for (let size = 0; size < 20; size += 1) {
    const bytes = sha256(String(size)).slice(0, size);
    expect(base64Url(bytes)).toBe(Buffer.from(bytes).toString('base64url'));
    expect(fromBase64Url(base64Url(bytes))).toEqual([...bytes]);
  }
  expect(fromBase64Url('a*')).toBeUndefined();
});

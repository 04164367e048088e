import { expect, test } from 'vitest';
import { fileChangeOf } from './file-change.ts';

const fileOf = (changes: Readonly<Record<number, string>> = {}): string =>
  `${Array.from({ length: 20 }, (_, i) => changes[i] ?? `line ${i}`).join('\n')}\n`;

test('a change is shown against the most similar file, with two lines around it', () => {
  const earlier = new Map([
    ['near.yaml', fileOf({ 9: 'old' })],
    ['far.yaml', fileOf({ 1: 'a', 2: 'b' })],
  ]);
  const change = fileChangeOf(fileOf({ 9: 'new' }), earlier);
  expect(change).toMatchObject({ from: 'near.yaml', count: 1 });
  expect(change?.lines.map(({ kind, text }) => `${kind} ${text}`).join(', ')).toBe(
    'gap …, same line 7, same line 8, removed old, added new, same line 10, same line 11, gap …',
  );
});

test('a file that is new, or changed all over, is shown whole', () => {
  expect(fileChangeOf(fileOf(), new Map())).toBeUndefined();
  expect(
    fileChangeOf(fileOf(), new Map([['a.yaml', fileOf().replaceAll('line 1', 'row 1')]])),
  ).toBeUndefined();
});

import { expect, test } from 'vitest';
import { uploadRefusal } from './plan-upload.ts';

const MIB = 2 ** 20;
const EXISTING = { '/root/': 0, '/root/app/': 0, '/root/big': MIB };
const many = (count: number, size: number) =>
  Array.from({ length: count }, (_, i) => [`f${i}`, size] as const);

test.each([
  [undefined, [['app/pod.yaml', 10] as const]],
  [undefined, [...many(7, MIB), ['big', MIB] as const]],
  ['terminal.upload.full', many(8, MIB)],
  ['terminal.upload.tooLarge', [['a', MIB + 1] as const]],
  ['terminal.upload.tooMany', many(2_000, 0)],
  ['terminal.upload.conflict', [['app', 1] as const]],
  ['terminal.upload.conflict', [['big/a', 1] as const]],
])('upload %# is refused with %s', (code, files) => {
  expect(uploadRefusal(new Map(files), EXISTING)?.code).toBe(code);
});

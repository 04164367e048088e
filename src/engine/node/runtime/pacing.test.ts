import { expect, test } from 'vitest';
import { busyTimeInUs, truncateOutput } from './pacing.ts';

test('long output is cut off with a notice', () => {
  const output = ['abc\n', 'def\n', 'ghi\n'].map((text) => ({ stream: 'stdout' as const, text }));
  expect(truncateOutput(output, 12)).toBe(output);
  expect(truncateOutput(output, 6).map(({ text }) => text)).toEqual([
    'abc\n',
    'de\n',
    "(output cut off at Kube Orrery's limit of 6 bytes)\n",
  ]);
});

test('logging a web page takes no extra time, and a flood of short lines does', () => {
  const logging = (line: string, count: number) =>
    busyTimeInUs(10, [{ stream: 'stdout', text: `${line}\n`.repeat(count) }]);
  expect(logging('x'.repeat(30), 25)).toBe(0);
  expect(logging('a', 100_000)).toBeGreaterThan(20_000_000);
});

import { expect, test } from 'vitest';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import type { Files } from './files.ts';
import { busyTimeInUs, truncateOutput } from './pacing.ts';
import { runToEnd, shellOf } from './shell.ts';

function run(script: string): { readonly text: string; readonly code: number | undefined } {
  const files: Files = { layer: SortedMap.empty(), disk: SortedMap.empty(), mounts: [], image: LINUX_TREE };
  const around = {
    nowUs: 0,
    epochSeconds: 0,
    hostname: 'p',
    ip: '',
    main: 'sh',
    canCall: false,
    get: () => undefined,
    has: () => true,
  };
  const { output, end } = runToEnd(shellOf(script, new Map()), files, around, Number.POSITIVE_INFINITY);
  return { text: output.map(({ text }) => text).join(''), code: end && 'code' in end ? end.code : undefined };
}

test.each([
  ['echo a > /tmp/f; while cat /tmp/f >> /tmp/f; do :; done', '1,048,576 bytes per file'],
  [
    'echo a > /tmp/f; for i in $(seq 19); do cat /tmp/f >> /tmp/f; done; i=0; while cp /tmp/f /tmp/$i; do i=$((i+1)); done',
    '8,388,608 bytes per file system',
  ],
  ['touch $(seq 2001)', '2,000 files per file system'],
])('a full file system fails the write: %s', (script, limit) => {
  expect(run(script).text).toContain(`No space left on device (Kube Orrery's limit of ${limit})`);
});

test.each([
  ['a=x; while true; do a=$a$a; done', '4,194,304 bytes'],
  ['a=$(seq 5000); printf "$a%s" $a', '4,194,304 bytes'],
  ['a=$(while true; do b=$(while true; do :; done); done)', '400,000 steps'],
])('a runaway ends the shell: %s', (script, limit) => {
  const { text, code } = run(`${script}; echo not reached`);
  expect(text).toMatch(/^sh: .*\n$/);
  expect(text).toContain(`Kube Orrery's limit of ${limit}`);
  expect(code).toBe(2);
});

test('seq says where it stops', () => {
  expect(run('seq 1000000 | wc -l').text).toBe(
    "seq: stopped at Kube Orrery's limit of 10,000 lines\n10000\n",
  );
});

test('grep takes regular expressions, and a bad one fails only grep', () => {
  expect(run('seq 12 | grep -E "^(2|1[01])$"').text).toBe('2\n10\n11\n');
  expect(run('echo a | grep -E "("; echo $?').text).toBe(
    "grep: bad regex '(': missing closing parenthesis\n2\n",
  );
  expect(run(`echo ${'a'.repeat(60)} | grep -E '(a+)+\\1b'; echo $?`).text).toBe(
    "grep: exceeded PCRE's backtracking limit\n2\n",
  );
});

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

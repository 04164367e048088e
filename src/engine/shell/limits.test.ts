import { expect, test } from 'vitest';
import { runShell, withScript } from './shell.ts';
import { play, testHost, testShell } from './testing/play.ts';

test.each([
  ['echo a > f; while cat f >> f; do :; done', '1,048,576 bytes per file'],
  [
    'echo a > f; for i in $(seq 19); do cat f >> f; done; i=0; while cp f $i; do i=$((i+1)); done',
    '8,388,608 bytes per file system',
  ],
  ['touch $(seq 2001)', '2,000 files per file system'],
])('a full file system fails the write: %s', (script, limit) => {
  expect(play(script, 'ash').stderr).toContain(`No space left on device (Kube Orrery's limit of ${limit})`);
});

test.each([
  ['a=x; while true; do a=$a$a; done', '4,194,304 bytes'],
  ['a=$(seq 5000); printf "$a%s" $a', '4,194,304 bytes'],
  ['printf %999999999s', '4,194,304 bytes'],
  ['yes | wc -l', '4,194,304 bytes'],
  ['a=$(while true; do b=$(while true; do :; done); done)', '400,000 steps'],
  ['echo {1..99999999999}', '400,000 steps'],
  [`echo ${'{a,b}'.repeat(40)}`, '400,000 steps'],
  ['f() { f; :; }; f', '2,000 stack frames'],
  ['f() { x=$(f); }; f', '500 processes'],
  ['while :; do sleep 99 & done', '500 processes'],
  ['seq 1001 | xargs -n 1 sleep 0.001', '1,000 others'],
])('a runaway ends the shell: %s', (script, limit) => {
  const { stdout, stderr, exitCode } = play(`${script}; echo not reached`);
  expect(stderr).toMatch(/^bash: .*\n$/);
  expect(stderr).toContain(`Kube Orrery's limit of ${limit}`);
  expect([stdout, exitCode]).toEqual(['', 2]);
});

test('a loop that never sleeps runs about 1,000 commands a second', () => {
  expect(play('i=0; while [ $i -lt 1100 ]; do i=$((i+1)); done').tookInUs).toBe(4_000_000);
});

test('a busy job does not starve the others', () => {
  const { stdout, exitCode } = play(
    'for i in 1 2 3 4 5 6 7 8; do while :; do :; done & done; sleep 1; echo done',
  );
  expect([stdout, exitCode]).toEqual(['done\n', 0]);
});

test.each([
  'while true; do '.repeat(50_000),
  'exec '.repeat(50_000),
  '$('.repeat(20_000),
  '${a:-'.repeat(20_000),
  '('.repeat(20_000),
  '! '.repeat(20_000),
  `echo $((${'('.repeat(5000)}1${')'.repeat(5000)}))`,
  `[ ${'! '.repeat(20_000)} a ]`,
  'x=x; echo $((x))',
  'a=(0); x="a[x]"; echo $((x))',
  'x=\'eval "$x"\'; eval "$x"',
  'sh -c "sh -c sh"; while true; do echo x; done',
  `x=${'a'.repeat(5000)}; case $x in ${'*a'.repeat(500)}b) ;; esac; echo \${x//*b/c}`,
  'constructor; __proto__=1; toString() { :; }; toString; echo ${valueOf}; sleep 1constructor',
])('hostile script %# ends its turn without throwing', (script) => {
  const turn = runShell(withScript(testShell('bash'), script), testHost('bash'));
  expect(turn.output.length).toBeLessThanOrEqual(201);
});

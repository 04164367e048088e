import { describe, expect, test } from 'vitest';
import { type Flags, flagValue, getopt, parseFlags, scanFlags } from './getopt.ts';
import { type RandomStream, streamSeed, WordStream } from './hashing/random-stream.ts';

const randomFor = (seed: number) => new WordStream(Int32Array.from(streamSeed(seed, 'getopt')), 0);
const plain = (flags: Flags) => ({ ...flags, values: Object.fromEntries(flags.values) });

const posix = (args: readonly string[]) => getopt(args, 'aqn:', { all: 'a', quiet: 'q', lines: 'n:' }, 'n');
const SPEC = { values: { n: ['lines'] }, switches: { a: ['all'], q: ['quiet'] } };
const go = (args: readonly string[]) => parseFlags(args, SPEC);

describe('POSIX syntax', () => {
  test.each([
    ['-aqn3 x', { values: { a: [''], q: [''], n: ['3'] }, operands: ['x'] }],
    ['-12', { values: { n: ['12'] }, operands: [] }],
    ['-n -3', { values: { n: ['-3'] }, operands: [] }],
    ['-azq x -y', { values: { a: [''] }, operands: ['x'], unknown: '-z' }],
    ['--constructor=1', { values: {}, operands: [], unknown: '--constructor=1' }],
    ['-:', { values: {}, operands: [], unknown: '-:' }],
    ['x -n', { values: { n: [''] }, operands: ['x'], missingValue: '-n' }],
  ])('%s', (line, expected) => {
    expect(plain(posix(line.split(' ')))).toEqual(expected);
  });
});

describe('Go syntax', () => {
  test.each([
    ['-aq -lines=3', { values: { a: [''], q: [''], n: ['3'] }, operands: [] }],
    ['--all --all=false', { values: {}, operands: [] }],
    ['x -az y', { values: {}, operands: ['x'], unknown: '-az' }],
    ['-n3', { values: {}, operands: [], unknown: '-n3' }],
    ['x --lines', { values: {}, operands: ['x'], missingValue: '--lines' }],
  ])('%s', (line, expected) => {
    expect(plain(go(line.split(' ')))).toEqual(expected);
  });

  test('leaves the arguments of a subcommand untouched', () => {
    const flags = parseFlags(['-n', '1', '-n', '2', 'ls', '-aq'], { ...SPEC, stopsAtOperand: true });
    expect(flags.operands).toEqual(['ls', '-aq']);
    expect(flagValue(flags, 'n')).toBe('2');
  });
});

test('scanFlags reads undeclared flags', () => {
  expect(scanFlags(['server', '--a.b=x=y', '--on', '-v', '-1', '--file', 'f', '--last'])).toEqual([
    ['a.b', 'x=y'],
    ['on', undefined],
    ['v', '-1'],
    ['file', 'f'],
    ['last', undefined],
  ]);
});

const WORDS = ['x', '', '-', '--', '-aq', '--all', 'a=b', '=', 'false', 'two\nlines', '-7', '节点'];

/** A random command line in spellings that both syntaxes accept, with its meaning. */
function randomLine(random: RandomStream) {
  const args: string[] = [];
  const values: Record<string, string[]> = {};
  const operands: string[] = [];
  for (let left = random.between(0, 8); left > 0; left -= 1) {
    const word = random.pick(WORDS);
    const kind = random.pick(['switch', 'value', 'operand']);
    if (kind === 'switch') {
      args.push(random.pick(['-a', '--all']));
      (values['a'] ??= []).push('');
    } else if (kind === 'value') {
      args.push(...random.pick([['-n', word], ['--lines', word], [`--lines=${word}`]]));
      (values['n'] ??= []).push(word);
    } else if (word === '-' || !word.startsWith('-')) {
      args.push(word);
      operands.push(word);
    }
  }
  const tail = Array.from({ length: random.between(0, 2) }, () => random.pick(WORDS));
  if (tail.length > 0) args.push('--', ...tail);
  return { args, expected: { values, operands: [...operands, ...tail] } };
}

test.each([
  ['POSIX', posix],
  ['Go', go],
])('%s syntax recovers the values and operands of random command lines', (_, parse) => {
  for (let seed = 0; seed < 500; seed += 1) {
    const { args, expected } = randomLine(randomFor(seed));
    expect(plain(parse(args)), `seed ${seed}: ${JSON.stringify(args)}`).toEqual(expected);
  }
});

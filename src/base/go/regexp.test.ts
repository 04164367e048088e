import { expect, it } from 'vitest';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';
import { compileAnchored, compileRegexp, type CompileResult, type GoRegexp, regexpError } from './regexp.ts';

function valid(result: CompileResult): GoRegexp {
  if ('error' in result) throw new Error(result.error);
  return result;
}

const mustCompile = (pattern: string) => valid(compileRegexp(pattern));

it.each([
  ['^\\pL+$', 'abc', 'ab1'],
  ['^\\p{Han}+$', '节点', 'node'],
  ['(?i:a)b', 'Ab', 'AB'],
  ['\\Qa.b\\E', 'a.b', 'axb'],
  ['^[[:^alpha:]]\\z', '1', 'a'],
  ['^.$', '🔑', '\n'],
  ['^\\s$', ' ', '\u00a0'],
])('%s matches %j but not %j', (pattern, matching, other) => {
  expect([matching, other].map(mustCompile(pattern).test)).toEqual([true, false]);
});

it('does not backtrack exponentially', () => {
  const regexp = mustCompile('(a+)+$');
  const text = 'a'.repeat(50_000);
  expect(regexp.test(`${text}!`)).toBe(false);
  expect(regexp.find(`${text}!a`)).toEqual(['a', 'a']);
});

it.each([
  ['(a', 'missing closing ): `(a`'],
  ['a)', 'unexpected ): `a)`'],
  ['x[a', 'missing closing ]: `[a`'],
  ['*', 'missing argument to repetition operator: `*`'],
  ['a**', 'invalid nested repetition operator: `**`'],
  ['a{1001}', 'invalid repeat count: `{1001}`'],
  ['[z-a]', 'invalid character class range: `z-a`'],
  ['(a)\\1', 'invalid escape sequence: `\\1`'],
  ['a(?=b)', 'invalid or unsupported Perl syntax: `(?=`'],
  ['(?P<a-b>c)', 'invalid named capture: `(?P<a-b>`'],
  ['a\\', 'trailing backslash at end of expression: ``'],
  ['(?P<n>a)(?P<n>b', 'missing closing ): `(?P<n>a)(?P<n>b`'],
])("rejects %s with Go's message", (pattern, message) => {
  expect(regexpError(pattern)).toBe(`error parsing regexp: ${message}`);
});

it('skips an empty match that directly follows another match', () => {
  expect(mustCompile('a*').findAll('baaac', -1)).toEqual(['', 'aaa', '']);
  expect(mustCompile('a*').findAll('baaac', 2)).toEqual(['', 'aaa']);
  expect(mustCompile('a*').replaceAll('baaac', '-')).toBe('-b-c-');
});

it('expands numbered and named groups', () => {
  const { replaceAll } = mustCompile('(?P<key>\\w+)=(\\d)?');
  expect(replaceAll('a=1 b=', '${2}x$key $$ [$2x$9]')).toBe('1xa $ [] xb $ []');
});

it('lets groups share a name', () => {
  expect(mustCompile('(?P<n>a)|(?<n>b)|[(?P<n>]').replaceAll('ab_P', '<$n>')).toBe('<a><b>_<>');
});

it('agrees with JavaScript on random patterns in their common syntax', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'common syntax')), 0);
  const term = () =>
    random.pick(['a', 'b', '.', '[ab]', '[^a]', '(a|bc)', '\\d']) +
    random.pick(['', '', '*', '+', '?', '+?', '{2}']);
  for (let round = 0; round < 500; round += 1) {
    const pattern = Array.from({ length: random.between(1, 4) }, term).join(random.pick(['', '', '|']));
    const text = Array.from({ length: random.between(0, 8) }, () => random.pick(['a', 'b', 'c', '1'])).join(
      '',
    );
    const expected = new RegExp(pattern).exec(text)?.map((group) => group ?? null) ?? null;
    expect(mustCompile(pattern).find(text), `${pattern} on ${text}`).toEqual(expected);
  }
});

it('gives the same results on the anchored fast paths as the engine', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'fast paths')), 0);
  const join = (pieces: readonly string[]) =>
    Array.from({ length: random.between(0, 3) }, () => random.pick(pieces)).join('');
  for (let round = 0; round < 2000; round += 1) {
    const pattern = join(['a', '-', '|', '.', '.*', '(.*)']);
    const text = join(['a', '-', '|', '\n']);
    const [fast, plain] = [valid(compileAnchored(pattern)), mustCompile(`^(?s:${pattern})$`)];
    expect([fast.test(text), fast.find(text)], pattern).toEqual([plain.test(text), plain.find(text)]);
  }
});

it('returns a result or an error for random input, and never throws', () => {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'noise')), 0);
  const pieces = [...'()[]{}\\|*+?^$-:,1aQEp'.split(''), '(?', '(?P<n>', '🔑', '\ud800'];
  for (let round = 0; round < 3000; round += 1) {
    const pattern = Array.from({ length: random.between(1, 7) }, () => random.pick(pieces)).join('');
    const result = compileRegexp(pattern);
    if ('error' in result) expect(result.error).toMatch(/^error parsing regexp: [^`]+: `.*`$/);
    else expect(result.test('a1🔑'), pattern).toBe(result.find('a1🔑') !== null);
  }
});

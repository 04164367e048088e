import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';
import { fromPathGlob } from './dialects.ts';
import { MatchLimitError } from './matcher.ts';
import { compilePattern, type Pattern, replaceMatches } from './pattern.ts';
import { fromPosix } from './posix.ts';

const compiled = (source: string, flags = '') => compilePattern(source, flags) as Pattern;

describe('compilePattern', () => {
  test("finds the same matches as JavaScript's engine", () => {
    const random = new WordStream(new Int32Array(streamSeed(1, 'patterns')), 0);
    const atom = (depth: number): string =>
      depth > 0 && random.next() < 0.4
        ? `(${random.pick(['', '?:'])}${expression(depth - 1)})`
        : random.pick(['a', 'b', 'B', '.', '[ab]', '[^a]', '\\s', '\\w']);
    const piece = (depth: number): string =>
      random.next() < 0.15
        ? random.pick(['^', '$', '\\b', '\\B', `(?${random.pick(['=', '!', '<=', '<!'])}${atom(0)}+)`])
        : atom(depth) + random.pick(['', '', '*', '+', '?', '*?', '+?', '{2}', '{1,2}', '{0,2}?']);
    const sequence = (depth: number) =>
      Array.from({ length: random.between(1, 3) }, () => piece(depth)).join('');
    const expression = (depth: number): string =>
      random.next() < 0.3 ? `${sequence(depth)}|${sequence(depth)}` : sequence(depth);
    for (let n = 0; n < 2000; n += 1) {
      const [source, flags] = [expression(2), random.pick(['', 'i', 'm', 's'])];
      const text = Array.from({ length: random.between(0, 8) }, () => random.pick('aab \n'.split(''))).join(
        '',
      );
      const expected = [...text.matchAll(new RegExp(source, `${flags}g`))].map((m) => [m.index, m[0]]);
      const found = compiled(source, flags).findAll(text);
      expect(
        found.map(({ start, groups }) => [start, groups[0]]),
        JSON.stringify([source, flags, text]),
      ).toEqual(expected);
    }
  });

  test.each([
    ['^/api(/|$)(.*)', '/api/v1', ['/api/v1', '/', 'v1']],
    ['(a)|(b)', 'b', ['b', undefined, 'b']],
    ['(?P<n>\\w)\\k<n>\\1', 'abbb', ['bbb', 'b']],
    ['\\A(?i)a(?-i:b)\\z', 'Ab', ['Ab']],
    ['[][:digit:]]+', 'a]12', [']12']],
    ['a++a', 'aaa', undefined],
    ['(?>(a))b|ac', 'ac', ['ac', undefined]],
    ['{a}', '{a}', ['{a}']],
  ])('%s on %s', (source, text, groups) => {
    expect(compiled(source).find(text)).toEqual(groups);
  });

  test.each([
    ['(a', 'missing closing parenthesis'],
    ['a)', 'unmatched closing parenthesis'],
    ['[a', 'missing terminating ] for character class'],
    ['[z-a]', 'invalid character class [z-a]'],
    ['*a', 'quantifier does not follow a repeatable item'],
    ['a\\', 'trailing backslash'],
    ['\\2', 'invalid back reference'],
    ['((){9999}){9999}', 'regular expression is too large'],
    ['('.repeat(300), 'parentheses are too deeply nested'],
  ])('rejects invalid pattern %#', (source, error) => {
    expect(compilePattern(source)).toEqual({ error });
  });

  test.each(['^(\\S+\\s*)+Error$', '(a|aa)*b', '(a*)*b', '.*.*.*.*.*b'])(
    '%s needs fewer steps than the linear limit',
    (source) => {
      expect(compiled(source).findAll('a'.repeat(20_000))).toEqual([]);
    },
  );

  test.each(['(a+)+\\1b', '(?=(a+)+b)'])('%s stops at the step limit', (source) => {
    const text = 'a'.repeat(100);
    expect(() => compiled(source).findAll(text)).toThrow(MatchLimitError);
    expect(compiled(source).test(text)).toBe(false);
  });
});

test('replaceMatches fills in groups, and stops growing', () => {
  const matches = compiled('(a)(x)?').findAll('banana');
  expect(replaceMatches('banana', matches, '[\\1\\2$&]', 100)).toBe('b[a$&]n[a$&]n[a$&]');
  expect(replaceMatches('banana', matches, '0123456789', 5)).toBe('b0123456789n');
});

test.each([
  ['basic', 'a|b+', 'a|b+', 'a|b+'],
  ['basic', 'a\\|b', 'b', 'b'],
  ['basic', '*a', 'b*a', '*a'],
  ['basic', '\\<eb', 'web', undefined],
  ['basic', '[\\d]', '1\\', '\\'],
  ['extended', 'a|ab|abc', 'abcd', 'abc'],
  ['extended', 'a+?', 'aa', 'aa'],
])('the %s POSIX expression %s on %s', (syntax, source, text, found) => {
  const translated = fromPosix(source, { isExtended: syntax === 'extended', tool: 'grep' });
  expect(compiled(translated, 'l').find(text)?.[0]).toBe(found);
});

test('the wildcards of a path glob stop at a slash', () => {
  const glob = compiled(fromPathGlob('/log/*-[ab].lo?'));
  expect(['/log/x-a.log', '/log/x/y-a.log', '/log/x-aXlog'].map(glob.test)).toEqual([true, false, false]);
});

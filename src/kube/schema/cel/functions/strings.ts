/** Text. Models cel-go common/stdlib, ext/strings.go (version 2) and apiserver pkg/cel/library regex.go, jsonpatch.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import { EvaluationProblem, has, kindOf, noOverload, type Value } from '../values.ts';
import { compileRegexp, type GoRegexp } from '../../../../base/go/regexp.ts';
import { celStringOf } from './conversions.ts';
import type { Library } from './library.ts';

const text = (value: Value | undefined): string => (typeof value === 'string' ? value : noOverload());
const chars = (value: Value | undefined): readonly string[] => Array.from(text(value));
const number = (value: Value | undefined): number =>
  typeof value === 'bigint' ? Number(value) : noOverload();

function inRange(index: number, length: number): number {
  if (index < 0 || index > length) throw new EvaluationProblem(`index out of range: ${index}`);
  return index;
}

/** Where one text stands in another, in characters. */
function indexIn(value: readonly string[], part: readonly string[], from: number, step: 1 | -1): bigint {
  const last = value.length - part.length;
  for (let at = step === 1 ? from : Math.min(from, last); at >= 0 && at <= last; at += step)
    if (part.every((char, i) => value[at + i] === char)) return BigInt(at);
  return -1n;
}

function regexpOf(pattern: Value | undefined): GoRegexp {
  const regexp = compileRegexp(text(pattern));
  if ('error' in regexp) throw new EvaluationProblem(regexp.error);
  return regexp;
}

const VERBS: Readonly<Record<string, (value: Value, digits: string) => string>> = lookupTable({
  s: (value) => plainText(value),
  d: (value) => celStringOf(value),
  f: (value, digits) => Number(value).toFixed(digits === '' ? 6 : Number(digits)),
  e: (value, digits) =>
    Number(value)
      .toExponential(digits === '' ? 6 : Number(digits))
      .replace(/e([+-])(\d)$/, 'e$10$2'),
  b: (value) => Number(value).toString(2),
  x: (value) => Number(value).toString(16),
  X: (value) => Number(value).toString(16).toUpperCase(),
  o: (value) => Number(value).toString(8),
});

function plainText(value: Value): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return `[${(value as readonly Value[]).map(plainText).join(', ')}]`;
  if (kindOf(value) !== 'map') return celStringOf(value);
  const entries = [...has(value, 'map').entries].map(
    ([key, item]) => `${plainText(key)}: ${plainText(item)}`,
  );
  return `{${entries.sort().join(', ')}}`;
}

function formatted(template: string, values: readonly Value[]): string {
  let next = 0;
  return template.replace(
    /%(?:%|(?:\.(\d+))?([a-zA-Z]))/g,
    (whole, digits: string | undefined, verb: string) => {
      if (whole === '%%') return '%';
      const value = values[next];
      next += 1;
      if (value === undefined) throw new EvaluationProblem(`index ${next - 1} out of range`);
      const write = VERBS[verb];
      if (write === undefined)
        throw new EvaluationProblem(
          `could not parse formatting clause: unrecognized formatting clause "${verb}"`,
        );
      return write(value, digits ?? '');
    },
  );
}

function split(value: string, separator: string, limit: number): readonly string[] {
  if (limit === 0) return [];
  const parts = separator === '' ? Array.from(value) : value.split(separator);
  return limit < 0 || parts.length <= limit
    ? parts
    : [...parts.slice(0, limit - 1), parts.slice(limit - 1).join(separator)];
}

function replaced(value: string, from: string, to: string, times: number): string {
  const parts = value.split(from);
  if (times < 0 || parts.length - 1 <= times) return parts.join(to);
  return [parts.slice(0, times + 1).join(to), ...parts.slice(times + 1)].join(from);
}

const changedCase = (value: Value | undefined, pattern: RegExp, change: (letter: string) => string): string =>
  text(value).replace(pattern, change);

export const strings: Library = {
  signatures: [
    ...['contains', 'startsWith', 'endsWith', 'matches'].map((name) => `string.${name}(string): bool`),
    'matches(string, string): bool',
    '/jsonpatch.escapeKey(string): string',
    'string.charAt(int): string',
    ...['indexOf', 'lastIndexOf'].flatMap((name) => [
      `string.${name}(string): int`,
      `string.${name}(string, int): int`,
    ]),
    ...['lowerAscii', 'upperAscii', 'trim'].map((name) => `string.${name}(): string`),
    'string.replace(string, string): string',
    'string.replace(string, string, int): string',
    'string.split(string): list<string>',
    'string.split(string, int): list<string>',
    'string.substring(int): string',
    'string.substring(int, int): string',
    'list<string>.join(): string',
    'list<string>.join(string): string',
    'string.format(list<dyn>): string',
    '/strings.quote(string): string',
    'string.find(string): string',
    'string.findAll(string): list<string>',
    'string.findAll(string, int): list<string>',
  ],
  functions: {
    contains: (value, part) => text(value).includes(text(part)),
    'jsonpatch.escapeKey': (value) => text(value).replace(/[~/]/g, (sign) => (sign === '/' ? '~1' : '~0')),
    startsWith: (value, part) => text(value).startsWith(text(part)),
    endsWith: (value, part) => text(value).endsWith(text(part)),
    matches: (value, pattern) => regexpOf(pattern).test(text(value)),
    charAt: (value, at) => chars(value)[inRange(number(at), chars(value).length)] ?? '',
    'indexOf string': (value, part, from = 0n) =>
      indexIn(chars(value), chars(part), inRange(number(from), chars(value).length), 1),
    'lastIndexOf string': (value, part, from) =>
      indexIn(
        chars(value),
        chars(part),
        from === undefined ? Infinity : inRange(number(from), chars(value).length),
        -1,
      ),
    lowerAscii: (value) => changedCase(value, /[A-Z]/g, (letter) => letter.toLowerCase()),
    upperAscii: (value) => changedCase(value, /[a-z]/g, (letter) => letter.toUpperCase()),
    trim: (value) => text(value).trim(),
    replace: (value, from, to, times = -1n) => replaced(text(value), text(from), text(to), number(times)),
    split: (value, separator, limit = -1n) => split(text(value), text(separator), number(limit)),
    substring: (value, from, to) => {
      const all = chars(value);
      const [start, end] = [inRange(number(from), all.length), to === undefined ? all.length : number(to)];
      if (end < start) throw new EvaluationProblem(`invalid substring range. start: ${start}, end: ${end}`);
      return all.slice(start, inRange(end, all.length)).join('');
    },
    join: (value, separator = '') =>
      (value as readonly Value[]).map((part) => text(part)).join(text(separator)),
    format: (value, values) => formatted(text(value), values as readonly Value[]),
    'strings.quote': (value) => JSON.stringify(text(value)),
    find: (value, pattern) => regexpOf(pattern).find(text(value))?.[0] ?? '',
    findAll: (value, pattern, limit = -1n) => regexpOf(pattern).findAll(text(value), number(limit)),
  },
};

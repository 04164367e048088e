/** Lists and sets. Models apiserver pkg/cel/library/lists.go, cel-go ext/lists.go and ext/sets.go. */
import { EvaluationProblem, noOverload, type Value, valuesEqual } from '../values.ts';
import type { Library } from './library.ts';
import { operators, orderOf } from './operators.ts';

const list = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : noOverload();
const includes = (items: readonly Value[], item: Value): boolean =>
  items.some((one) => valuesEqual(one, item));

function outermost(value: Value | undefined, name: string, sign: 1 | -1): Value {
  const [first, ...rest] = list(value);
  if (first === undefined) throw new EvaluationProblem(`${name} called on empty list`);
  return rest.reduce((best, item) => (Math.sign(orderOf(item, best)) === sign ? item : best), first);
}

function flat(items: readonly Value[], depth: number): readonly Value[] {
  return items.flatMap((item) => (depth > 0 && Array.isArray(item) ? flat(list(item), depth - 1) : [item]));
}

/** Each item costs one unit, and kube-apiserver allows an expression a million. */
const RANGE_MAX = 1_000_000;

function range(count: Value | undefined): readonly Value[] {
  if (Number(count) > RANGE_MAX)
    throw new EvaluationProblem('operation cancelled: actual cost limit exceeded');
  return Array.from({ length: Number(count) }, (_, i) => BigInt(i));
}

/** The sum of nothing is a number; of what, nobody can tell. */
const ZERO: Value = 0n;
const comparable = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes'];

export const lists: Library = {
  signatures: [
    ...comparable.flatMap((type) => [
      `list<${type}>.isSorted(): bool`,
      `list<${type}>.min(): ${type}`,
      `list<${type}>.max(): ${type}`,
    ]),
    ...['int', 'uint', 'double', 'duration'].map((type) => `list<${type}>.sum(): ${type}`),
    'list<A>.indexOf(A): int',
    'list<A>.lastIndexOf(A): int',
    ...['contains', 'equivalent', 'intersects'].map((name) => `/sets.${name}(list<A>, list<A>): bool`),
    'list<A>.slice(int, int): list<A>',
    'list<A>.reverse(): list<A>',
    'list<A>.distinct(): list<A>',
    'list<A>.sort(): list<A>',
    'list<A>.flatten(): list<dyn>',
    'list<A>.flatten(int): list<dyn>',
    'list<A>.first(): optional<A>',
    'list<A>.last(): optional<A>',
    '/lists.range(int): list<int>',
  ],
  functions: {
    isSorted: (value) =>
      list(value).every((item, i, all) => i === 0 || orderOf(all[i - 1] as Value, item) <= 0),
    min: (value) => outermost(value, 'min', -1),
    max: (value) => outermost(value, 'max', 1),
    sum: (value) => {
      const [first = ZERO, ...rest] = list(value);
      const add = operators.functions['_+_'];
      return rest.reduce<Value>((sum, item) => add?.(sum, item) ?? null, first);
    },
    'indexOf list': (value, item = null) => BigInt(list(value).findIndex((one) => valuesEqual(one, item))),
    'lastIndexOf list': (value, item = null) =>
      BigInt(list(value).findLastIndex((one) => valuesEqual(one, item))),
    'sets.contains': (all, some) => list(some).every((item) => includes(list(all), item)),
    'sets.equivalent': (a, b) =>
      list(a).every((item) => includes(list(b), item)) && list(b).every((item) => includes(list(a), item)),
    'sets.intersects': (a, b) => list(a).some((item) => includes(list(b), item)),
    slice: (value, from, to) => {
      const [start, end, { length }] = [Number(from), Number(to), list(value)];
      if (start < 0 || end < 0)
        throw new EvaluationProblem(`cannot slice(${start}, ${end}), negative indexes not supported`);
      if (start > end)
        throw new EvaluationProblem(
          `cannot slice(${start}, ${end}), start index must be less than or equal to end index`,
        );
      if (end > length)
        throw new EvaluationProblem(`cannot slice(${start}, ${end}), list is length ${length}`);
      return list(value).slice(start, end);
    },
    reverse: (value) => list(value).toReversed(),
    distinct: (value) =>
      list(value).filter((item, i, all) => all.findIndex((other) => valuesEqual(other, item)) === i),
    sort: (value) => list(value).toSorted(orderOf),
    flatten: (value, depth = 1n) => flat(list(value), Number(depth)),
    first: (value) => ({ is: 'optional', value: list(value)[0] }),
    last: (value) => ({ is: 'optional', value: list(value).at(-1) }),
    'lists.range': range,
  },
};

/** Operators, but for those that look at one side only when they must. Models cel-go common/types and common/stdlib. */
import { lookupTable } from '../../../../base/lookup.ts';
import {
  EvaluationProblem,
  has,
  kindOf,
  noOverload,
  plainNumber,
  type Tagged,
  type Value,
  valuesEqual,
} from '../values.ts';
import type { CelFunction, Library } from './library.ts';

type Operation = (a: bigint, b: bigint) => bigint;

const OPERATIONS: Readonly<Record<string, Operation>> = lookupTable({
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => (b === 0n ? divided('division by zero') : a / b),
  '%': (a, b) => (b === 0n ? divided('modulus by zero') : a % b),
});
const OF_DOUBLES: Readonly<Record<string, (a: number, b: number) => number>> = lookupTable({
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
});

function divided(message: string): never {
  throw new EvaluationProblem(message);
}

/** An int of 64 bits, or the end of the evaluation. */
export function int64(value: bigint): bigint {
  return BigInt.asIntN(64, value) === value ? value : divided('integer overflow');
}

function uint64(value: bigint): Value {
  if (BigInt.asUintN(64, value) !== value) divided('unsigned integer overflow');
  return { is: 'uint', value };
}

const isTime = (value: Value): boolean => ['duration', 'timestamp'].includes(kindOf(value));

/** Times and spans: two points in time make a span, a point and a span a point. */
function timeSum(sign: string, a: Value, b: Value): Value {
  const [one, other] = [a, b] as readonly Extract<Tagged, { is: 'duration' | 'timestamp' }>[];
  if (one === undefined || other === undefined || !isTime(a) || !isTime(b)) return noOverload();
  const points = [one, other].filter(({ is }) => is === 'timestamp').length;
  const isKnown = sign === '+' ? points < 2 : sign === '-' && other.is !== 'timestamp' ? true : points === 2;
  if (!isKnown) return noOverload();
  const nanos = (OPERATIONS[sign] as Operation)(one.nanos, other.nanos);
  return { is: points === 1 ? 'timestamp' : 'duration', nanos };
}

function joined(a: Value, b: Value): Value | undefined {
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (Array.isArray(a) && Array.isArray(b)) return [...(a as readonly Value[]), ...(b as readonly Value[])];
  const isBytes = kindOf(a) === 'bytes' && kindOf(b) === 'bytes';
  return isBytes ? { is: 'bytes', bytes: [...has(a, 'bytes').bytes, ...has(b, 'bytes').bytes] } : undefined;
}

const arithmetic =
  (sign: string): CelFunction =>
  (a = null, b = null) => {
    const operation = OPERATIONS[sign] as Operation;
    if (typeof a === 'bigint' && typeof b === 'bigint') return int64(operation(a, b));
    if (typeof a === 'number' && typeof b === 'number') return OF_DOUBLES[sign]?.(a, b) ?? noOverload();
    if (kindOf(a) === 'uint' && kindOf(b) === 'uint')
      return uint64(operation(has(a, 'uint').value, has(b, 'uint').value));
    return (sign === '+' ? joined(a, b) : undefined) ?? timeSum(sign, a, b);
  };

const COMPARED = new Set(['string', 'bool', 'bytes', 'duration', 'timestamp']);

function codePointOrder(a: string, b: string): number {
  const [one, other] = [Array.from(a), Array.from(b)];
  const at = one.findIndex((char, i) => char !== other[i]);
  if (at < 0) return one.length - other.length;
  return (one[at]?.codePointAt(0) ?? 0) - (other[at]?.codePointAt(0) ?? -1);
}

/** Less than zero when `a` comes first. */
export function orderOf(a: Value, b: Value): number {
  const [kind, other] = [kindOf(a), kindOf(b)];
  const areNumbers = [kind, other].every((one) => ['int', 'uint', 'double'].includes(one));
  if (areNumbers) {
    const [x, y] = [plainNumber(a), plainNumber(b)];
    return x < y ? -1 : x > y ? 1 : 0;
  }
  if (kind !== other || !COMPARED.has(kind)) return noOverload();
  if (typeof a === 'string') return codePointOrder(a, b as string);
  if (typeof a === 'boolean') return Number(a) - Number(b);
  if (kind === 'bytes') return has(a, 'bytes').bytes.join() < has(b, 'bytes').bytes.join() ? -1 : 1;
  const [x, y] = [a, b].map((value) => (value as { readonly nanos: bigint }).nanos) as [bigint, bigint];
  return x < y ? -1 : x > y ? 1 : 0;
}

function keyOf(key: Value): string | bigint | boolean {
  if (typeof key === 'number' && Number.isInteger(key)) return BigInt(key);
  if (kindOf(key) === 'uint') return has(key, 'uint').value;
  return typeof key === 'string' || typeof key === 'bigint' || typeof key === 'boolean' ? key : noOverload();
}

/** What a list or map has at a place; undefined when there is nothing. */
export function elementAt(of: Value, key: Value): Value | undefined {
  if (Array.isArray(of)) return (of as readonly Value[])[Number(keyOf(key))];
  return has(of, 'map').entries.get(keyOf(key));
}

const keyText = (key: Value): string => String(typeof key === 'object' ? keyOf(key) : key);

const NUMBERS = ['int', 'uint', 'double'];
const comparable = [...NUMBERS, ...COMPARED];
const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  '_<_': (order) => order < 0,
  '_<=_': (order) => order <= 0,
  '_>_': (order) => order > 0,
  '_>=_': (order) => order >= 0,
};

export const operators: Library = {
  signatures: [
    ...NUMBERS.flatMap((type) => ['+', '-', '*', '/'].map((sign) => `_${sign}_(${type}, ${type}): ${type}`)),
    '_%_(int, int): int',
    '_%_(uint, uint): uint',
    '_+_(string, string): string',
    '_+_(bytes, bytes): bytes',
    '_+_(list<A>, list<A>): list<A>',
    '_+_(duration, duration): duration',
    '_+_(duration, timestamp): timestamp',
    '_+_(timestamp, duration): timestamp',
    '_-_(duration, duration): duration',
    '_-_(timestamp, duration): timestamp',
    '_-_(timestamp, timestamp): duration',
    '-_(int): int',
    '-_(double): double',
    '!_(bool): bool',
    '_&&_(bool, bool): bool',
    '_||_(bool, bool): bool',
    '_?_:_(bool, A, A): A',
    '_==_(A, A): bool',
    '_!=_(A, A): bool',
    ...Object.keys(COMPARISONS).flatMap((name) => [
      ...comparable.map((type) => `${name}(${type}, ${type}): bool`),
      ...NUMBERS.flatMap((a) => NUMBERS.filter((b) => a !== b).map((b) => `${name}(${a}, ${b}): bool`)),
    ]),
    '@in(A, list<A>): bool',
    '@in(A, map<A, B>): bool',
    '_[_](list<A>, int): A',
    '_[_](map<A, B>, A): B',
    '_[?_](list<A>, int): optional<A>',
    '_[?_](map<A, B>, A): optional<B>',
  ],
  functions: {
    ...Object.fromEntries(Object.keys(OPERATIONS).map((sign) => [`_${sign}_`, arithmetic(sign)])),
    ...Object.fromEntries(
      Object.entries(COMPARISONS).map(([name, holds]): [string, CelFunction] => [
        name,
        (a = null, b = null) => holds(orderOf(a, b)),
      ]),
    ),
    '-_': (a = null) => (typeof a === 'bigint' ? int64(-a) : typeof a === 'number' ? -a : noOverload()),
    '!_': (a = null) => (typeof a === 'boolean' ? !a : noOverload()),
    '_==_': (a = null, b = null) => valuesEqual(a, b),
    '_!=_': (a = null, b = null) => !valuesEqual(a, b),
    '@in': (item = null, of = null) =>
      Array.isArray(of)
        ? (of as readonly Value[]).some((one) => valuesEqual(one, item))
        : has(of, 'map').entries.has(keyOf(item)),
    '_[_]': (of = null, key = null) => {
      const found = elementAt(of, key);
      if (found !== undefined) return found;
      throw new EvaluationProblem(
        Array.isArray(of) ? `index out of bounds: ${keyText(key)}` : `no such key: ${keyText(key)}`,
      );
    },
    '_[?_]': (of = null, key = null) => ({ is: 'optional', value: elementAt(of, key) }),
  },
};

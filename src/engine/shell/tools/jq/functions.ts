/** The built-in functions that map values to one value. */
import { lookupTable } from '../../../../base/lookup.ts';
import { parseSeconds } from '../../../../kube/notation/time.ts';
import { checkDepth, type Invocation } from '../support/invocation.ts';
import { exponential, logarithm, power } from '../support/math.ts';
import { calendarTimeOf, epochSecondsOf, formatTime } from '../support/time.ts';
import { asPath, deletePaths, indicesOf, setPath } from './paths.ts';
import { TEXT_FUNCTIONS, type ValueFunction } from './text-functions.ts';
import {
  childrenOf,
  compare,
  describe,
  isDictionary,
  isList,
  JqError,
  type List,
  reject,
  sortedKeys,
  typeOf,
  type Value,
} from './values.ts';

export const asNumber = (call: Invocation, value: Value): number =>
  typeof value === 'number' ? value : reject(call, value, 'number required');

const numeric =
  (compute: (...numbers: number[]) => Value): ValueFunction =>
  (call, input, ...args) =>
    compute(...(args.length === 0 ? [input] : args).map((value) => asNumber(call, value)));

const keys =
  (isSorted: boolean): ValueFunction =>
  (call, input) => {
    if (isDictionary(input)) return isSorted ? sortedKeys(input) : [...input.keys()];
    return isList(input) ? [...input.keys()] : reject(call, input, 'has no keys');
  };

function contains(call: Invocation, whole: Value, part: Value, depth: number): boolean {
  checkDepth(depth);
  call.spendBytes(typeof whole === 'string' ? 2 + whole.length : 2);
  if (typeof whole === 'string' && typeof part === 'string') return whole.includes(part);
  if (isList(whole) && isList(part))
    return part.every((wanted) => whole.some((item) => contains(call, item, wanted, depth + 3)));
  if (!isDictionary(whole) || !isDictionary(part)) return whole === part;
  return [...part].every(
    ([key, wanted]) => whole.has(key) && contains(call, whole.get(key) as Value, wanted, depth + 2),
  );
}

function flatten(call: Invocation, items: List, levels: number, depth = 0): List {
  checkDepth(depth);
  call.spendBytes(8 * items.length);
  return items.flatMap((item) =>
    isList(item) && levels > 0 ? flatten(call, item, levels - 1, depth + 2) : [item],
  );
}

/** Sorts items by their keys, and groups those with equal keys. */
function group(call: Invocation, items: Value, keyList: Value): Value {
  if (!isList(items)) return reject(call, items, 'cannot be sorted, as it is not an array');
  const sortKeys = childrenOf(call, keyList);
  const order = (a: number, b: number) => compare(call, sortKeys[a] ?? null, sortKeys[b] ?? null);
  const groups: Value[][] = [];
  const sorted = [...items.keys()].sort(order);
  for (const [i, at] of sorted.entries()) {
    if (i === 0 || order(sorted[i - 1] as number, at) !== 0) groups.push([]);
    groups.at(-1)?.push(items[at] as Value);
  }
  return groups;
}

/** From a number, or from the array that `gmtime` returns, whose months count from 0. */
function secondsOf(call: Invocation, time: Value): number {
  if (!isList(time)) return asNumber(call, time);
  return epochSecondsOf(
    time.slice(0, 6).map((part, i) => Math.floor(asNumber(call, part)) + Number(i === 1)),
  );
}

export const FUNCTIONS: Readonly<Record<string, ValueFunction>> = lookupTable({
  ...TEXT_FUNCTIONS,
  'type/0': (_, input) => typeOf(input),
  'error/0': (_, input) => {
    throw new JqError(input);
  },
  'length/0': (call, input) => {
    if (typeof input === 'boolean') return reject(call, input, 'has no length');
    if (typeof input === 'string') return Array.from(input).length;
    return typeof input === 'number' ? Math.abs(input) : isList(input) ? input.length : (input?.size ?? 0);
  },
  'keys/0': keys(true),
  'keys_unsorted/0': keys(false),
  'has/1': (_, input, key) => {
    if (input === null) return false;
    if (isDictionary(input) && typeof key === 'string') return input.has(key);
    if (isList(input) && typeof key === 'number') return key >= 0 && key < input.length;
    throw new JqError(`Cannot check whether ${typeOf(input)} has a ${typeOf(key)} key`);
  },
  'contains/1': (call, input, part) =>
    typeOf(input) === typeOf(part)
      ? contains(call, input, part, 0)
      : reject(call, input, `and ${describe(call, part)} cannot have their containment checked`),
  'indices/1': (call, input, part) => {
    if (typeof input === 'string' && typeof part === 'string')
      return indicesOf(call, Array.from(input), Array.from(part));
    if (isList(input)) return indicesOf(call, input, isList(part) ? part : [part]);
    return input === null ? null : reject(call, input, 'cannot be searched');
  },
  'reverse/0': (call, input) => {
    if (typeof input === 'string') return Array.from(input).reverse().join('');
    return isList(input)
      ? input.toReversed()
      : input === null
        ? []
        : reject(call, input, 'cannot be reversed');
  },
  'flatten/1': (call, input, levels) => {
    if (asNumber(call, levels) < 0) throw new JqError('flatten depth must not be negative');
    return flatten(call, childrenOf(call, input), asNumber(call, levels));
  },
  '_group/1': group,
  '_object/0': (call, pairs) =>
    new Map(
      childrenOf(call, pairs)
        .map((pair) => childrenOf(call, pair))
        .map(([key, value = null]) => [String(key), value]),
    ),
  'setpath/2': (call, input, path, value) => setPath(call, input, asPath(call, path), value),
  'delpaths/1': (call, input, paths) =>
    deletePaths(
      call,
      input,
      childrenOf(call, paths).map((path) => asPath(call, path)),
    ),
  'floor/0': numeric(Math.floor),
  'ceil/0': numeric(Math.ceil),
  'trunc/0': numeric(Math.trunc),
  'round/0': numeric((x) => Math.sign(x) * Math.round(Math.abs(x))),
  'fabs/0': numeric(Math.abs),
  'sqrt/0': numeric(Math.sqrt),
  'log/0': numeric(logarithm),
  'exp/0': numeric(exponential),
  'pow/2': numeric(power),
  'isnan/0': numeric(Number.isNaN),
  'isinfinite/0': numeric((x) => Math.abs(x) === Number.POSITIVE_INFINITY),
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'now/0': (call) => call.context.nowEpochSeconds,
  'mktime/0': secondsOf,
  'gmtime/0': numeric((seconds) => {
    const { year, month, day, hour, minute, second, weekday, dayOfYear } = calendarTimeOf(seconds);
    return [year, month - 1, day, hour, minute, second + (seconds - Math.floor(seconds)), weekday, dayOfYear];
  }),
  'strftime/1': (call, input, format) =>
    typeof format === 'string'
      ? formatTime(format, secondsOf(call, input))
      : reject(call, format, 'is not a valid format'),
  'fromdateiso8601/0': (call, input) => {
    if (typeof input !== 'string') return reject(call, input, 'is not a date string');
    const seconds = /:\d\dZ$/.test(input) ? parseSeconds(input) : undefined;
    if (seconds === undefined)
      throw new JqError(`date "${input}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
    return seconds;
  },
});

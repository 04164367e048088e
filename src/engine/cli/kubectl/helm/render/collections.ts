/** Sprig's functions for lists, dictionaries, defaults and types. */
import { chargedKeys } from '../../../../../base/go/step-budget.ts';
import { CallProblem, isTrue } from '../../../../../base/go/template/functions.ts';
import { GoInt, type GoValue, typeName, valueText, withType } from '../../../../../base/go/value.ts';
import { ownValue, setOwnValue } from '../../../../../base/lookup.ts';
import { copyValue, type Dict, isDict, isList, nodeCounter } from '../values/values.ts';
import { fn, type Functions, strings, variadic } from './signature.ts';

function kindOf(value: GoValue): string {
  if (value === undefined) return 'invalid';
  const type = typeName(value);
  if (isList(value) || type.startsWith('[]')) return 'slice';
  if (isDict(value)) return 'map';
  return typeof value !== 'object' || value instanceof GoInt ? type : type.startsWith('*') ? 'ptr' : 'struct';
}

function deepEqual(a: GoValue, b: GoValue, count?: () => void): boolean {
  count?.();
  if (a === b || typeof a !== 'object' || typeName(a) !== typeName(b)) return a === b;
  if (!isList(a) && !isDict(a)) return valueText(a) === valueText(b);
  const [left, right, counter] = [a as Dict, b as Dict, count ?? nodeCounter()];
  const keys = chargedKeys(left);
  return (
    keys.length === chargedKeys(right).length &&
    keys.every((key) => Object.hasOwn(right, key) && deepEqual(left[key], right[key], counter))
  );
}

function includes(list: readonly GoValue[], wanted: GoValue, count = nodeCounter()): boolean {
  return list.some((item) => deepEqual(item, wanted, count));
}

function listOf(value: GoValue, action: string): readonly GoValue[] {
  if (isList(value)) return value;
  throw new CallProblem(
    value === undefined
      ? 'runtime error: invalid memory address or nil pointer dereference'
      : `Cannot ${action} type ${kindOf(value)}`,
  );
}

const ofList = (name: string, call: (list: readonly GoValue[]) => GoValue) =>
  fn(['any'], (value) => call(listOf(value, `find ${name} on`)));

function slice(value: GoValue, bounds: readonly GoValue[]): GoValue {
  if (!isList(value)) throw new CallProblem(`list should be type of slice or array but ${kindOf(value)}`);
  if (value.length === 0) return undefined;
  const [from = 0, to = value.length] = bounds.map((bound) => Number(valueText(bound)));
  if (!(from >= 0 && from <= to && to <= value.length))
    throw new CallProblem('reflect.Value.Slice: slice index out of bounds');
  return withType(typeName(value), value.slice(from, to));
}

/** Models dario.cat/mergo: without `overwrites`, only empty values such as `false` and `""` are replaced. */
function merge(target: Dict, source: Dict, overwrites: boolean, count = nodeCounter()): Dict {
  for (const [key, value] of Object.entries(source)) {
    count();
    const own = ownValue(target, key);
    const areMaps = isDict(own) && isDict(value);
    if (areMaps) merge(own, value, overwrites, count);
    const isKept = isTrue(own) && (areMaps || !overwrites || (isList(own) && !isList(value)));
    if (value === undefined ? overwrites : !isKept) setOwnValue(target, key, value);
  }
  return target;
}

const merging = (overwrites: boolean) =>
  variadic(['map'], 'map', (target, sources) =>
    sources.reduce((all, one) => merge(all, one, overwrites), target),
  );

function dig(args: readonly GoValue[]): GoValue {
  if (args.length < 3) throw new CallProblem('dig needs at least three arguments');
  let value = args.at(-1);
  for (const key of args.slice(0, -2).map(valueText)) {
    if (!isDict(value))
      throw new CallProblem(
        `interface conversion: interface {} is ${value === undefined ? 'nil' : typeName(value)}, not ${typeName({})}`,
      );
    if (!Object.hasOwn(value, key)) return args.at(-2);
    value = value[key];
  }
  return value;
}

function dict(args: readonly GoValue[]): Dict {
  const made: Dict = {};
  for (let i = 0; i < args.length; i += 2)
    setOwnValue(made, valueText(args[i]), i + 1 < args.length ? args[i + 1] : '');
  return made;
}

const keysWhere = (isWanted: boolean) =>
  variadic(['map'], 'string', (map, keys) =>
    Object.fromEntries(
      chargedKeys(map)
        .filter((key) => keys.includes(key) === isWanted)
        .map((key) => [key, map[key]]),
    ),
  );

const list = variadic([], 'any', (items) => items);
const append = fn(['any', 'any'], (items, item) => [...listOf(items, 'push on'), item]);

export const COLLECTION_FUNCTIONS: Functions = {
  default: variadic(['any'], 'any', (fallback, [given]) => (isTrue(given) ? given : fallback)),
  empty: fn(['any'], (value) => !isTrue(value)),
  coalesce: variadic([], 'any', (values) => values.find(isTrue)),
  all: variadic([], 'any', (values) => values.every(isTrue)),
  any: variadic([], 'any', (values) => values.some(isTrue)),
  ternary: fn(['any', 'any', 'bool'], (ifTrue, ifFalse, test) => (test ? ifTrue : ifFalse)),
  typeOf: fn(['any'], typeName),
  typeIs: fn(['string', 'any'], (type, value) => typeName(value) === type),
  typeIsLike: fn(['string', 'any'], (type, value) => [type, `*${type}`].includes(typeName(value))),
  kindOf: fn(['any'], kindOf),
  kindIs: fn(['string', 'any'], (kind, value) => kindOf(value) === kind),
  deepEqual: fn(['any', 'any'], (a, b) => deepEqual(a, b)),
  deepCopy: fn(['any'], (value) => copyValue(value)),

  list,
  tuple: list,
  append,
  push: append,
  prepend: fn(['any', 'any'], (items, item) => [item, ...listOf(items, 'prepend on')]),
  concat: variadic([], 'any', (lists) =>
    ([] as GoValue[]).concat(...lists.map((items) => listOf(items, 'concat'))),
  ),
  first: ofList('first', (items) => items[0]),
  last: ofList('last', (items) => items.at(-1)),
  rest: ofList('rest', (items) => (items.length === 0 ? undefined : items.slice(1))),
  initial: ofList('initial', (items) => (items.length === 0 ? undefined : items.slice(0, -1))),
  reverse: ofList('reverse', (items) => items.toReversed()),
  compact: fn(['any'], (items) => listOf(items, 'compact on').filter(isTrue)),
  uniq: ofList('uniq', (items) => {
    const [kept, count] = [[] as GoValue[], nodeCounter()];
    for (const item of items) if (!includes(kept, item, count)) kept.push(item);
    return kept;
  }),
  without: variadic(['any'], 'any', (items, omitted) =>
    listOf(items, 'find without on').filter((item) => !includes(omitted, item)),
  ),
  has: fn(
    ['any', 'any'],
    (wanted, items) => items !== undefined && includes(listOf(items, 'find has on'), wanted),
  ),
  slice: variadic(['any'], 'any', slice),
  chunk: fn(['int', 'any'], (size, items) =>
    listOf(items, 'chunk').flatMap((_, i, all) => (i % size === 0 ? [all.slice(i, i + size)] : [])),
  ),

  dict: variadic([], 'any', dict),
  get: fn(['map', 'string'], (map, key) => (Object.hasOwn(map, key) ? map[key] : '')),
  set: fn(['map', 'string', 'any'], (map, key, value) => {
    setOwnValue(map, key, value);
    return map;
  }),
  unset: fn(['map', 'string'], (map, key) => {
    delete map[key];
    return map;
  }),
  hasKey: fn(['map', 'string'], (map, key) => Object.hasOwn(map, key)),
  pluck: variadic(['string'], 'map', (key, maps) =>
    maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
  ),
  // Go returns keys and values in random order.
  keys: variadic([], 'map', (maps) => strings(maps.flatMap((map) => chargedKeys(map).sort()))),
  values: fn(['map'], (map) =>
    chargedKeys(map)
      .sort()
      .map((key) => map[key]),
  ),
  pick: keysWhere(true),
  omit: keysWhere(false),
  merge: merging(false),
  mergeOverwrite: merging(true),
  dig: variadic([], 'any', dig),
};

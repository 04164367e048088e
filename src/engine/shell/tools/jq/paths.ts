/** Reads and changes values by key, index, slice or path. Changes copy what they touch. */
import { checkDepth, type Invocation } from '../support/invocation.ts';
import {
  compare,
  type Dictionary,
  isDictionary,
  isList,
  JqError,
  type List,
  typeOf,
  type Value,
} from './values.ts';

function cannotIndex(value: Value, key: Value): JqError {
  return new JqError(
    `Cannot index ${typeOf(value)} with ${typeof key === 'string' ? `string "${key}"` : typeOf(key)}`,
  );
}

/** A slice is an object with `start` and `end`. */
function boundsOf(slice: Dictionary, length: number): readonly [number, number] {
  const bound = (typed: Value, round: (x: number) => number) => {
    if (typeof typed !== 'number')
      throw new JqError('Start and end indices of an array slice must be numbers');
    return Math.max(0, Math.min(length, round(typed < 0 ? typed + length : typed)));
  };
  const start = bound(slice.get('start') ?? 0, Math.floor);
  return [start, Math.max(start, bound(slice.get('end') ?? length, Math.ceil))];
}

export function indicesOf(call: Invocation, list: List, part: List): List {
  const startsAt = (at: number) =>
    part.length > 0 &&
    part.every((item, i) => at + i < list.length && compare(call, item, list[at + i] as Value) === 0);
  return [...list.keys()].filter(startsAt);
}

export function index(call: Invocation, value: Value, key: Value): Value {
  if (value === null && (typeof key === 'string' || typeof key === 'number' || isDictionary(key)))
    return null;
  if (isDictionary(value) && typeof key === 'string') return value.get(key) ?? null;
  if (isList(value) && typeof key === 'number') return value.at(Math.floor(key)) ?? null;
  if (isList(value) && isList(key)) return indicesOf(call, value, key);
  return slice(call, value, key);
}

function slice(call: Invocation, value: Value, key: Value): Value {
  if (!isDictionary(key) || !(isList(value) || typeof value === 'string')) throw cannotIndex(value, key);
  call.spendBytes(value.length);
  if (isList(value)) return value.slice(...boundsOf(key, value.length));
  const characters = Array.from(value);
  return characters.slice(...boundsOf(key, characters.length)).join('');
}

function withChild(call: Invocation, value: Value, key: Value, child: Value): Value {
  if (typeof key === 'string' && (value === null || isDictionary(value))) {
    call.spendBytes(value?.size ?? 0);
    return new Map(value).set(key, child);
  }
  const list = value ?? [];
  if (isList(list) && isDictionary(key)) {
    if (!isList(child)) throw new JqError('A slice of an array can only be assigned another array');
    const [start, end] = boundsOf(key, list.length);
    call.spendBytes(list.length + child.length);
    return [...list.slice(0, start), ...child, ...list.slice(end)];
  }
  if (!isList(list) || typeof key !== 'number') throw cannotIndex(value, key);
  const at = Math.floor(key < 0 ? key + list.length : key);
  if (!(at >= 0)) throw new JqError('Out of bounds negative array index');
  call.spendBytes((list.length >> 3) + 8 * Math.max(0, at - list.length));
  return list.concat(new Array<Value>(Math.max(0, at + 1 - list.length)).fill(null)).with(at, child);
}

export function asPath(call: Invocation, path: Value): List {
  if (!isList(path)) throw new JqError('Path must be specified as an array');
  checkDepth(path.length);
  call.spendBytes(4 * path.length);
  return path;
}

export const getPath = (call: Invocation, root: Value, path: List): Value =>
  path.reduce<Value>((value, key) => (value === null ? null : index(call, value, key)), root);

export function setPath(call: Invocation, value: Value, path: List, replacement: Value, at = 0): Value {
  const key = path[at];
  if (key === undefined) return replacement;
  return withChild(call, value, key, setPath(call, index(call, value, key), path, replacement, at + 1));
}

function without(call: Invocation, value: Value, key: Value): Value {
  if (isDictionary(value) && typeof key === 'string') {
    call.spendBytes(value.size);
    return new Map([...value].filter(([name]) => name !== key));
  }
  if (isList(value) && isDictionary(key)) return withChild(call, value, key, []);
  if (!isList(value) || typeof key !== 'number')
    throw new JqError(`Cannot delete ${typeOf(key)} element of ${typeOf(value)}`);
  call.spendBytes(value.length >> 3);
  return key < -value.length ? value : value.toSpliced(Math.floor(key), 1);
}

/** Deletes from the back, so that the indices of the remaining paths stay valid. */
export function deletePaths(call: Invocation, root: Value, paths: readonly List[]): Value {
  const fromStart = (path: List) => {
    const [key, parent] = [path.at(-1), getPath(call, root, path.slice(0, -1))];
    return typeof key === 'number' && key < 0 && isList(parent) && key >= -parent.length
      ? path.with(-1, key + parent.length)
      : path;
  };
  const sorted = paths.map(fromStart).sort((a, b) => compare(call, b, a));
  return sorted.reduce<Value>((value, path, i) => {
    const [key, parentPath] = [path.at(-1), path.slice(0, -1)];
    if (key === undefined) return null;
    const parent = getPath(call, value, parentPath);
    if (parent === null || compare(call, path, sorted[i - 1] ?? null) === 0) return value;
    return setPath(call, value, parentPath, without(call, parent, key));
  }, root);
}

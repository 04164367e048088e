/** jq's values: their types, order and JSON text. Objects are maps, which keep the order of every kind of key. */
import { compareText } from '../support/bytes.ts';
import { checkDepth, checkLength, type Invocation } from '../support/invocation.ts';

export type Value = null | boolean | number | string | List | Dictionary;
export type List = readonly Value[];
export type Dictionary = ReadonlyMap<string, Value>;

/** A value, with its place in the input while a path expression is being evaluated. */
export interface Item {
  readonly value: Value;
  readonly path?: List | undefined;
}

/** An error that `try` can catch. */
export class JqError extends Error {
  readonly value: Value;

  constructor(value: Value) {
    super(typeof value === 'string' ? value : '');
    this.value = value;
  }
}

export const isList = (value: Value | undefined): value is List => Array.isArray(value);
export const isDictionary = (value: Value | undefined): value is Dictionary => value instanceof Map;
export const isTrue = (value: Value): boolean => value !== null && value !== false;

export function typeOf(value: Value): string {
  if (value === null) return 'null';
  return isList(value) ? 'array' : typeof value;
}

export const sortedKeys = (dictionary: Dictionary): string[] => [...dictionary.keys()].sort();

const RANKS = ['null', 'boolean', 'number', 'string', 'array', 'object'];

export function compare(call: Invocation, a: Value, b: Value, depth = 0): number {
  checkDepth(depth);
  call.spendBytes(typeof a === 'string' ? 2 + (a.length >> 4) : 2);
  if (typeOf(a) !== typeOf(b)) return RANKS.indexOf(typeOf(a)) - RANKS.indexOf(typeOf(b));
  if (isList(a) && isList(b)) {
    for (let i = 0; i < a.length && i < b.length; i += 1) {
      const order = compare(call, a[i] as Value, b[i] as Value, depth + 1);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (isDictionary(a) && isDictionary(b)) {
    call.spendBytes(4 * (a.size + b.size));
    const [left, right] = [a, b].map((side) => [
      sortedKeys(side),
      sortedKeys(side).map((key) => side.get(key) as Value),
    ]);
    return compare(call, left as List, right as List, depth);
  }
  if (typeof a === 'string') return compareText(a, b as string);
  return a === b ? 0 : Number.isNaN(a) || Number(a) < Number(b) ? -1 : 1;
}

function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  const finite = Math.max(-Number.MAX_VALUE, Math.min(value, Number.MAX_VALUE));
  const [mantissa = '', typedExponent] = finite.toExponential().split('e');
  const [exponent, digits] = [Number(typedExponent), mantissa.replace(/\D/g, '')];
  if (exponent < -4 || exponent >= digits.length + 15)
    return `${mantissa}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
  if (Object.is(value, -0)) return '-0';
  return exponent < 21
    ? String(finite)
    : mantissa.replace('.', '') + '0'.repeat(exponent + 1 - digits.length);
}

export interface Layout {
  /** Empty for one line. */
  readonly indent: string;
  readonly sortsKeys?: boolean;
  readonly isAscii?: boolean;
}

const unicodeEscape = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

export function toJson(
  call: Invocation,
  root: Value,
  { indent, sortsKeys, isAscii }: Layout = { indent: '' },
): string {
  let out = '';
  const add = (text: string) => {
    checkLength((out += text).length);
    call.spendBytes(2 + (text.length >> 2));
  };
  const quote = (text: string) =>
    JSON.stringify(text).replace(isAscii === true ? /[^ -~]/g : /\x7f/g, unicodeEscape);
  const write = (value: Value, depth: number): void => {
    checkDepth(depth);
    if (typeof value === 'string') return add(quote(value));
    if (!isList(value) && !isDictionary(value))
      return add(typeof value === 'number' ? numberText(value) : String(value));
    const lineStart = (level: number) => (indent === '' ? '' : `\n${indent.repeat(level)}`);
    const entries = [...value.entries()] as [string | number, Value][];
    if (sortsKeys === true && !isList(value))
      entries.sort(([a], [b]) => compareText(a as string, b as string));
    add(isList(value) ? '[' : '{');
    for (const [i, [key, child]] of entries.entries()) {
      add((i > 0 ? ',' : '') + lineStart(depth + 1));
      if (typeof key === 'string') add(quote(key) + (indent === '' ? ':' : ': '));
      write(child, depth + 1);
    }
    add((entries.length > 0 ? lineStart(depth) : '') + (isList(value) ? ']' : '}'));
  };
  write(root, 0);
  return out;
}

export const toText = (call: Invocation, value: Value): string =>
  typeof value === 'string' ? value : toJson(call, value);

/** `string ("abc")`, as error messages show a value. */
export function describe(call: Invocation, value: Value): string {
  const json = toJson(call, value);
  return `${typeOf(value)} (${json.length > 14 ? `${json.slice(0, 11)}...` : json})`;
}

export function reject(call: Invocation, value: Value, reason: string): never {
  throw new JqError(`${describe(call, value)} ${reason}`);
}

/** The keys or indices of an object or array, with their values. */
export function entriesOf(call: Invocation, value: Value): readonly (readonly [string | number, Value])[] {
  if (!isList(value) && !isDictionary(value))
    throw new JqError(`Cannot iterate over ${describe(call, value)}`);
  const entries = [...value.entries()];
  call.spendBytes(entries.length);
  return entries;
}

export const childrenOf = (call: Invocation, value: Value): List =>
  entriesOf(call, value).map(([, child]) => child);

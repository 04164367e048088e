/** Functions of every Go template. Models text/template/funcs.go. */
import { percentEncode } from '../url.ts';
import { utf8Bytes, utf8Size, utf8Text } from '../../encoding/utf8.ts';
import { lookupTable, ownValue } from '../../lookup.ts';
import { sprint, sprintf } from '../printf.ts';
import { chargedKeys } from '../step-budget.ts';
import { GoInt, type GoValue, isGoMap, STRING_MAP, typeName, valueText, withType } from '../value.ts';

/** Told in the template's own error, behind `error calling …:`. */
export class CallProblem extends Error {}

/** `takes` holds Go's type names, or `any`. If `isVariadic`, the last one repeats. */
export interface TemplateFunction {
  readonly takes: readonly string[];
  readonly isVariadic?: boolean;
  readonly call: (...args: readonly GoValue[]) => GoValue;
}

/** Whether a value counts as something. */
export function isTrue(value: GoValue): boolean {
  if (value === undefined) return false;
  if (value instanceof GoInt) return value.value !== 0;
  if (typeof value === 'number') return value !== 0;
  if (typeof value !== 'object') return Boolean(value);
  if (Array.isArray(value)) return value.length > 0;
  return isGoMap(value) ? chargedKeys(value).length > 0 : true;
}

type Basic = readonly [kind: 'bool' | 'float' | 'int' | 'string', value: boolean | number | string];

function basicOf(value: GoValue): Basic {
  if (value instanceof GoInt) return ['int', value.value];
  if (typeof value === 'number') return ['float', value];
  if (typeof value === 'string') return ['string', value];
  if (typeof value === 'boolean') return ['bool', value];
  throw new CallProblem('invalid type for comparison');
}

const incompatible = (left: GoValue, right: GoValue) =>
  new CallProblem(`incompatible types for comparison: ${typeName(left)} and ${typeName(right)}`);

function compared(left: GoValue, right: GoValue, compare: (a: Basic[1], b: Basic[1]) => boolean): boolean {
  const [a, b] = [basicOf(left), basicOf(right)];
  if (a[0] !== b[0]) throw incompatible(left, right);
  return compare(a[1], b[1]);
}

function ordered(compare: (a: Basic[1], b: Basic[1]) => boolean): TemplateFunction {
  return {
    takes: ['any', 'any'],
    call: (left, right) => {
      if (typeof left === 'boolean') throw new CallProblem('invalid type for comparison');
      return compared(left, right, compare);
    },
  };
}

function equals(first: GoValue, others: readonly GoValue[]): boolean {
  if (others.length === 0) throw new CallProblem('missing argument for comparison');
  return others.some((other) => isEqual(first, other));
}

const isCollection = (value: GoValue) => Array.isArray(value) || isGoMap(value);

function isEqual(left: GoValue, right: GoValue): boolean {
  if (left === undefined || right === undefined) return left === right;
  if (isCollection(left) !== isCollection(right)) throw incompatible(left, right);
  if (isCollection(right))
    throw new CallProblem(`non-comparable type ${valueText(right)}: ${typeName(right)}`);
  return compared(left, right, (a, b) => a === b);
}

function position(key: GoValue, length: number): number {
  if (key === undefined) throw new CallProblem('cannot index slice/array with nil');
  if (!(key instanceof GoInt)) throw new CallProblem(`cannot index slice/array with type ${typeName(key)}`);
  if (key.value < 0 || key.value > length) throw new CallProblem(`index out of range: ${key.value}`);
  return key.value;
}

function element(item: GoValue, key: GoValue): GoValue {
  if (item === undefined) throw new CallProblem('index of nil pointer');
  if (isGoMap(item)) {
    if (key === undefined) throw new CallProblem('value is nil; should be of type string');
    if (typeof key !== 'string') throw new CallProblem(`value has type ${typeName(key)}; should be string`);
    return ownValue(item, key) ?? (typeName(item) === STRING_MAP ? '' : undefined);
  }
  if (!Array.isArray(item) && typeof item !== 'string')
    throw new CallProblem(`can't index item of type ${typeName(item)}`);
  const items = typeof item === 'string' ? utf8Bytes(item) : item;
  const at = position(key, items.length);
  if (at === items.length)
    throw new CallProblem(`reflect: ${typeof item === 'string' ? 'string' : 'slice'} index out of range`);
  return typeof item === 'string' ? new GoInt(items[at] as number, 'uint8') : (items[at] as GoValue);
}

export function indexed(value: GoValue, keys: readonly GoValue[]): GoValue {
  if (value === undefined) throw new CallProblem('index of untyped nil');
  return keys.reduce(element, value);
}

function lengthOf(value: GoValue): GoValue {
  if (value === undefined) throw new CallProblem('reflect: call of reflect.Value.Type on zero Value');
  if (typeof value === 'string') return new GoInt(utf8Size(value));
  if (Array.isArray(value)) return new GoInt(value.length);
  if (isGoMap(value)) return new GoInt(chargedKeys(value).length);
  throw new CallProblem(`len of type ${typeName(value)}`);
}

function sliced(value: GoValue, bounds: readonly GoValue[]): GoValue {
  if (value === undefined) throw new CallProblem('slice of untyped nil');
  if (typeof value !== 'string' && !Array.isArray(value))
    throw new CallProblem(`can't slice item of type ${typeName(value)}`);
  const length = typeof value === 'string' ? utf8Size(value) : value.length;
  const [from = 0, to = length] = bounds.map((bound) => position(bound, length));
  if (from > to) throw new CallProblem(`invalid slice index: ${from} > ${to}`);
  return typeof value === 'string'
    ? utf8Text(utf8Bytes(value).slice(from, to))
    : withType(typeName(value), value.slice(from, to) as GoValue[]);
}

const HTML: Readonly<Record<string, string>> = lookupTable({
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&#34;',
});

const escapeForScript = (char: string) =>
  `\\'"`.includes(char)
    ? `\\${char}`
    : `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;

export function escapeQuery(text: string): string {
  return percentEncode(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');
}

const anything = (call: TemplateFunction['call']): TemplateFunction => ({
  takes: ['any'],
  isVariadic: true,
  call,
});

export const BUILT_IN: Readonly<Record<string, TemplateFunction>> = lookupTable({
  eq: { takes: ['any', 'any'], isVariadic: true, call: (first, ...others) => equals(first, others) },
  ne: { takes: ['any', 'any'], call: (left, right) => !equals(left, [right]) },
  lt: ordered((a, b) => a < b),
  le: ordered((a, b) => a <= b),
  gt: ordered((a, b) => a > b),
  ge: ordered((a, b) => a >= b),
  not: { takes: ['any'], call: (value) => !isTrue(value) },
  // The engine stops at the argument that decides: these see only what is left.
  and: anything((...args) => args.find((value) => !isTrue(value)) ?? args.at(-1)),
  or: anything((...args) => args.find(isTrue) ?? args.at(-1)),
  len: { takes: ['any'], call: lengthOf },
  index: { takes: ['any', 'any'], isVariadic: true, call: (value, ...keys) => indexed(value, keys) },
  slice: { takes: ['any', 'any'], isVariadic: true, call: (value, ...bounds) => sliced(value, bounds) },
  print: anything((...args) => sprint(args)),
  println: anything((...args) => `${args.map(valueText).join(' ')}\n`),
  printf: {
    takes: ['string', 'any'],
    isVariadic: true,
    call: (format, ...args) => sprintf(String(format), args),
  },
  html: anything((...args) => sprint(args).replace(/[<>&'"]/g, (char) => HTML[char] as string)),
  js: anything((...args) => sprint(args).replace(/[\\'"<>&=\n\r\t]/g, escapeForScript)),
  urlquery: anything((...args) => escapeQuery(sprint(args))),
});

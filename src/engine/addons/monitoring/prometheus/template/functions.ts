/** Functions of every Go template. Models text/template/funcs.go. */
import { percentEncode } from '../../../../../base/go/url.ts';
import { lookupTable } from '../../../../../base/lookup.ts';
import { sprint, sprintf } from '../go/printf.ts';
import { GoInt, type GoValue, isGoMap, valueText } from '../go/value.ts';

/** Told in the template's own error, behind `error calling …:`. */
export class CallProblem extends Error {}

/** What a function wants to be called with; the last kind stands for all that follow when `isVariadic`. */
export interface TemplateFunction {
  readonly takes: readonly ('any' | 'string' | 'vector' | 'sample')[];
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
  return isGoMap(value) ? Object.keys(value).length > 0 : true;
}

type Basic = readonly [kind: 'bool' | 'float' | 'int' | 'string', value: boolean | number | string];

function basicOf(value: GoValue): Basic {
  if (value instanceof GoInt) return ['int', value.value];
  if (typeof value === 'number') return ['float', value];
  if (typeof value === 'string') return ['string', value];
  if (typeof value === 'boolean') return ['bool', value];
  throw new CallProblem('invalid type for comparison');
}

function compared(left: GoValue, right: GoValue, compare: (a: Basic[1], b: Basic[1]) => boolean): boolean {
  const [a, b] = [basicOf(left), basicOf(right)];
  if (a[0] !== b[0]) throw new CallProblem('incompatible types for comparison');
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
  return others.some((other) => compared(first, other, (a, b) => a === b));
}

function indexed(value: GoValue, keys: readonly GoValue[]): GoValue {
  let item = value;
  for (const key of keys) {
    if (item === undefined) throw new CallProblem('index of untyped nil');
    if (isGoMap(item)) {
      item =
        item[String(valueText(key))] ??
        (Object.values(item).every((one) => typeof one === 'string') ? '' : undefined);
      continue;
    }
    const at = key instanceof GoInt ? key.value : Number.NaN;
    if (!Array.isArray(item) && typeof item !== 'string')
      throw new CallProblem("can't index item of type " + typeof item);
    if (!Number.isInteger(at)) throw new CallProblem(`cannot index slice/array with type ${typeof key}`);
    if (at < 0 || at >= item.length) throw new CallProblem(`index out of range: ${at}`);
    item = typeof item === 'string' ? new GoInt(item.charCodeAt(at)) : (item[at] as GoValue);
  }
  return item;
}

function lengthOf(value: GoValue): GoValue {
  if (typeof value === 'string' || Array.isArray(value)) return new GoInt(value.length);
  if (value !== undefined && isGoMap(value)) return new GoInt(Object.keys(value).length);
  throw new CallProblem(value === undefined ? 'len of nil pointer' : `len of type ${typeof value}`);
}

function sliced(value: GoValue, bounds: readonly GoValue[]): GoValue {
  if (typeof value !== 'string' && !Array.isArray(value))
    throw new CallProblem("can't slice item of this type");
  const [from = 0, to = value.length] = bounds.map((bound) =>
    bound instanceof GoInt ? bound.value : Number.NaN,
  );
  if (!(from >= 0 && to <= value.length && from <= to)) throw new CallProblem(`index out of range: ${from}`);
  return value.slice(from, to) as GoValue;
}

const HTML: Readonly<Record<string, string>> = lookupTable({
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&#34;',
});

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
  js: anything((...args) =>
    sprint(args).replace(/[\\'"<>&=\n]/g, (char) => (char === '\n' ? String.raw`\u000A` : `\\${char}`)),
  ),
  urlquery: anything((...args) => escapeQuery(sprint(args))),
});

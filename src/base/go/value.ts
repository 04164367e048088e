/** Values that Go's templates and formats tell apart, though JavaScript does not. A plain number is a float64. */
import { LIMITS } from '../limits.ts';
import { generalFloat } from './float.ts';
import { charge } from './step-budget.ts';

export class GoInt {
  readonly value: number;
  readonly type: string;

  constructor(value: number, type = 'int') {
    this.value = value;
    this.type = type;
  }
}

/** A value of another type, which prints itself. */
export abstract class GoStringer {
  abstract readonly type: string;
  abstract toString(): string;
}

/** A struct: its fields in their order, and how Go names its type. */
export class GoStruct {
  readonly type: string;
  readonly fields: ReadonlyMap<string, GoValue>;

  constructor(type: string, fields: Readonly<Record<string, GoValue>>) {
    this.type = type;
    this.fields = new Map(Object.entries(fields));
  }
}

export interface GoMap {
  readonly [key: string]: GoValue;
}

export type GoValue =
  string | number | boolean | undefined | GoInt | GoStringer | GoStruct | readonly GoValue[] | GoMap;

const TYPES = new WeakMap<object, string>();

export const STRING_MAP = 'map[string]string';
export const ANY_MAP = 'map[string]interface {}';

/** Gives a new map or slice its type. Without one, its elements are `interface {}`. */
export function withType<T extends GoMap | readonly GoValue[]>(type: string, value: T): T {
  TYPES.set(value, type);
  return value;
}

/** JSON as Kubernetes decodes it: whole numbers are int64. */
export function fromJson(value: unknown): GoValue {
  charge(1);
  if (typeof value === 'number') return Number.isInteger(value) ? new GoInt(value, 'int64') : value;
  if (typeof value !== 'object' || value === null) return (value ?? undefined) as GoValue;
  if (Array.isArray(value)) return value.map(fromJson);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([key, field]) => [key, fromJson(field)]));
}

export function isGoMap(value: GoValue): value is GoMap {
  return (
    typeof value === 'object' && !Array.isArray(value) && Object.getPrototypeOf(value) === Object.prototype
  );
}

/** Joins the elements of a collection. A template can build one that is exponentially larger than its memory. */
export function joinElements(texts: readonly string[]): string {
  charge(texts.length);
  const text = texts.join(' ');
  if (text.length > LIMITS.shellTextInBytes) throw new RangeError('too large');
  return text;
}

/** Like fmt's %v. */
export function valueText(value: GoValue): string {
  if (value === undefined) return '<nil>';
  if (typeof value === 'number') return generalFloat(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof GoInt) return String(value.value);
  if (value instanceof GoStringer) return value.toString();
  if (value instanceof GoStruct) return `{${[...value.fields.values()].map(valueText).join(' ')}}`;
  if (!isGoMap(value)) return `[${joinElements((value as readonly GoValue[]).map(valueText))}]`;
  const keys = Object.keys(value).sort();
  return `map[${joinElements(keys.map((key) => `${key}:${valueText(value[key])}`))}]`;
}

/** How Go names the type of a value. */
export function typeName(value: GoValue): string {
  if (value === undefined) return '<nil>';
  if (typeof value === 'number') return 'float64';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  if (value instanceof GoInt || value instanceof GoStringer || value instanceof GoStruct) return value.type;
  return TYPES.get(value) ?? (isGoMap(value) ? ANY_MAP : '[]interface {}');
}

/** Values of expressions. Numbers without a fraction are bigint, as Go's int64 is wider than a number. */
import { lookupTable } from '../../../base/lookup.ts';
import type { IpRange } from '../../notation/ip-address.ts';
import type { Quantity } from '../../notation/quantity.ts';
import { isObject, jsonEqual, type JsonObject } from '../../json/value.ts';
import type { ObjectField, Type } from './types.ts';

export type Value =
  | string
  | bigint
  | number
  | boolean
  | null
  | readonly Value[]
  | { readonly is: 'uint'; readonly value: bigint }
  | { readonly is: 'bytes'; readonly bytes: readonly number[] }
  | { readonly is: 'duration'; readonly nanos: bigint }
  | { readonly is: 'timestamp'; readonly nanos: bigint }
  | { readonly is: 'optional'; readonly value: Value | undefined }
  | { readonly is: 'type'; readonly name: string }
  | {
      readonly is: 'map';
      readonly entries: ReadonlyMap<string | bigint | boolean, Value>;
      /** The name of the type that an expression made it as. */
      readonly madeAs?: string;
    }
  /** An object of a schema: its fields are read when they are asked for. */
  | { readonly is: 'object'; readonly raw: JsonObject; readonly fields: ReadonlyMap<string, ObjectField> }
  | { readonly is: 'Quantity'; readonly quantity: Quantity }
  | { readonly is: 'URL'; readonly url: UrlParts }
  | { readonly is: 'IP'; readonly bytes: readonly number[] }
  | { readonly is: 'CIDR'; readonly range: IpRange }
  | { readonly is: 'NamedFormat'; readonly name: string }
  | { readonly is: 'Semver'; readonly parts: SemverParts };

export interface UrlParts {
  readonly scheme: string;
  readonly host: string;
  readonly hostname: string;
  readonly port: string;
  readonly path: string;
  readonly query: readonly (readonly [string, string])[];
}

export interface SemverParts {
  readonly numbers: readonly [bigint, bigint, bigint];
  readonly pre: readonly string[];
}

export type Tagged = Exclude<Value, string | bigint | number | boolean | null | readonly Value[]>;
export type Kind = Tagged['is'] | 'string' | 'int' | 'double' | 'bool' | 'null' | 'list';

const KINDS: Readonly<Record<string, Kind>> = lookupTable({
  string: 'string',
  bigint: 'int',
  number: 'double',
  boolean: 'bool',
});

export function kindOf(value: Value): Kind {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'list';
  return typeof value === 'object' ? (value as Tagged).is : (KINDS[typeof value] ?? 'null');
}

/** An expression has no value: the message is cel-go's. */
export class EvaluationProblem extends Error {}

export function noOverload(): never {
  throw new EvaluationProblem('no such overload');
}

/** `type` names the kind of value that is wanted. */
export function has<K extends Tagged['is']>(value: Value, kind: K): Extract<Tagged, { readonly is: K }> {
  if (kindOf(value) !== kind) noOverload();
  return value as Extract<Tagged, { readonly is: K }>;
}

const isNumber = (value: Value): boolean => {
  const kind = kindOf(value);
  return kind === 'int' || kind === 'double' || kind === 'uint';
};

/** A number to be compared with others of any kind. */
export function plainNumber(value: Value): bigint | number {
  return kindOf(value) === 'uint' ? has(value, 'uint').value : (value as bigint | number);
}

function listsEqual(a: readonly Value[], b: readonly Value[]): boolean {
  return a.length === b.length && a.every((item, i) => valuesEqual(item, b[i] as Value));
}

function mapsEqual(a: Extract<Tagged, { is: 'map' }>, b: Extract<Tagged, { is: 'map' }>): boolean {
  if (a.entries.size !== b.entries.size) return false;
  return [...a.entries].every(([key, value]) => {
    const other = b.entries.get(key);
    return other !== undefined && valuesEqual(value, other);
  });
}

/** Whether two values are equal; numbers are so across their kinds. */
export function valuesEqual(a: Value, b: Value): boolean {
  if (a === b) return true;
  // The loose comparison is the one that knows that 1n is 1.
  if (isNumber(a) && isNumber(b)) return plainNumber(a) == plainNumber(b); // oxlint-disable-line eqeqeq
  if (Array.isArray(a)) return Array.isArray(b) && listsEqual(a as readonly Value[], b as readonly Value[]);
  if (kindOf(a) !== kindOf(b) || a === null || typeof a !== 'object') return false;
  const [one, other] = [a as Tagged, b as Tagged];
  if (one.is === 'map') return mapsEqual(one, has(other, 'map'));
  if (one.is === 'object') return jsonEqual(one.raw, has(other, 'object').raw);
  if (one.is === 'optional') {
    const { value } = has(other, 'optional');
    return one.value === undefined || value === undefined
      ? one.value === value
      : valuesEqual(one.value, value);
  }
  if (one.is === 'duration' || one.is === 'timestamp')
    return one.nanos === (other as Extract<Tagged, { is: 'duration' }>).nanos;
  return jsonEqual(one, other);
}

/** How values of each type are made of JSON. */
type Reader = (value: unknown, type: Type) => Value;

export interface JsonReaders {
  readonly timestamp: (text: string) => Value;
  readonly duration: (text: string) => Value;
  readonly bytes: (text: string) => Value;
}

/** Makes a value of JSON by its type. Objects stay as they are until somebody asks for a field. */
export function valueOfJson(value: unknown, type: Type, readers: JsonReaders): Value {
  const read: Reader = (inner, of) => valueOfJson(inner, of, readers);
  if (value === null || value === undefined) return null;
  if (Array.isArray(value)) {
    const of: Type = type.is === 'list' ? type.of : { is: 'dyn' };
    return (value as readonly unknown[]).map((item) => read(item, of));
  }
  if (isObject(value)) {
    if (type.is === 'object') return { is: 'object', raw: value, fields: type.fields };
    const of: Type = type.is === 'map' ? type.of : { is: 'dyn' };
    const entries = Object.entries(value).map(([key, item]) => [key, read(item, of)] as const);
    return { is: 'map', entries: new Map(entries) };
  }
  if (typeof value === 'number')
    return type.is === 'double' || !Number.isInteger(value) ? value : BigInt(value);
  if (typeof value === 'string' && (type.is === 'timestamp' || type.is === 'duration' || type.is === 'bytes'))
    return readers[type.is](value);
  return value as string | boolean;
}

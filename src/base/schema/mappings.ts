/**
 * Schemas for mappings. Valibot's own accept a list as an object, report only one unknown key, and drop keys such
 * as `constructor` from a record.
 */
import * as v from 'valibot';
import { complaint, expected, type Message, message, type Schema } from './issue.ts';
import { convert, notOneOf, publishedAs } from './values.ts';

export type PlainObject = Readonly<Record<string, unknown>>;
/** YAML gives a Map, which keeps the order of keys that look like numbers. */
type Mapping = PlainObject | ReadonlyMap<string, unknown>;
export type Fields<Entries extends v.ObjectEntries> = v.InferOutput<v.ObjectSchema<Entries, undefined>>;

export const isMapping = (value: unknown): value is Mapping =>
  value instanceof Map || Object.prototype.toString.call(value) === '[object Object]';

/** Empty for anything but a mapping. */
export function entriesOf(value: unknown): ReadonlyMap<string, unknown> {
  if (value instanceof Map) return value;
  return new Map(isMapping(value) ? Object.entries(value) : []);
}

export const hasKey =
  (...keys: readonly string[]) =>
  (value: unknown): boolean =>
    keys.some((key) => entriesOf(value).has(key));

const NOT_MAPPING = message('schema.object');

/** A missing field becomes undefined, so that its own schema says what is expected. */
function withMissingFields(entries: v.ObjectEntries, problem: Message): Schema<PlainObject> {
  const required = Object.entries(entries).filter(
    ([, { type }]) => type !== 'optional' && type !== 'nullish',
  );
  const missing = Object.fromEntries(required.map(([key]) => [key, undefined]));
  return convert(v.custom<Mapping>(isMapping, problem), (value) => ({
    ...missing,
    ...Object.fromEntries(entriesOf(value)),
  }));
}

/** Ignores unknown keys, which a later release may have written. */
export const openMapping = <Entries extends v.ObjectEntries>(entries: Entries): Schema<Fields<Entries>> =>
  publishedAs(
    v.object(entries),
    v.pipe(withMissingFields(entries, NOT_MAPPING) as Schema<unknown>, v.object(entries)),
  );

const unknownKey = (known: Iterable<string>): Message =>
  message('unknownKey', { choices: [...known].join(', ') });

interface MappingOptions {
  /** Keys that have no effect here, but that released files may have. The JSON Schema does not allow them. */
  readonly ignored?: readonly string[];
  readonly notMapping?: Message;
}

/** Refuses unknown keys. */
export function mapping<Entries extends v.ObjectEntries>(
  entries: Entries,
  { ignored = [], notMapping = NOT_MAPPING }: MappingOptions = {},
): Schema<Fields<Entries>> {
  const object = v.object(entries);
  const refusal = v.never(unknownKey(Object.keys(entries)));
  const strict = v.lazy((value): Schema<Fields<Entries>> => {
    const unknown = Object.keys(value as PlainObject).filter(
      (key) => !Object.hasOwn(entries, key) && !ignored.includes(key),
    );
    if (unknown.length === 0) return object;
    return v.object({ ...Object.fromEntries(unknown.map((key) => [key, refusal])), ...entries });
  });
  return publishedAs(
    v.strictObject(entries),
    v.pipe(withMissingFields(entries, notMapping) as Schema<unknown>, strict),
  );
}

/** A mapping with any keys, in the order of the file. */
export function orderedDictionary<T>(
  item: Schema<T>,
  notMapping = NOT_MAPPING,
): Schema<ReadonlyMap<string, T>> {
  const entries: Schema<unknown> = convert(v.custom(isMapping, notMapping), entriesOf);
  return publishedAs(v.record(v.string(), item), v.pipe(entries, v.map(v.string(), item)));
}

export const dictionary = <T>(item: Schema<T>, notMapping?: Message): Schema<Readonly<Record<string, T>>> =>
  convert(orderedDictionary(item, notMapping), (entries) => Object.fromEntries(entries));

const refuseAt = (key: string, problem: Message): Schema<never> =>
  convert(v.unknown(), (_, report) => report(problem, key));

export type Alternatives<T> = Readonly<Record<string, Schema<T>>>;

/**
 * A mapping whose kind is told by which key it has, as in `{ kubectl: … }`. With `first wins` it may have several
 * of those keys, and the order of the alternatives decides.
 */
export function byKey<T>(
  alternatives: Alternatives<T>,
  several: 'refused' | 'first wins' = 'refused',
): Schema<T> {
  const keys = Object.keys(alternatives);
  const schemas = Object.values(alternatives);
  const known = new Set(
    schemas.flatMap((schema) => Object.keys('entries' in schema ? (schema.entries as object) : {})),
  );
  const choose = (value: unknown): Schema<T> => {
    if (!isMapping(value)) return v.never(expected(`a mapping with one of the keys ${keys.join(', ')}`));
    const given = [...entriesOf(value).keys()];
    const [first, second] = given.filter((key) => keys.includes(key));
    if (second !== undefined && several === 'refused')
      return refuseAt(second, complaint(`cannot be combined with "${first}"`));
    const key = keys.find((one) => given.includes(one));
    if (key !== undefined) return alternatives[key] as Schema<T>;
    const unknown = given.find((one) => !known.has(one));
    if (unknown !== undefined) return refuseAt(unknown, unknownKey(known));
    return v.never(complaint(`needs one of the keys ${keys.join(', ')}`));
  };
  return publishedAs(v.union(schemas), v.lazy(choose));
}

/** A mapping whose kind is the value of its key `kind`. */
export function byKind<T>(
  alternatives: Alternatives<T>,
  { notMapping = NOT_MAPPING, unknownKind = notOneOf(Object.keys(alternatives)) } = {},
): Schema<T> {
  const refusal = openMapping({ kind: v.never(unknownKind) }) as Schema<never>;
  const choose = (value: unknown): Schema<T> => {
    if (!isMapping(value)) return v.never(notMapping);
    const kind = entriesOf(value).get('kind');
    return typeof kind === 'string' && Object.hasOwn(alternatives, kind)
      ? (alternatives[kind] as Schema<T>)
      : refusal;
  };
  return publishedAs(v.union(Object.values(alternatives)), v.lazy(choose));
}

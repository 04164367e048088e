/** Schemas for single values and lists, with messages that `issue.ts` can read. */
import * as v from 'valibot';
import { expected, type Message, message, type Path, type Schema } from './issue.ts';

/** Validates with `schema`, but appears as `published` in a JSON Schema, which cannot express code. */
export const publishedAs = <T>(published: Schema<unknown>, schema: Schema<T>): Schema<T> =>
  ({ ...published, '~run': (dataset, config) => schema['~run'](dataset, config) }) as Schema<T>;

/** Describes a value in the JSON Schema, but leaves reading it to other code. */
export const unchecked = (published: Schema<unknown>): Schema<unknown> => publishedAs(published, v.unknown());

/** Reports an issue with the value, or with a part of it. It does not throw, but the result is discarded. */
export type Report = (problem: Message, ...path: Path) => never;

/** Makes the result from a valid value, and checks what the schema cannot. */
export function convert<From, To>(
  schema: Schema<From>,
  make: (value: From, report: Report) => To,
): Schema<To> {
  return v.pipe(
    schema,
    v.rawTransform(({ dataset: { value }, addIssue, NEVER }) =>
      make(value, (problem, ...keys) => {
        const [first, ...others] = keys.map(
          (key) => ({ type: 'unknown', origin: 'value', input: value, key, value: undefined }) as const,
        );
        addIssue({ message: problem, path: first && [first, ...others] });
        return NEVER;
      }),
    ),
  );
}

/** A union that reports only the issues of the alternative that was meant. */
export const either = <A, B>(
  isFirst: (value: unknown) => boolean,
  first: Schema<A>,
  second: Schema<B>,
): Schema<A | B> =>
  publishedAs(
    v.union([first, second]),
    v.lazy((value): Schema<A | B> => (isFirst(value) ? first : second)),
  );

export const string: Schema<string> = v.string(message('schema.string'));
export const boolean: Schema<boolean> = v.boolean(message('schema.boolean'));

/** A string, or a number that YAML did not need quotes for. */
const textOr = (problem: Message): Schema<string> =>
  convert(v.union([v.string(), v.number()], problem), String);
export const text: Schema<string> = textOr(message('schema.string'));

export const nonBlankText = (problem: Message): Schema<string> =>
  convert(textOr(problem), (value, report) => (value.trim() === '' ? report(problem) : value));

export const scalar: Schema<string | number | boolean> = v.union(
  [v.string(), v.number(), v.boolean()],
  expected('text, a number, true or false'),
);

export const number = (
  min: number,
  max: number,
  problem = message('schema.number', { min, max }),
): Schema<number> => v.pipe(v.number(problem), v.minValue(min, problem), v.maxValue(max, problem));

export const integer = (
  min: number,
  max: number,
  problem = message('schema.integer', { min, max }),
): Schema<number> =>
  v.pipe(v.number(problem), v.integer(problem), v.minValue(min, problem), v.maxValue(max, problem));

export const notOneOf = (choices: readonly string[]): Message =>
  message('schema.oneOf', { choices: choices.join(', ') });

export const oneOf = <const T extends string>(
  choices: readonly T[],
  problem = notOneOf(choices),
): Schema<T> => v.picklist(choices, problem);

export const list = <T>(item: Schema<T>, problem = message('schema.list')): Schema<readonly T[]> =>
  v.array(item, problem);

/** The length is checked first, so that a huge list is refused at once. */
const withLengthMax = <T>(max: number, schema: Schema<T>): Schema<T> =>
  v.pipe(
    v.custom<unknown>(
      (value) => Array.isArray(value) && value.length <= max,
      message('schema.shortList', { max }),
    ),
    schema,
  );

export const listUpTo = <T>(max: number, item: Schema<T>): Schema<readonly T[]> =>
  publishedAs(v.pipe(v.array(item), v.maxLength(max)), withLengthMax(max, v.array(item)));

export const tuple = <const Items extends v.TupleItems>(
  ...items: Items
): Schema<v.InferOutput<v.TupleSchema<Items, undefined>>> => withLengthMax(items.length, v.tuple(items));

/** A list, or its only item without a list around it. */
export const oneOrMany = <T>(item: Schema<T>, many = list(item)): Schema<readonly T[]> =>
  publishedAs(
    v.union([item, many]),
    either(
      Array.isArray,
      many,
      convert(item, (value) => [value]),
    ),
  );

/** A format version, which may be in quotes. Undefined if it is not a whole number. */
export const versionOf = (value: unknown): number | undefined =>
  (typeof value === 'number' || typeof value === 'string') && /^\d+$/.test(String(value))
    ? Number(value)
    : undefined;

/** Copies an object by its schema. That checks its shape, and leaves out unknown fields and likely secrets. */
import { isObject, type JsonObject } from '../../kube/json/value.ts';
import { type Schema, schemaOf, type SchemaType } from '../../kube/kinds/schema.ts';
import { quantityError } from '../../kube/notation/quantity.ts';
import { memoizeByIdentity } from '../../base/collections/memo.ts';

const DISCARDED = new Set([
  'args',
  'command',
  'httpHeaders',
  'managedFields',
  'mountOptions',
  'options',
  'parameters',
  'volumeAttributes',
]);

/** Those that scheduling and the diagnosis read. Others can hold a copy of the manifest, with its environment. */
const KEPT_ANNOTATION =
  /^(?:(?:pv|volume|storageclass|deployment)(?:\.beta)?\.kubernetes\.io\/|kubernetes\.io\/(?:config\.mirror|limit-ranger)$)/;

export class ShapeError extends Error {
  /** `.spec.containers[0]`, built on the way up. */
  path = '';
}

function copyAt(step: string | number, value: unknown, type: SchemaType): unknown {
  try {
    return copy(value, type);
  } catch (error) {
    if (error instanceof ShapeError)
      error.path = (typeof step === 'number' ? `[${step}]` : `.${step}`) + error.path;
    throw error;
  }
}

function check(isValid: boolean): asserts isValid {
  if (!isValid) throw new ShapeError();
}

function copy(value: unknown, type: SchemaType): unknown {
  switch (type.is) {
    case 'ref':
      check(isObject(value));
      return redacted(value, schemaOf(type.name) as Schema);
    case 'list':
      check(Array.isArray(value));
      return value.map((item, i) => copyAt(i, item, type.of));
    case 'map':
      check(isObject(value));
      return Object.fromEntries(
        Object.entries(value).map(([key, item]) => [key, copyAt(key, item ?? '', type.of)]),
      );
    case 'int32':
    case 'int64':
    case 'number':
      check(Number.isFinite(value));
      return value;
    case 'boolean':
      check(typeof value === 'boolean');
      return value;
    case 'any':
      return undefined;
    default:
      check(
        typeof value !== 'object' && (type.is !== 'quantity' || quantityError(String(value)) === undefined),
      );
      return type.is === 'intOrString' ? value : String(value);
  }
}

/** As in Go, these fields get an empty value if they are absent. */
const emptyFieldsOf = memoizeByIdentity(({ fields }: Schema) =>
  [...fields.values()].flatMap(({ name, type, isRequired }) => {
    const empty = type.is === 'ref' ? {} : type.is === 'list' ? [] : type.is === 'string' ? '' : undefined;
    return (isRequired || name === 'spec') && empty !== undefined ? [{ name, type, empty }] : [];
  }),
);

const keptAnnotations = (all: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(all).filter(([key]) => KEPT_ANNOTATION.test(key)));

/** Throws a ShapeError if a field has the wrong type. */
export function redacted(object: JsonObject, schema: Schema): Record<string, unknown> {
  const result: Record<string, unknown> = {};
  for (const name in object) {
    const type = schema.fields.get(name)?.type;
    const value = object[name];
    if (type === undefined || value === null || DISCARDED.has(name)) continue;
    if (name === 'value' && schema.name === 'core/v1.EnvVar') continue;
    result[name] = copyAt(
      name,
      name === 'annotations' && isObject(value) ? keptAnnotations(value) : value,
      type,
    );
  }
  for (const { name, type, empty } of emptyFieldsOf(schema)) result[name] ??= copy(empty, type);
  return result;
}

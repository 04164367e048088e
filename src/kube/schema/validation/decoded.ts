/**
 * What Go's decoder keeps of a body: the fields that a kind has. `null` leaves a field as it was, which is unset; in a list or a map it is the zero value.
 * Quantities are text.
 */
import { schemaOf, type Schema, type SchemaType } from '../../kinds/schema.ts';
import { isObject, type JsonObject } from '../../json/value.ts';

const ZEROS: Readonly<Partial<Record<SchemaType['is'], unknown>>> = {
  string: '',
  bytes: '',
  quantity: '0',
  int32: 0,
  int64: 0,
  number: 0,
  intOrString: 0,
  boolean: false,
  ref: {},
  list: [],
  map: {},
};

export function decodedObject(object: JsonObject, schema: Schema | undefined): JsonObject {
  if (schema === undefined || schema.fields.size === 0) return object;
  const entries = Object.entries(object).flatMap(([key, value]): [string, unknown][] => {
    const field = schema.fields.get(key);
    const isUnset = value === null && field?.type.is !== 'any';
    return field === undefined || isUnset ? [] : [[key, decodedValue(value, field.type)]];
  });
  return Object.fromEntries(entries);
}

function decodedValue(value: unknown, type: SchemaType): unknown {
  if (value === null) return ZEROS[type.is] ?? null;
  if (type.is === 'quantity') return String(value);
  if (type.is === 'ref') return isObject(value) ? decodedObject(value, schemaOf(type.name)) : value;
  if (type.is === 'list')
    return Array.isArray(value) ? value.map((item) => decodedValue(item, type.of)) : value;
  if (type.is === 'map' && isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, decodedValue(item, type.of)]));
  return value;
}

/** Objects as they come out of Go's structs: what is empty there before anything is set, and what is left out again. */
import {
  type Schema,
  type SchemaField,
  schemaOf,
  schemaOfKind,
  type SchemaType,
} from '../../kinds/schema.ts';
import { decodedObject } from '../../schema/validation/decoded.ts';
import { isObject, type JsonObject, type KubeObject } from '../../json/value.ts';

/** Types that stand in others themselves, where most are pointers that may be missing. */
const STRUCT = /(Spec|Status|Strategy|ObjectMeta)$/;

function zeroOf({ type, isRequired }: SchemaField): unknown {
  if (type.is === 'ref' && STRUCT.test(type.name)) return zeroFields(schemaOf(type.name));
  return isRequired && (type.is === 'ref' || type.is === 'list' || type.is === 'map') ? null : undefined;
}

function zeroFields(schema: Schema | undefined): JsonObject {
  return Object.fromEntries(
    [...(schema?.fields ?? [])].flatMap(([name, field]) => {
      const zero = zeroOf(field);
      return zero === undefined ? [] : [[name, zero]];
    }),
  );
}

/** An object of a kind in which nothing is set yet. */
export function emptyObject(apiVersion: string, kind: string): KubeObject {
  return { ...zeroFields(schemaOfKind(apiVersion, kind)), apiVersion, kind, metadata: {} };
}

const isEmpty = (value: unknown) =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0;

function tidied(value: unknown, type: SchemaType): unknown {
  if (type.is === 'ref' && isObject(value)) return tidyFields(value, schemaOf(type.name));
  if (type.is === 'list' && Array.isArray(value)) return value.map((item) => tidied(item, type.of));
  return value;
}

function tidyFields(object: JsonObject, schema: Schema | undefined): JsonObject {
  if (schema === undefined || schema.fields.size === 0) return object;
  return Object.fromEntries(
    Object.entries(object).flatMap(([name, value]) => {
      const field = schema.fields.get(name);
      if (field === undefined) return [[name, value]];
      const isLeftOut =
        (field.type.is === 'list' || field.type.is === 'map') && !field.isRequired && isEmpty(value);
      return isLeftOut ? [] : [[name, tidied(value, field.type)]];
    }),
  );
}

/** An object of a built-in kind as Go reads and writes it: without nulls, and without lists and maps that are empty. */
export function goRoundTrip(object: KubeObject): KubeObject {
  const schema = schemaOfKind(object.apiVersion, object.kind);
  return tidyFields(decodedObject(object, schema), schema) as KubeObject;
}

/**
 * Errors in converting an unstructured object to its typed form. A strategic merge patch fails here, not in
 * the JSON decoder, and with different messages. Models apimachinery runtime/converter.go.
 */
import { lookupTable } from '../../../base/lookup.ts';
import { schemaOf, schemaOfKind, type Schema, type SchemaType } from '../../kinds/schema.ts';
import { isObject, type JsonObject, type KubeObject } from '../../json/value.ts';
import { decodeReport } from './decode.ts';

/** Go's name for the kind of a value that came from JSON. */
function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'slice';
  if (typeof value === 'object') return 'map';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

const GO_NAMES: Readonly<Record<string, string>> = lookupTable({
  string: 'string',
  int32: 'int32',
  int64: 'int64',
  boolean: 'bool',
});

/** Go converts between numbers, and numbers to texts; that it will not do so here is said in other words than that it cannot. */
function scalarProblem(value: unknown, wanted: string): string | undefined {
  const given = kindOf(value);
  const isNumber = typeof value === 'number';
  if (given === wanted || (given === 'int64' && wanted === 'int32')) return undefined;
  return isNumber && wanted !== 'bool'
    ? `cannot convert ${given} to ${wanted}`
    : `unrecognized type: ${wanted}`;
}

function valueProblem(value: unknown, type: SchemaType): string | undefined {
  if (value === null || value === undefined) return undefined;
  if (type.is === 'list')
    return Array.isArray(value)
      ? firstOf(value, (item) => valueProblem(item, type.of))
      : `cannot restore slice from ${kindOf(value)}`;
  if (type.is === 'map')
    return isObject(value)
      ? firstOf(Object.values(value), (item) => valueProblem(item, type.of))
      : `cannot restore map from ${kindOf(value)}`;
  if (type.is === 'ref')
    return isObject(value)
      ? objectProblem(value, schemaOf(type.name))
      : `cannot restore struct from: ${kindOf(value)}`;
  const wanted = GO_NAMES[type.is];
  return wanted === undefined ? undefined : scalarProblem(value, wanted);
}

function firstOf<T>(items: Iterable<T>, problemOf: (item: T) => string | undefined): string | undefined {
  for (const item of items) {
    const problem = problemOf(item);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const objectProblem = (object: JsonObject, schema: Schema | undefined): string | undefined =>
  firstOf(schema?.fields.values() ?? [], ({ name, type }) => valueProblem(object[name], type));

/** The first field that does not fit its kind; undefined when all do, or when only the JSON decoder knows better. */
export const fromUnstructuredError = (
  object: JsonObject,
  apiVersion: string,
  kind: string,
): string | undefined => objectProblem(object, schemaOfKind(apiVersion, kind));

/** As Go prints a GroupVersionKind: `/v1, Kind=Pod`. */
export const groupVersionKindText = ({ apiVersion, kind }: KubeObject): string =>
  `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;

/** Why a merged object cannot become a typed one. Models runtime/scheme.go unstructuredToTyped. */
export function conversionError(object: KubeObject): string | undefined {
  const { apiVersion, kind } = object;
  const { error } = decodeReport(object, apiVersion, kind);
  if (error === undefined) return undefined;
  const cause = fromUnstructuredError(object, apiVersion, kind) ?? error;
  return `unable to convert unstructured object to ${groupVersionKindText(object)}: ${cause}`;
}

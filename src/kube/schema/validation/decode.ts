/** What Go's decoder says of a body: wrong types stop it at once, unknown fields are collected for strict validation. */
import { base64Error } from '../../../base/encoding/base64.ts';
import { lookupTable } from '../../../base/lookup.ts';
import {
  schemaOf,
  schemaOfKind,
  type Schema,
  type SchemaField,
  type SchemaType,
} from '../../kinds/schema.ts';
import { RFC_3339, RFC_3339_MICRO, timeParseError } from './time-error.ts';
import { quantityError } from '../../notation/quantity.ts';
import { parseTimeUs } from '../../notation/time.ts';
import { isObject, type JsonObject } from '../../json/value.ts';

interface WrongType {
  readonly path: string;
  readonly type: string;
}

/** What is wrong with a body. */
export interface DecodeReport {
  /** The first type that does not fit, in the decoder's words. */
  readonly error: string | undefined;
  /** Set if `error` is about a value of another JSON type. The path has no indices. */
  readonly wrongType?: WrongType;
  /** Paths of fields that the kind does not have, such as `spec.foo`. */
  readonly unknownFields: readonly string[];
  /** Whether Go would write a value in another form: `null`, or a quantity that is a number. */
  readonly isLoose: boolean;
}

/** A string is about a value of the right type that cannot be parsed. */
type Problem = string | { readonly error: string; readonly wrongType: WrongType };

interface Walk {
  error: Problem | undefined;
  isLoose: boolean;
  readonly unknown: string[];
  readonly lookup: typeof schemaOf;
}

/** Names of the Go types where they differ from the JSON ones. */
const GO_SCALARS: Readonly<Record<string, string>> = lookupTable({
  string: 'string',
  int32: 'int32',
  int64: 'int64',
  number: 'float64',
  boolean: 'bool',
  bytes: '[]uint8',
});

function goTypeOf(type: SchemaType): string {
  switch (type.is) {
    case 'list':
      return `[]${goTypeOf(type.of)}`;
    case 'map':
      return `map[string]${goTypeOf(type.of)}`;
    case 'ref': {
      const dot = type.name.lastIndexOf('.');
      const path = type.name.slice(0, dot);
      return `${path.slice(path.lastIndexOf('/') + 1)}.${type.name.slice(dot + 1)}`;
    }
    default:
      return GO_SCALARS[type.is] ?? type.is;
  }
}

export function jsonTypeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'bool';
  return typeof value;
}

const INT32_MAX = 2_147_483_647;

function mismatch(value: unknown, type: SchemaType, owner: Schema, goPath: string): Problem {
  const what =
    typeof value === 'number' && (type.is === 'int32' || type.is === 'int64')
      ? `number ${value}`
      : jsonTypeOf(value);
  const struct = owner.name.slice(owner.name.lastIndexOf('.') + 1);
  return {
    error: `json: cannot unmarshal ${what} into Go struct field ${struct}.${goPath} of type ${goTypeOf(type)}`,
    wrongType: { path: goPath, type: jsonTypeOf(value) },
  };
}

function timeError(value: string): string | undefined {
  return parseTimeUs(value) === undefined ? timeParseError(value, RFC_3339) : undefined;
}

/** MicroTime wants exactly six digits behind the point. */
function microTimeError(value: string): string | undefined {
  const isValid = parseTimeUs(value) !== undefined && /:\d\d\.\d{6}\D/.test(value);
  return isValid ? undefined : timeParseError(value, RFC_3339_MICRO);
}

function scalarError(value: unknown, type: SchemaType, owner: Schema, goPath: string): Problem | undefined {
  switch (type.is) {
    case 'string':
      return typeof value === 'string' ? undefined : mismatch(value, type, owner, goPath);
    case 'boolean':
      return typeof value === 'boolean' ? undefined : mismatch(value, type, owner, goPath);
    case 'int32':
    case 'int64':
      return typeof value === 'number' &&
        Number.isInteger(value) &&
        (type.is === 'int64' || Math.abs(value) <= INT32_MAX + 1)
        ? undefined
        : mismatch(value, type, owner, goPath);
    case 'number':
      return typeof value === 'number' ? undefined : mismatch(value, type, owner, goPath);
    case 'quantity':
      return typeof value === 'string' || typeof value === 'number'
        ? quantityError(String(value))
        : quantityError('');
    case 'time':
      return typeof value === 'string' ? timeError(value) : mismatch(value, { is: 'string' }, owner, goPath);
    case 'microTime':
      return typeof value === 'string'
        ? microTimeError(value)
        : mismatch(value, { is: 'string' }, owner, goPath);
    case 'intOrString':
      return typeof value === 'string' || typeof value === 'number'
        ? undefined
        : mismatch(value, { is: 'int32' }, owner, goPath);
    case 'bytes':
      return typeof value === 'string' ? base64Error(value) : mismatch(value, type, owner, goPath);
    default:
      return undefined;
  }
}

/** Whether the decoder accepts a value for a type that is no object, list or map. */
export const isDecodable = (value: unknown, type: SchemaType, owner: Schema): boolean =>
  scalarError(value, type, owner, '') === undefined;

/** Checks one value. `path` names fields as strict errors do, with indices; `goPath` as Go's decoder does, without. */
function walkValue(
  value: unknown,
  type: SchemaType,
  owner: Schema,
  path: string,
  goPath: string,
  walk: Walk,
): void {
  if (value === null || (type.is === 'quantity' && typeof value === 'number')) walk.isLoose = true;
  if (value === null || value === undefined || walk.error !== undefined) return;
  if (type.is === 'ref') {
    if (!isObject(value)) walk.error = mismatch(value, type, owner, goPath);
    else walkObject(value, walk.lookup(type.name), path, goPath, walk);
  } else if (type.is === 'list') {
    if (!Array.isArray(value)) walk.error = mismatch(value, type, owner, goPath);
    else
      for (let i = 0; i < value.length; i += 1)
        walkValue(value[i], type.of, owner, `${path}[${i}]`, goPath, walk);
  } else if (type.is === 'map') {
    if (!isObject(value)) walk.error = mismatch(value, type, owner, goPath);
    else for (const key in value) walkValue(value[key], type.of, owner, `${path}.${key}`, goPath, walk);
  } else walk.error ??= scalarError(value, type, owner, goPath);
}

function walkObject(
  object: JsonObject,
  schema: Schema | undefined,
  path: string,
  goPath: string,
  walk: Walk,
): void {
  if (schema === undefined) return;
  for (const key in object) {
    const field: SchemaField | undefined = schema.fields.get(key);
    const here = path === '' ? key : `${path}.${key}`;
    if (field === undefined) walk.unknown.push(here);
    else walkValue(object[key], field.type, schema, here, goPath === '' ? key : `${goPath}.${key}`, walk);
  }
}

function reportOf({ error, unknown, isLoose }: Walk): DecodeReport {
  return typeof error === 'object'
    ? { ...error, unknownFields: unknown, isLoose }
    : { error, unknownFields: unknown, isLoose };
}

/** Checks a body against its kind. A kind without a schema passes. */
export function decodeReport(object: JsonObject, apiVersion: string, kind: string): DecodeReport {
  const walk: Walk = { error: undefined, isLoose: false, unknown: [], lookup: schemaOf };
  walkObject(object, schemaOfKind(apiVersion, kind), '', '', walk);
  return reportOf(walk);
}

/** Checks an object of a type outside the API, such as a component's configuration. */
export function decodeReportAs(object: JsonObject, type: string, lookup: typeof schemaOf): DecodeReport {
  const walk: Walk = { error: undefined, isLoose: false, unknown: [], lookup };
  walkObject(object, lookup(type), '', '', walk);
  return reportOf(walk);
}

/** Checks the metadata of an object alone, as it is read where the rest has a schema of its own. */
export function metadataReport(metadata: JsonObject): DecodeReport {
  const walk: Walk = { error: undefined, isLoose: false, unknown: [], lookup: schemaOf };
  walkObject(metadata, schemaOf('meta/v1.ObjectMeta'), 'metadata', '', walk);
  return reportOf(walk);
}

/** Paths of the fields that a kind does not have. */
export function unknownFields(object: JsonObject, schema: Schema): readonly string[] {
  const walk: Walk = { error: undefined, isLoose: false, unknown: [], lookup: schemaOf };
  walkObject(object, schema, '', '', walk);
  return walk.unknown;
}

/** `strict decoding error: unknown field "spec.foo", unknown field "x"`. */
export function strictErrorText(paths: readonly string[]): string {
  return `strict decoding error: ${paths.map((path) => `unknown field "${path}"`).join(', ')}`;
}

/** The message of the 400 that a body answers which its kind cannot hold. */
export function cannotHandleText(apiVersion: string, kind: string, problem: string): string {
  const version = apiVersion.slice(apiVersion.lastIndexOf('/') + 1);
  return `${kind} in version "${version}" cannot be handled as a ${kind}: ${problem}`;
}

/** What a schema has against a value, in the server's words. Models kube-openapi pkg/validation/validate and apiextensions-apiserver pkg/apiserver/validation. */
import { ownValue } from '../../../base/lookup.ts';
import { matchesRegexp } from '../../../base/go/regexp.ts';
import {
  type FieldError,
  invalidValue,
  requiredValue,
  tooLongValue,
  tooManyValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { goJson } from '../../json/go-json.ts';
import { isKnownFormat, isNamedFormat } from '../../notation/schema-formats.ts';
import { isObject, jsonEqual, type JsonObject } from '../../json/value.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

/** `matched` counts what held: of several schemas that all fail, the one that came furthest tells why. */
interface Result {
  readonly errors: FieldError[];
  matched: number;
}

/** Where the value stands, and what stood there before an update, as far as that can be told. */
interface ValueContext {
  readonly path: string;
  readonly prefix: string;
  readonly old: { readonly value: unknown } | undefined;
}

const NOWHERE = '<nil>';

/** How errors name a field. */
function fieldOf({ path, prefix }: ValueContext): string {
  const plain = path.replace(/^\./, '');
  if (plain === '') return prefix === '' ? NOWHERE : prefix;
  return prefix === '' ? plain : `${prefix}.${plain}`;
}

const plainError = ({ prefix }: ValueContext, message: string): FieldError => ({
  reason: 'FieldValueInvalid',
  message: `Invalid value: "": ${message}`,
  field: prefix === '' ? NOWHERE : prefix,
});

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

function typesOf(schema: JsonSchema): readonly string[] {
  if (schema['x-kubernetes-int-or-string'] === true) return ['integer', 'string'];
  return schema.type ? [schema.type] : [];
}

function wrongType(place: ValueContext, wanted: string, given: string): FieldError {
  return {
    reason: 'FieldValueTypeInvalid',
    message: `Invalid value: ${JSON.stringify(given)}: ${place.path} in body must be of type ${wanted}: ${JSON.stringify(given)}`,
    field: fieldOf(place),
  };
}

/** The format of a schema, if it is one that goes with its type. */
function formatOf({ format = '', type = '' }: JsonSchema): string {
  if (type === '' || type === 'string') return isKnownFormat(format) ? format : '';
  if (type === 'integer') return ['int32', 'int64'].includes(format) ? format : '';
  return type === 'number' && ['float', 'double'].includes(format) ? format : '';
}

function checkType(value: unknown, schema: JsonSchema, place: ValueContext, out: FieldError[]): void {
  const types = typesOf(schema);
  const given = typeOf(value);
  if (types.length === 0 || types.includes(given)) return;
  if (given === 'null' && schema.nullable === true) return;
  if (given === 'integer' && types.includes('number')) return;
  const isText = given === 'string' || given === 'array';
  if (isText && formatOf(schema) !== '' && !types.includes('number') && !types.includes('integer')) return;
  out.push(wrongType(place, types.join(','), given));
}

type Bounds = readonly [
  limit: number | undefined,
  isBeyond: (value: number, limit: number) => boolean,
  words: string,
];

function checkNumber(value: number, schema: JsonSchema, place: ValueContext, out: FieldError[]): void {
  const { path } = place;
  const complain = (words: string) =>
    out.push(invalidValue(fieldOf(place), value, `${path} in body should be ${words}`));
  const format = formatOf(schema);
  const isSmall = format === 'int32' && (value > 2147483647 || value < -2147483648);
  if (schema.type === 'integer' && (!Number.isInteger(value) || isSmall)) {
    const wanted = format === '' ? '(default format)' : `with format ${format}`;
    out.push(plainError(place, `Checked value must be of type integer ${wanted} in ${path}`));
  }
  const { multipleOf, maximum, minimum, exclusiveMaximum, exclusiveMinimum } = schema;
  if (multipleOf !== undefined && !isMultiple(value, multipleOf)) complain(`a multiple of ${multipleOf}`);
  const bounds: readonly Bounds[] = [
    [
      minimum,
      (v, min) => v < min || (exclusiveMinimum === true && v === min),
      exclusiveMinimum ? 'greater than' : 'greater than or equal to',
    ],
    [
      maximum,
      (v, max) => v > max || (exclusiveMaximum === true && v === max),
      exclusiveMaximum ? 'less than' : 'less than or equal to',
    ],
  ];
  for (const [limit, isBeyond, words] of bounds)
    if (limit !== undefined && isBeyond(value, limit)) complain(`${words} ${limit}`);
}

function isMultiple(value: number, factor: number): boolean {
  const times = factor < 1 ? (1 / factor) * value : value / factor;
  return Math.abs(times - Math.round(times)) < 1e-9;
}

/** Of several things that are wrong with a text only the first is told. */
function checkText(value: string, schema: JsonSchema, place: ValueContext, out: FieldError[]): void {
  const { maxLength, minLength, pattern } = schema;
  const field = fieldOf(place);
  const { length } = Array.from(value);
  const complain = (words: string) =>
    out.push(invalidValue(field, value, `${place.path} in body should ${words}`));
  if (maxLength !== undefined && length > maxLength) out.push(tooLongValue(field, maxLength));
  else if (minLength !== undefined && length < minLength) complain(`be at least ${minLength} chars long`);
  else if (pattern && !matchesRegexp(pattern, value)) complain(`match '${pattern}'`);
  const format = formatOf(schema);
  if (format !== '' && !isNamedFormat(format, value)) out.push(wrongType(place, format, value));
}

function checkEnum(
  value: unknown,
  { enum: values }: JsonSchema,
  place: ValueContext,
  out: FieldError[],
): void {
  if (values === undefined || values.length === 0 || values.some((one) => jsonEqual(one, value))) return;
  const texts = values.map((one) => (typeof one === 'string' ? one : goJson(one)));
  out.push(unsupportedValue(fieldOf(place), value, texts));
}

const keysOf = (item: unknown, keys: readonly string[]) =>
  goJson(keys.map((key) => (isObject(item) ? item[key] : undefined) ?? null));

/** The element that an element was before: only lists by keys can tell. */
function oldItem(item: unknown, { old }: ValueContext, schema: JsonSchema): ValueContext['old'] {
  const before = old?.value;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (!Array.isArray(before) || schema['x-kubernetes-list-type'] !== 'map') return undefined;
  const key = keysOf(item, keys);
  const found = (before as readonly unknown[]).find((one) => keysOf(one, keys) === key);
  return found === undefined ? undefined : { value: found };
}

function oldField(name: string, { old }: ValueContext): ValueContext['old'] {
  const before = old?.value;
  return isObject(before) && Object.hasOwn(before, name) ? { value: before[name] } : undefined;
}

function merge(into: Result, from: Result): void {
  into.errors.push(...from.errors);
  into.matched += from.matched;
}

function checkList(list: readonly unknown[], schema: JsonSchema, place: ValueContext, out: Result): void {
  const items = itemsOf(schema);
  if (items !== undefined)
    list.forEach((item, i) =>
      merge(
        out,
        check(item, items, { ...place, path: `${place.path}[${i}]`, old: oldItem(item, place, schema) }),
      ),
    );
  const { minItems, maxItems } = schema;
  const field = fieldOf(place);
  if (minItems !== undefined && list.length < minItems)
    out.errors.push(
      invalidValue(field, list.length, `${place.path} in body should have at least ${minItems} items`),
    );
  if (maxItems !== undefined && list.length > maxItems)
    out.errors.push(tooManyValue(field, list.length, maxItems));
}

function checkObject(object: JsonObject, schema: JsonSchema, place: ValueContext, out: Result): void {
  const { minProperties, maxProperties, properties = {}, required = [] } = schema;
  const field = fieldOf(place);
  const count = Object.keys(object).length;
  if (minProperties !== undefined && count < minProperties)
    out.errors.push(
      invalidValue(field, count, `${place.path} in body should have at least ${minProperties} properties`),
    );
  if (maxProperties !== undefined && count > maxProperties)
    out.errors.push(tooManyValue(field, count, maxProperties));
  const rest = additionalOf(schema);
  for (const name in object) {
    const isNamed = Object.hasOwn(properties, name);
    const inner = isNamed ? properties[name] : rest;
    if (inner === undefined) continue;
    const path = place.path === '' && isNamed ? name : `${place.path}.${name}`;
    merge(out, check(ownValue(object, name), inner, { ...place, path, old: oldField(name, place) }));
  }
  for (const name of required)
    if (ownValue(object, name) === undefined)
      out.errors.push(requiredValue(fieldOf({ ...place, path: `${place.path}.${name}` })));
}

/** The failure that came furthest, of schemas of which none held. */
function bestOf(results: readonly Result[]): Result | undefined {
  return results.reduce<Result | undefined>(
    (best, one) => (best === undefined || one.matched > best.matched ? one : best),
    undefined,
  );
}

function checkChoices(value: unknown, schema: JsonSchema, place: ValueContext, out: Result): void {
  const run = (schemas: readonly JsonSchema[] = []) => schemas.map((one) => check(value, one, place));
  const holds = (result: Result) => result.errors.length === 0;
  const name = JSON.stringify(place.path);
  const complain = (message: string) => out.errors.push(plainError(place, `${name} ${message}`));
  const any = run(schema.anyOf);
  if (any.length > 0 && !any.some(holds)) {
    complain('must validate at least one schema (anyOf)');
    merge(out, bestOf(any) as Result);
  }
  const one = run(schema.oneOf);
  const valid = one.filter(holds).length;
  if (one.length > 0 && valid !== 1) {
    const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`;
    complain(`must validate one and only one schema (oneOf). ${found}`);
    if (valid === 0) merge(out, bestOf(one) as Result);
  }
  const all = run(schema.allOf);
  for (const result of all) merge(out, result);
  if (!all.every(holds))
    complain(`must validate all the schemas (allOf)${all.some(holds) ? '' : '. None validated'}`);
  if (schema.not !== undefined && holds(check(value, schema.not, place)))
    complain('must not validate the schema (not)');
}

function check(value: unknown, schema: JsonSchema, place: ValueContext): Result {
  const out: Result = { errors: [], matched: 1 };
  checkType(value, schema, place, out.errors);
  if (value !== null) {
    checkChoices(value, schema, place, out);
    if (typeof value === 'string') checkText(value, schema, place, out.errors);
    if (typeof value === 'number') checkNumber(value, schema, place, out.errors);
    if (Array.isArray(value)) checkList(value, schema, place, out);
  }
  checkEnum(value, schema, place, out.errors);
  if (isObject(value)) checkObject(value, schema, place, out);
  // What was wrong before and did not change may stay so.
  if (out.errors.length > 0 && place.old !== undefined && jsonEqual(place.old.value, value))
    out.errors.length = 0;
  return out;
}

/** All complaints about a value. `old` is what stood there before an update; `prefix` names the field that the value is. */
export function validateBySchema(
  value: unknown,
  schema: JsonSchema,
  old: unknown,
  prefix = '',
): readonly FieldError[] {
  return check(value, schema, { path: '', prefix, old: old === undefined ? undefined : { value: old } })
    .errors;
}

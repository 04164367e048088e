/**
 * Validates which keywords a CustomResourceDefinition's schema may use. Models
 * ValidateCustomResourceDefinitionOpenAPISchema in apis/apiextensions/validation/validation.go.
 */
import { ownValue } from '../../../base/lookup.ts';
import {
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const UNSUPPORTED = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'];
const META = new Set(['metadata', 'kind', 'apiVersion']);
const LIST_TYPES = ['atomic', 'set', 'map'];
const MAP_TYPES = ['atomic', 'granular'];

/** `noDefaults` says why none may stand here. */
interface SchemaContext {
  readonly path: string;
  readonly isRoot: boolean;
  readonly inMeta: boolean;
  readonly noDefaults: string;
}

function checkKeywords(
  schema: JsonSchema,
  { path, noDefaults, inMeta }: SchemaContext,
  out: FieldError[],
): void {
  const { type } = schema;
  if (type && !TYPES.includes(type)) out.push(unsupportedValue(`${path}.type`, type, TYPES));
  if (schema.default !== undefined && noDefaults !== '')
    out.push(forbiddenValue(`${path}.default`, `must not be set ${noDefaults}`));
  for (const word of UNSUPPORTED)
    if (schema[word] !== undefined) out.push(forbiddenValue(`${path}.${word}`, `${word} is not supported`));
  if (type === 'null')
    out.push(forbiddenValue(`${path}.type`, 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(schema.items))
    out.push(forbiddenValue(`${path}.items`, 'items must be a schema object and not an array'));
  if (inMeta && schema['x-kubernetes-embedded-resource'] === true)
    out.push(
      forbiddenValue(`${path}.x-kubernetes-embedded-resource`, 'must not be used inside of resource meta'),
    );
  if (schema.uniqueItems === true)
    out.push(
      forbiddenValue(
        `${path}.uniqueItems`,
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    );
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    out.push(
      invalidValue(`${path}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined'),
    );
  if (schema.additionalProperties !== undefined && schema.additionalProperties !== true && schema.properties)
    out.push(
      forbiddenValue(
        `${path}.additionalProperties`,
        'additionalProperties and properties are mutual exclusive',
      ),
    );
}

/** `x-kubernetes-map-type` goes with objects, `x-kubernetes-list-type` with lists. */
function lookAtMerging(schema: JsonSchema, path: string, out: FieldError[]): void {
  const type = schema.type ?? '';
  for (const [word, wanted, values] of [
    ['x-kubernetes-map-type', 'object', MAP_TYPES],
    ['x-kubernetes-list-type', 'array', LIST_TYPES],
  ] as const) {
    const value = schema[word];
    if (value === undefined) continue;
    const detail = `must be ${wanted} if ${word} is specified`;
    if (type !== wanted)
      out.push(
        type === '' ? requiredValue(`${path}.type`, detail) : invalidValue(`${path}.type`, type, detail),
      );
    if (!(values as readonly string[]).includes(value))
      out.push(unsupportedValue(`${path}.${word}`, value, values));
  }
}

function lookAtSet(schema: JsonSchema, path: string, out: FieldError[]): void {
  const items = itemsOf(schema);
  const atomic = 'must be atomic as item of a list with x-kubernetes-list-type=set';
  const [list, map] = [items?.['x-kubernetes-list-type'], items?.['x-kubernetes-map-type']];
  if (items?.type === 'array' && list !== undefined && list !== 'atomic')
    out.push(invalidValue(`${path}.items.x-kubernetes-list-type`, list, atomic));
  if (items?.type === 'object' && map !== 'atomic')
    out.push(invalidValue(`${path}.items.x-kubernetes-map-type`, list ?? null, atomic));
}

function lookAtKey(
  key: string,
  items: JsonSchema,
  keys: readonly string[],
  path: string,
  out: FieldError[],
): void {
  const property = ownValue(items.properties, key);
  const at = `${path}.items.properties[${key}]`;
  if (property === undefined) {
    out.push(
      invalidValue(
        `${path}.x-kubernetes-list-map-keys`,
        keys,
        'entries must all be names of item properties',
      ),
    );
    return;
  }
  if (property.type === 'array' || property.type === 'object')
    out.push(
      invalidValue(
        `${at}.type`,
        items.type,
        "must be a scalar type if parent array's x-kubernetes-list-type is map",
      ),
    );
  if (!items.required?.includes(key) && property.default === undefined)
    out.push(
      requiredValue(
        `${at}.default`,
        'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
      ),
    );
  if (property.nullable === true)
    out.push(
      forbiddenValue(
        `${at}.nullable`,
        'this property is in x-kubernetes-list-map-keys, so it cannot be nullable',
      ),
    );
}

function lookAtMap(schema: JsonSchema, path: string, out: FieldError[]): void {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const items = itemsOf(schema);
  if (keys.length === 0)
    out.push(
      requiredValue(
        `${path}.x-kubernetes-list-map-keys`,
        'must not be empty if x-kubernetes-list-type is map',
      ),
    );
  if (items === undefined)
    out.push(requiredValue(`${path}.items`, 'must have a schema if x-kubernetes-list-type is map'));
  else if (items.type !== 'object')
    out.push(
      invalidValue(
        `${path}.items.type`,
        items.type ?? '',
        "must be object if parent array's x-kubernetes-list-type is map",
      ),
    );
  else for (const key of keys) lookAtKey(key, items, keys, path, out);
  if (new Set(keys).size < keys.length)
    out.push(invalidValue(`${path}.x-kubernetes-list-map-keys`, keys, 'must not contain duplicate entries'));
}

function lookAtList(schema: JsonSchema, path: string, out: FieldError[]): void {
  const type = schema['x-kubernetes-list-type'];
  const detail = 'must be map if x-kubernetes-list-map-keys is non-empty';
  if (schema['x-kubernetes-list-map-keys']?.length && type !== 'map')
    out.push(
      type === undefined
        ? requiredValue(`${path}.x-kubernetes-list-type`, detail)
        : invalidValue(`${path}.x-kubernetes-list-type`, type, detail),
    );
  if (type === 'set') lookAtSet(schema, path, out);
  if (type === 'map') lookAtMap(schema, path, out);
  if ((type === 'set' || type === 'map') && itemsOf(schema)?.nullable === true)
    out.push(
      forbiddenValue(`${path}.items.nullable`, `cannot be nullable when x-kubernetes-list-type is ${type}`),
    );
}

function walk(schema: JsonSchema, place: SchemaContext, out: FieldError[]): void {
  const { path, isRoot, inMeta } = place;
  const below = (part: string, more: Partial<SchemaContext> = {}): SchemaContext => ({
    ...place,
    ...more,
    path: path + part,
    isRoot: false,
  });
  checkKeywords(schema, place, out);
  const rest = additionalOf(schema);
  if (rest !== undefined)
    walk(
      rest,
      below(
        '.additionalProperties',
        inMeta ? { noDefaults: 'inside additionalProperties applying to object metadata' } : {},
      ),
      out,
    );
  const isResource = isRoot || schema['x-kubernetes-embedded-resource'] === true;
  for (const [name, inner] of Object.entries(schema.properties ?? {})) {
    const meta = isResource && META.has(name);
    const noDefaults = isRoot && meta ? `in top-level ${name}` : place.noDefaults;
    walk(inner, below(`.properties[${name}]`, { inMeta: inMeta || meta, noDefaults }), out);
  }
  if (schema.not !== undefined) walk(schema.not, below('.not'), out);
  for (const word of ['allOf', 'oneOf', 'anyOf'] as const)
    schema[word]?.forEach((one, i) => walk(one, below(`.${word}[${i}]`), out));
  const items = itemsOf(schema);
  if (items !== undefined) walk(items, below('.items'), out);
  lookAtMerging(schema, path, out);
  lookAtList(schema, path, out);
}

/** Complaints about words of a schema that the server does not take, or not in this place. */
export function validateSchemaKeywords(schema: JsonSchema, path: string): readonly FieldError[] {
  const out: FieldError[] = [];
  walk(schema, { path, isRoot: true, inMeta: false, noDefaults: '' }, out);
  return out;
}

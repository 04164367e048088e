/** Whether a schema is structural: every field has a type where it stands, and conditions say only what values have to be. Models pkg/apiserver/schema/validation.go. */
import { ownValue } from '../../../base/lookup.ts';
import { regexpError } from '../../../base/go/regexp.ts';
import {
  type FieldError,
  fieldErrorText,
  forbiddenValue,
  invalidValue,
  requiredValue,
} from '../../api/field-error.ts';
import { jsonEqual } from '../../json/value.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

type Level = 'root' | 'item' | 'field';

const NO_TYPE: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};
const INT_OR_STRING: readonly JsonSchema[] = [{ type: 'integer' }, { type: 'string' }];
const isIntOrString = (schemas: readonly JsonSchema[] | undefined) => jsonEqual(schemas, INT_OR_STRING);

/** What a schema inside of a condition may not say, and how it is told. */
const FORBIDDEN: readonly (readonly [word: string, detail: string])[] = [
  ['type', 'must be empty to be structural'],
  ['additionalProperties', 'must be undefined to be structural'],
  ['default', 'must be undefined to be structural'],
  ['title', 'must be empty to be structural'],
  ['description', 'must be empty to be structural'],
  ['nullable', 'must be false to be structural'],
  ['x-kubernetes-preserve-unknown-fields', 'must be false to be structural'],
  ['x-kubernetes-embedded-resource', 'must be false to be structural'],
  ['x-kubernetes-int-or-string', 'must be false to be structural'],
  ['x-kubernetes-list-map-keys', 'must be empty to be structural'],
  ['x-kubernetes-list-type', 'must be undefined to be structural'],
  ['x-kubernetes-map-type', 'must be undefined to be structural'],
  ['x-kubernetes-validations', 'must be empty to be structural'],
];

function inCondition(
  schema: JsonSchema | undefined,
  path: string,
  skipsAny: boolean,
  out: FieldError[],
): void {
  if (schema === undefined) return;
  conditions(schema, path, skipsAny, false, out);
  inCondition(itemsOf(schema), `${path}.items`, false, out);
  for (const [name, inner] of Object.entries(schema.properties ?? {}))
    inCondition(inner, `${path}.properties[${name}]`, false, out);
  for (const [word, detail] of FORBIDDEN)
    if (schema[word] !== undefined) out.push(forbiddenValue(`${path}.${word}`, detail));
  if (schema.properties?.['metadata'] !== undefined)
    out.push(forbiddenValue(`${path}.properties[metadata]`, 'must not be specified in a nested context'));
}

function conditions(
  schema: JsonSchema,
  path: string,
  skipsAny: boolean,
  skipsFirst: boolean,
  out: FieldError[],
): void {
  if (!skipsAny) schema.anyOf?.forEach((one, i) => inCondition(one, `${path}.anyOf[${i}]`, false, out));
  schema.allOf?.forEach((one, i) => inCondition(one, `${path}.allOf[${i}]`, skipsFirst && i === 0, out));
  schema.oneOf?.forEach((one, i) => inCondition(one, `${path}.oneOf[${i}]`, false, out));
  inCondition(schema.not, `${path}.not`, false, out);
  const { pattern } = schema;
  const patternError = pattern ? regexpError(pattern) : undefined;
  if (patternError !== undefined)
    out.push(
      invalidValue(
        `${path}.pattern`,
        pattern,
        `must be a valid regular expression, but isn't: ${patternError}`,
      ),
    );
}

function metadata(
  schema: JsonSchema,
  level: Level,
  isResource: boolean,
  path: string,
  out: FieldError[],
): void {
  if (isResource && schema.type !== 'object')
    out.push(invalidValue(`${path}.type`, schema.type ?? '', 'must be object'));
  if (level !== 'root') return;
  const { type: _, default: _default, properties = {}, ...rest } = schema;
  const named = Object.keys(properties).every((name) => name === 'name' || name === 'generateName');
  if (!named || Object.keys(rest).length > 0)
    out.push(
      forbiddenValue(
        path,
        'must not specify anything other than name and generateName, but metadata is implicitly specified',
      ),
    );
}

function typeProblems(schema: JsonSchema, level: Level, path: string, out: FieldError[]): void {
  const { type = '' } = schema;
  const isEmbedded = schema['x-kubernetes-embedded-resource'] === true;
  const isOpen =
    schema['x-kubernetes-int-or-string'] === true || schema['x-kubernetes-preserve-unknown-fields'] === true;
  const wanted = 'must be object if x-kubernetes-embedded-resource is true';
  if (isEmbedded && type !== 'object')
    out.push(
      type === '' ? requiredValue(`${path}.type`, wanted) : invalidValue(`${path}.type`, type, wanted),
    );
  else if (type === '' && !isOpen) out.push(requiredValue(`${path}.type`, NO_TYPE[level]));
  if (level === 'root' && type !== '' && type !== 'object')
    out.push(invalidValue(`${path}.type`, type, 'must be object at the root'));
}

function extensions(schema: JsonSchema, path: string, out: FieldError[]): void {
  if (schema['x-kubernetes-int-or-string'] === true)
    for (const word of ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const)
      if (schema[word] === true)
        out.push(
          invalidValue(`${path}.${word}`, true, 'must be false if x-kubernetes-int-or-string is true'),
        );
  if (schema['x-kubernetes-embedded-resource'] !== true) return;
  if (schema.additionalProperties !== undefined)
    out.push(
      forbiddenValue(
        `${path}.additionalProperties`,
        'must not be used if x-kubernetes-embedded-resource is set',
      ),
    );
  if (
    schema['x-kubernetes-preserve-unknown-fields'] !== true &&
    Object.keys(schema.properties ?? {}).length === 0
  )
    out.push(
      requiredValue(
        `${path}.properties`,
        'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
      ),
    );
}

function checkResourceFields(schema: JsonSchema, level: Level, path: string, out: FieldError[]): void {
  const isResource = level === 'root' || schema['x-kubernetes-embedded-resource'] === true;
  for (const word of ['kind', 'apiVersion']) {
    const type = schema.properties?.[word]?.type;
    if (isResource && schema.properties?.[word] !== undefined && type !== 'string')
      out.push(invalidValue(`${path}.properties[${word}].type`, type ?? '', 'must be string'));
  }
  const meta = schema.properties?.['metadata'];
  if (meta !== undefined) metadata(meta, level, isResource, `${path}.properties[metadata]`, out);
}

function invariants(schema: JsonSchema | undefined, level: Level, path: string, out: FieldError[]): void {
  if (schema === undefined) return;
  const items = itemsOf(schema);
  if (schema.type === 'array' && items === undefined)
    out.push(requiredValue(`${path}.items`, 'must be specified'));
  invariants(items, 'item', `${path}.items`, out);
  for (const [name, inner] of Object.entries(schema.properties ?? {}))
    invariants(inner, 'field', `${path}.properties[${name}]`, out);
  if (schema.additionalProperties !== undefined && level === 'root')
    out.push(forbiddenValue(`${path}.additionalProperties`, 'must not be used at the root'));
  invariants(additionalOf(schema), 'field', `${path}.additionalProperties`, out);
  extensions(schema, path, out);
  conditions(schema, path, isIntOrString(schema.anyOf), isIntOrString(schema.allOf?.[0]?.anyOf), out);
  typeProblems(schema, level, path, out);
  checkResourceFields(schema, level, path, out);
}

/** The conditions of a schema, each with its path behind the schema's. */
function nestedIn(schema: JsonSchema): readonly (readonly [JsonSchema, string])[] {
  const listed = (['allOf', 'anyOf', 'oneOf'] as const).flatMap((word) =>
    (schema[word] ?? []).map((one, i) => [one, `.${word}[${i}]`] as const),
  );
  return schema.not === undefined ? listed : [[schema.not, '.not'], ...listed];
}

/** Fields that a condition names have to be there outside of it, too. Models complete.go. */
function completeness(
  condition: JsonSchema,
  schema: JsonSchema | undefined,
  path: string,
  at: string,
  out: FieldError[],
): void {
  if (schema === undefined) {
    out.push(requiredValue(path, `because it is defined in ${at}`));
    return;
  }
  for (const [inner, part] of nestedIn(condition)) completeness(inner, schema, path, at + part, out);
  if (condition === schema) return;
  const items = itemsOf(condition);
  if (items !== undefined) completeness(items, itemsOf(schema), `${path}.items`, `${at}.items`, out);
  for (const [name, inner] of Object.entries(condition.properties ?? {})) {
    const part = `.properties[${name}]`;
    completeness(inner, ownValue(schema.properties, name), path + part, at + part, out);
  }
}

/** What keeps a schema from being structural, in the order of the alphabet. */
export function structuralErrors(schema: JsonSchema, path: string): readonly FieldError[] {
  const out: FieldError[] = [];
  invariants(schema, 'root', path, out);
  completeness(schema, schema, path, path, out);
  return out.sort((a, b) => (fieldErrorText(a) < fieldErrorText(b) ? -1 : 1));
}

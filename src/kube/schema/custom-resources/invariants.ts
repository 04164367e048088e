/** What holds for lists that are sets or maps, and for whole objects inside of others. Models pkg/apiserver/schema/{listtype,objectmeta}/validation.go. */
import { ownValue } from '../../../base/lookup.ts';
import { duplicateValue, type FieldError, invalidValue, requiredValue } from '../../api/field-error.ts';
import { goJson } from '../../json/go-json.ts';
import { dns1035LabelErrors } from '../../notation/names.ts';
import { isObject, type JsonObject, type ObjectMeta } from '../../json/value.ts';
import { validateObjectMeta } from '../validation/metadata.ts';
import { pathSegmentErrors } from '../validation/primitives.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

type Look = (value: unknown, schema: JsonSchema, path: string, out: FieldError[]) => void;

/** Goes through a value and its schema side by side. */
function walk(
  value: unknown,
  schema: JsonSchema | undefined,
  path: string,
  look: Look,
  out: FieldError[],
): void {
  if (schema === undefined) return;
  look(value, schema, path, out);
  if (Array.isArray(value))
    value.forEach((item, i) => walk(item, itemsOf(schema), `${path}[${i}]`, look, out));
  if (!isObject(value)) return;
  for (const name in value) {
    const isNamed = Object.hasOwn(schema.properties ?? {}, name);
    const at = isNamed ? (path === '' ? name : `${path}.${name}`) : `${path}[${name}]`;
    walk(value[name], isNamed ? ownValue(schema.properties, name) : additionalOf(schema), at, look, out);
  }
}

/** Every element that was there before, told once. */
function findDuplicates(items: readonly unknown[], path: string, out: FieldError[]): void {
  const seen = new Map<string, number>();
  items.forEach((item, i) => {
    const key = goJson(item);
    const times = seen.get(key) ?? 0;
    seen.set(key, times + 1);
    if (times === 1) out.push(duplicateValue(`${path}[${i}]`, item));
  });
}

const keysOf = (item: unknown, keys: readonly string[]): JsonObject =>
  Object.fromEntries(
    keys.flatMap((key) =>
      isObject(item) && ownValue(item, key) !== undefined ? [[key, ownValue(item, key)]] : [],
    ),
  );

const lookAtList: Look = (value, schema, path, out) => {
  if (!Array.isArray(value)) return;
  const type = schema['x-kubernetes-list-type'];
  if (type === 'set') findDuplicates(value, path, out);
  if (type !== 'map') return;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const odd = (value as readonly unknown[]).findIndex((item) => item !== null && !isObject(item));
  if (odd >= 0)
    out.push(invalidValue(`${path}[${odd}]`, value[odd], 'must be an object for an array of list-type map'));
  else
    findDuplicates(
      value.map((item) => keysOf(item, keys)),
      path,
      out,
    );
};

/** Elements that stand twice in a set, or keys in a map. */
export function validateListTypes(object: JsonObject, schema: JsonSchema, out: FieldError[]): void {
  walk(object, schema, '', lookAtList, out);
}

function lookAtWord(word: 'apiVersion' | 'kind', object: JsonObject, path: string, out: FieldError[]): void {
  const [value, field] = [object[word], `${path}.${word}`];
  if (value === undefined) out.push(requiredValue(field));
  else if (typeof value !== 'string') out.push(invalidValue(field, value, 'must be a string'));
  else if (value === '') out.push(invalidValue(field, value, 'must not be empty'));
  else if (word === 'apiVersion' && value.split('/').length > 2)
    out.push(invalidValue(field, value, `unexpected GroupVersion string: ${value}`));
  else if (word === 'kind') {
    const errors = dns1035LabelErrors(value.toLowerCase());
    if (errors.length > 0)
      out.push(
        invalidValue(field, value, `may have mixed case, but should otherwise match: ${errors.join(',')}`),
      );
  }
}

const lookAtEmbedded: Look = (value, schema, path, out) => {
  if (schema['x-kubernetes-embedded-resource'] !== true || !isObject(value)) return;
  lookAtWord('apiVersion', value, path, out);
  lookAtWord('kind', value, path, out);
  if (!isObject(value['metadata'])) return;
  const metadata: ObjectMeta = value['metadata'];
  const named: ObjectMeta = { ...metadata, name: metadata.name || 'fakename' };
  validateObjectMeta(named, Boolean(metadata.namespace), pathSegmentErrors, `${path}.metadata`, out);
};

/** Objects inside of an object say what they are. */
export function validateEmbedded(object: JsonObject, schema: JsonSchema, out: FieldError[]): void {
  walk(object, schema, '', lookAtEmbedded, out);
}

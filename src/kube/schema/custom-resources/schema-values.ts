/** What a schema makes of a value: fields that it does not know are dropped, defaults filled in. Models pkg/apiserver/schema/{pruning,defaulting}. */
import { ownValue } from '../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../json/value.ts';
import { additionalOf, itemsOf, type JsonSchema } from './definition.ts';

const META = new Set(['apiVersion', 'kind', 'metadata']);

/** Where unknown fields were; `at` is the path so far. */
interface Walk {
  readonly unknown: string[];
}

const step = (at: string, name: string) => (at === '' ? name : `${at}.${name}`);

/** The schema of a field; undefined when it is not known. */
function fieldSchema(schema: JsonSchema | undefined, name: string): JsonSchema | undefined {
  const properties = schema?.properties;
  if (properties !== undefined && Object.hasOwn(properties, name)) return properties[name];
  if (schema?.additionalProperties === true) return { 'x-kubernetes-preserve-unknown-fields': true };
  return schema === undefined ? undefined : additionalOf(schema);
}

/** The same object where nothing was changed. */
function changedEntries(object: JsonObject, change: (name: string, value: unknown) => unknown): JsonObject {
  let out: Record<string, unknown> | undefined;
  for (const name in object) {
    const next = change(name, object[name]);
    if (next === object[name]) continue;
    out ??= { ...object };
    if (next === undefined) delete out[name];
    else out[name] = next;
  }
  return out ?? object;
}

function changedItems(
  list: readonly unknown[],
  change: (item: unknown, i: number) => unknown,
): readonly unknown[] {
  const next = list.map(change);
  return next.every((item, i) => item === list[i]) ? list : next;
}

function prune(
  value: unknown,
  schema: JsonSchema | undefined,
  at: string,
  walk: Walk,
  keeps = false,
): unknown {
  const isOpen = keeps || schema?.['x-kubernetes-preserve-unknown-fields'] === true;
  if (Array.isArray(value)) {
    const items = schema && itemsOf(schema);
    return changedItems(value, (item, i) =>
      prune(item, items, `${at}[${i}]`, walk, isOpen && items === undefined),
    );
  }
  if (!isObject(value)) return value;
  const isResource = at === '' || schema?.['x-kubernetes-embedded-resource'] === true;
  return changedEntries(value, (name, inner) => {
    if (isResource && META.has(name)) return inner;
    const known = fieldSchema(schema, name);
    if (known !== undefined) return prune(inner, known, step(at, name), walk);
    if (isOpen) return inner;
    walk.unknown.push(step(at, name));
    return undefined;
  });
}

export interface Pruned {
  readonly object: JsonObject;
  /** Paths of what was dropped, sorted. */
  readonly unknown: readonly string[];
}

/** An object without the fields that its schema does not know. */
export function prunedObject(object: JsonObject, schema: JsonSchema): Pruned {
  const walk: Walk = { unknown: [] };
  const kept = prune(object, schema, '', walk) as JsonObject;
  return { object: kept, unknown: walk.unknown.sort() };
}

const isUnset = (value: unknown, schema: JsonSchema | undefined): boolean =>
  value === undefined || (value === null && schema !== undefined && schema.nullable !== true);

/** A null that may not be there is as good as nothing: the default takes its place, or it goes. */
function fill(value: unknown, schema: JsonSchema | undefined): unknown {
  if (schema === undefined) return value;
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    return changedItems(value, (item) =>
      fill(isUnset(item, items) && items?.default !== undefined ? items.default : item, items),
    );
  }
  if (!isObject(value)) return value;
  const missing = Object.entries(schema.properties ?? {}).filter(
    ([name, inner]) => inner.default !== undefined && isUnset(ownValue(value, name), inner),
  );
  const whole =
    missing.length === 0
      ? value
      : { ...value, ...Object.fromEntries(missing.map(([name, inner]) => [name, inner.default])) };
  return changedEntries(whole, (name, inner) => {
    const known = fieldSchema(schema, name);
    return fill(isUnset(inner, known) ? known?.default : inner, known);
  });
}

/** An object with the defaults of its schema; the same reference when nothing is missing. */
export function defaultedObject(object: JsonObject, schema: JsonSchema): JsonObject {
  return fill(object, schema) as JsonObject;
}

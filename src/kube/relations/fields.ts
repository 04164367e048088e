/** Reads fields by path. Custom resources and half-typed manifests can hold anything, so no shape is assumed. */
import { isObject, type JsonObject } from '../json/value.ts';

export interface Field {
  /** With indexes filled in: `spec.rules[0].host`. */
  readonly path: string;
  readonly value: JsonObject;
}

/** The objects at a path such as `rules[].http.paths[]`, where `[]` stands for every item of a list. */
export function fieldsAt(root: Field, path: string): readonly Field[] {
  let found: readonly Field[] = [root];
  for (const step of path.split('.')) found = found.flatMap((parent) => childrenOf(parent, step));
  return found;
}

function childrenOf(parent: Field, step: string): readonly Field[] {
  const isList = step.endsWith('[]');
  const name = isList ? step.slice(0, -2) : step;
  const value = parent.value[name];
  if (value === undefined) return [];
  const path = parent.path === '' ? name : `${parent.path}.${name}`;
  if (!isList) return isObject(value) ? [{ path, value }] : [];
  if (!Array.isArray(value)) return [];
  return value.flatMap((item: unknown, i) =>
    isObject(item) ? [{ path: `${path}[${i}]`, value: item }] : [],
  );
}

/** A string field, or undefined if it is empty or something else. */
export function stringIn(field: Field | undefined, name: string): string | undefined {
  const value = field?.value[name];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

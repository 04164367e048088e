/** How descriptions read fields of objects whose kind has no type of its own here. */
import { rfc1123Text } from '../../../../kube/notation/time.ts';
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';

/** The value at `status.loadBalancer.ingress`; undefined if there is none. */
export function valueAt(object: unknown, path: string): unknown {
  let value = object;
  for (const field of path.split('.')) value = isObject(value) ? value[field] : undefined;
  return value ?? undefined;
}

export function listAt<T>(object: unknown, path: string): readonly T[] {
  const value = valueAt(object, path);
  return Array.isArray(value) ? (value as readonly T[]) : [];
}

export function textAt(object: unknown, path: string, otherwise = ''): string {
  const value = valueAt(object, path);
  return value === undefined ? otherwise : String(value);
}

export function numberAt(object: unknown, path: string): number {
  return Number(valueAt(object, path) ?? 0);
}

export function timeAt(object: unknown, path: string): string {
  return rfc1123Text(textAt(object, path));
}

/** `Title:\tvalue`. */
export function row(title: string, value: string | number, indent = ''): string {
  return `${indent}${title}:\t${value}\n`;
}

/** A line for a field that is there; nothing if it is not. */
export function rowAt(title: string, object: unknown, path: string, indent = ''): string {
  const value = valueAt(object, path);
  return value === undefined ? '' : row(title, String(value), indent);
}

/** Name and namespace, with which most descriptions begin. */
export function nameRows({ metadata }: KubeObject): string {
  return row('Name', metadata.name ?? '') + row('Namespace', metadata.namespace ?? '');
}

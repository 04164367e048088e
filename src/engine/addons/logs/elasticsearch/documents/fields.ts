/** What a document says at a path: objects with fields in them and names with points come to the same. */
import { ownValue } from '../../../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';

export type Leaf = string | number | boolean;

const isLeaf = (value: unknown): value is Leaf =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

function gather(value: unknown, path: string, into: Leaf[]): void {
  if (Array.isArray(value)) {
    for (const each of value) gather(each, path, into);
    return;
  }
  if (path === '') {
    if (isLeaf(value)) into.push(value);
    return;
  }
  if (!isObject(value)) return;
  if (ownValue(value, path) !== undefined) gather(ownValue(value, path), '', into);
  for (let at = path.indexOf('.'); at >= 0; at = path.indexOf('.', at + 1)) {
    const inner = ownValue(value, path.slice(0, at));
    if (inner !== undefined) gather(inner, path.slice(at + 1), into);
  }
}

/** All values at a path; a list has several. */
export function valuesAt(source: JsonObject, path: string): readonly Leaf[] {
  const found: Leaf[] = [];
  gather(source, path, found);
  return found;
}

/** Every path of a document with its first value, in the order in which they stand. */
export function* leavesOf(value: unknown, path = ''): Generator<readonly [path: string, value: Leaf]> {
  if (Array.isArray(value)) {
    for (const each of value) yield* leavesOf(each, path);
  } else if (isObject(value)) {
    for (const [name, inner] of Object.entries(value))
      yield* leavesOf(inner, path === '' ? name : `${path}.${name}`);
  } else if (isLeaf(value)) yield [path, value];
}

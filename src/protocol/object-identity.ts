/** Identifies objects with generated names in a way that other random draws do not change. */
import type { KubeObject } from '../kube/json/value.ts';
import type { ObjectIdentity } from './action.ts';
import { clusterOf, localName } from './cluster-id.ts';
import { familyOf, nameInKey } from './generated-names.ts';
import type { ObjectAt } from './update.ts';

/** An object of a run, in its latest version. */
export interface KnownObject {
  readonly key: string;
  readonly name: string;
  readonly resource: string;
  readonly cluster: string;
  readonly createdAtUs: number;
  readonly isDeleted: boolean;
  readonly object: KubeObject;
}

/** In order of first creation, including deleted objects. */
export function knownObjectsOf(writes: readonly ObjectAt[]): readonly KnownObject[] {
  const byKey = new Map<string, KnownObject>();
  for (const { key, atUs, object } of writes) {
    const before = byKey.get(key);
    const latest = (object as KubeObject | null) ?? before?.object;
    if (latest === undefined) continue;
    byKey.set(key, {
      key,
      name: nameInKey(key),
      resource: localName(key).split(/[./]/, 1)[0] ?? '',
      cluster: clusterOf(key),
      createdAtUs: before === undefined || before.isDeleted ? atUs : before.createdAtUs,
      isDeleted: object === null,
      object: latest,
    });
  }
  return [...byKey.values()];
}

export const hasGeneratedName = ({ resource, object }: KnownObject): boolean =>
  resource === 'replicasets' || object.metadata.generateName !== undefined;

const isTerminating = ({ object }: KnownObject): boolean => object.metadata.deletionTimestamp !== undefined;

/**
 * The existing objects of the same kind, namespace and workload as `key`, oldest first. Terminating ones come last
 * and are not counted, because the instant at which they disappear varies.
 */
export function siblingsOf(
  objects: readonly KnownObject[],
  key: string,
): { readonly siblings: readonly KnownObject[]; readonly count: number } {
  const family = familyOf(key);
  const all = objects
    .filter((one) => !one.isDeleted && hasGeneratedName(one) && familyOf(one.key) === family)
    .toSorted((a, b) => a.createdAtUs - b.createdAtUs);
  const active = all.filter((one) => !isTerminating(one));
  return { siblings: [...active, ...all.filter(isTerminating)], count: active.length };
}

/** Undefined unless an existing object has this name, and it was generated. */
export function identityOf(objects: readonly KnownObject[], name: string): ObjectIdentity | undefined {
  const found = objects.find((one) => one.name === name && !one.isDeleted && hasGeneratedName(one));
  if (found === undefined) return undefined;
  const { key, createdAtUs } = found;
  const { siblings, count } = siblingsOf(objects, key);
  return { key, nth: siblings.indexOf(found), of: count, createdAtUs };
}

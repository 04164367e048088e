/** Objects by the UID of the controller that owns them: what a controller of controllers keeps beside the shared caches. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { type KubeObject, objectKey } from '../../../kube/json/value.ts';
import type { Change } from '../../client-go/informer.ts';

export type ObjectChange = Extract<Change, { object: unknown }>;
export type OwnedObjects<T> = SortedMap<SortedMap<T>>;

/** UID and key of the controller of an object, if that is of this kind. */
export function ownerOf(
  object: KubeObject,
  kind: string,
): { readonly uid: string; readonly key: string } | undefined {
  const owner = controllerOf(object);
  return owner?.kind === kind
    ? { uid: owner.uid, key: objectKey(object.metadata.namespace, owner.name) }
    : undefined;
}

function without<T>(owned: OwnedObjects<T>, uid: string, key: string): OwnedObjects<T> {
  const left = owned.get(uid)?.without(key);
  if (left === undefined) return owned;
  return left.size === 0 ? owned.without(uid) : owned.with(uid, left);
}

/** An owned object changed: the index, and the keys of its owners before and now. */
export function observeOwned<T extends KubeObject>(
  owned: OwnedObjects<T>,
  change: ObjectChange,
  kind: string,
): { readonly owned: OwnedObjects<T>; readonly keys: readonly string[] } {
  const keys: string[] = [];
  let next = owned;
  const last = change.type === 'update' ? change.old : change.type === 'delete' ? change.object : undefined;
  const before = last && ownerOf(last, kind);
  if (before !== undefined) {
    next = without(next, before.uid, change.key);
    keys.push(before.key);
  }
  const owner = change.type === 'delete' ? undefined : ownerOf(change.object, kind);
  if (owner !== undefined) {
    const known = next.get(owner.uid) ?? SortedMap.empty<T>();
    next = next.with(owner.uid, known.with(change.key, change.object as T));
    if (owner.key !== before?.key) keys.push(owner.key);
  }
  return { owned: next, keys };
}

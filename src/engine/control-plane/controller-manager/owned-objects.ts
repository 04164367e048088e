/**
 * ReplicaSets and ControllerRevisions indexed by the UID of their controller, and their adoption and release.
 * Models pkg/controller/controller_ref_manager.go.
 */
import { prefixEnd, SortedMap } from '../../../base/collections/sorted-map.ts';
import { controllerOf, controllerReference } from '../../../kube/api/owner-references.ts';
import { type KubeObject, keyOf, type LabelSelector, objectKey } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { ListReason } from '../../../protocol/reason.ts';
import type { Action } from '../../client-go/controller.ts';
import type { Change } from '../../client-go/informer.ts';
import { claimReason } from './claim-reason.ts';
import { STRATEGIC_MERGE } from './pod-control.ts';

/** Objects without a controller are indexed under this UID. */
const ORPHANS = '';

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

/**
 * Updates the index, and returns the keys of the object's old and new owner. For a kind that adopts, `candidatesFor`
 * returns the owners that may adopt an orphan.
 */
export function observeOwned<T extends KubeObject>(
  owned: OwnedObjects<T>,
  change: ObjectChange,
  kind: string,
  candidatesFor?: (orphan: KubeObject) => readonly string[],
): { readonly owned: OwnedObjects<T>; readonly keys: readonly string[] } {
  const indexOf = (object: KubeObject) =>
    candidatesFor && !controllerOf(object) ? { uid: ORPHANS, key: undefined } : ownerOf(object, kind);
  const keys: string[] = [];
  let next = owned;
  const last = change.type === 'update' ? change.old : change.type === 'delete' ? change.object : undefined;
  const before = last && indexOf(last);
  if (before !== undefined) next = without(next, before.uid, change.key);
  if (before?.key !== undefined) keys.push(before.key);
  const owner = change.type === 'delete' ? undefined : indexOf(change.object);
  if (owner === undefined) return { owned: next, keys };
  const known = next.get(owner.uid) ?? SortedMap.empty<T>();
  if (owner.key === undefined) keys.push(...(candidatesFor?.(change.object) ?? []));
  else if (owner.key !== before?.key) keys.push(owner.key);
  return { owned: next.with(owner.uid, known.with(change.key, change.object as T)), keys };
}

type Owner = KubeObject & { readonly spec: { readonly selector?: LabelSelector } };
type Plural = 'replicasets' | 'controllerrevisions';

function patchOwners(plural: Plural, object: KubeObject, reference: object, reason: ListReason): Action {
  const { namespace, name, uid } = object.metadata;
  return {
    method: 'PATCH',
    path: `/apis/apps/v1/namespaces/${namespace}/${plural}/${name}`,
    contentType: STRATEGIC_MERGE,
    body: { metadata: { ownerReferences: [reference], uid } },
    subject: `${plural}.apps/${keyOf(object)}`,
    ignore: ['NotFound'],
    reason,
  };
}

/** Adopts the orphans that match the owner's selector. */
export function adoptions(owner: Owner, plural: Plural, owned: OwnedObjects<KubeObject>): readonly Action[] {
  const prefix = `${owner.metadata.namespace}/`;
  return (owned.get(ORPHANS)?.range(prefix, prefixEnd(prefix)) ?? [])
    .filter(
      ([, { metadata }]) =>
        !metadata.deletionTimestamp && matchesLabelSelector(owner.spec.selector, metadata.labels),
    )
    .map(([, orphan]) =>
      patchOwners(
        plural,
        orphan,
        controllerReference(owner),
        claimReason('adopt', owner, owner.spec.selector, orphan),
      ),
    );
}

/** Releases the owner's objects that no longer match its selector. */
export function releases(owner: Owner, plural: Plural, owned: OwnedObjects<KubeObject>): readonly Action[] {
  const { uid = '' } = owner.metadata;
  return [...(owned.get(uid)?.values() ?? [])]
    .filter(({ metadata }) => !matchesLabelSelector(owner.spec.selector, metadata.labels))
    .map((stray) =>
      patchOwners(
        plural,
        stray,
        { $patch: 'delete', uid },
        claimReason('release', owner, owner.spec.selector, stray),
      ),
    );
}

/**
 * What wakes a controller that owns Pods: its owners, their Pods, and Pods that nobody owns and somebody might adopt. Models the addPod, updatePod and
 * deletePod that upstream's workload controllers share but for their names.
 */
import { prefixEnd } from '../../../base/collections/sorted-map.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual, type KubeObject, type LabelSelector, objectKey } from '../../../kube/json/value.ts';
import type { Observed } from '../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../client-go/informer.ts';
import {
  createObserved,
  deleteObserved,
  forgetPod,
  markStray,
  ownedPods,
  type OwnerMemory,
  rememberPod,
} from './owned-pods.ts';

/** One kind of owner: where it is cached and what its objects ask for. */
export interface OwnerKind {
  readonly kind: string;
  readonly informer: string;
  selectorOf(owner: KubeObject): LabelSelector | undefined;
  /** Seconds that a Pod must be ready to count as available. */
  minReadySecondsOf(owner: KubeObject): number;
}

export type PodChange = Extract<Change, { object: unknown }>;

/** Key of the owner that a Pod names as its controller, if that is of this kind. */
export function ownerKeyOf({ kind }: { readonly kind: string }, pod: Pod): string | undefined {
  const owner = controllerOf(pod);
  return owner?.kind === kind ? objectKey(pod.metadata.namespace, owner.name) : undefined;
}

/** The keys of the owners that may adopt an orphan. */
export function candidateOwners(
  own: Pick<OwnerKind, 'informer' | 'selectorOf'>,
  { metadata }: KubeObject,
  caches: InformerSet,
): readonly string[] {
  if (metadata.deletionTimestamp) return [];
  const prefix = `${metadata.namespace}/`;
  const found = storeOf(caches, own.informer).range(prefix, prefixEnd(prefix));
  return found
    .filter(([, owner]) => matchesLabelSelector(own.selectorOf(owner), metadata.labels))
    .map(([key]) => key);
}

function checkLabels(
  own: OwnerKind,
  memory: OwnerMemory,
  owner: KubeObject,
  key: string,
  pod: Pod,
): OwnerMemory {
  const matches = matchesLabelSelector(own.selectorOf(owner), pod.metadata.labels);
  return markStray(memory, owner.metadata.uid ?? '', key, !matches);
}

function observeGone(own: OwnerKind, memory: OwnerMemory, key: string, pod: Pod): Observed<OwnerMemory> {
  const owner = ownerKeyOf(own, pod);
  const after = forgetPod(memory, key, pod);
  return owner === undefined
    ? { memory: after, keys: [] }
    : { memory: deleteObserved(after, owner, key), keys: [owner] };
}

/** A Pod of `owner` was seen: what was expected, whether it still matches, and when it counts as available. */
function observeOwned(
  own: OwnerKind,
  memory: OwnerMemory,
  change: PodChange,
  owner: string,
  caches: InformerSet,
): Observed<OwnerMemory> {
  const pod = change.object as unknown as Pod;
  const old = change.type === 'update' ? (change.old as unknown as Pod) : undefined;
  let next = memory;
  const object = storeOf(caches, own.informer).get(owner);
  if (object !== undefined && old?.metadata.labels !== pod.metadata.labels)
    next = checkLabels(own, next, object, change.key, pod);
  // A Pod that is being deleted counts as deleted: its graceful end may take long.
  if (pod.metadata.deletionTimestamp) next = deleteObserved(next, owner, change.key);
  else if (change.type === 'add') next = createObserved(next, owner);
  const minReadySeconds = object === undefined ? 0 : own.minReadySecondsOf(object);
  if (minReadySeconds === 0 || old === undefined || isPodReady(old) || !isPodReady(pod))
    return { memory: next, keys: [owner] };
  // One second more, because times in objects have no fractions.
  return {
    memory: next,
    keys: [owner],
    later: [{ key: owner, afterInUs: (minReadySeconds + 1) * 1_000_000 }],
  };
}

/** A Pod changed. */
export function observePod(
  own: OwnerKind,
  memory: OwnerMemory,
  change: PodChange,
  caches: InformerSet,
): Observed<OwnerMemory> {
  const pod = change.object as unknown as Pod;
  if (change.type === 'delete') return observeGone(own, memory, change.key, pod);
  const old = change.type === 'update' ? (change.old as unknown as Pod) : undefined;
  // The Pod of another kind's owner, now as before: all workload controllers hear of all Pods.
  const references = pod.metadata.ownerReferences;
  const isAsBefore = old === undefined || old.metadata.ownerReferences === references;
  if (isAsBefore && (controllerOf(pod)?.kind ?? memory.kind) !== memory.kind) return { memory, keys: [] };
  const owner = ownerKeyOf(own, pod);
  const next = rememberPod(memory, change.key, old, pod);
  const oldOwner = old && ownerKeyOf(own, old);
  const left = oldOwner !== undefined && oldOwner !== owner ? [oldOwner] : [];
  if (owner === undefined)
    return { memory: next, keys: [...left, ...(controllerOf(pod) ? [] : candidateOwners(own, pod, caches))] };
  const seen = observeOwned(own, next, change, owner, caches);
  return left.length === 0 ? seen : { ...seen, keys: [...left, ...seen.keys] };
}

/** An owner changed. Its Pods may have been seen before it. */
export function observeOwner(own: OwnerKind, memory: OwnerMemory, change: PodChange): Observed<OwnerMemory> {
  if (change.type === 'delete')
    return {
      memory: { ...memory, expectations: memory.expectations.without(change.key) },
      keys: [change.key],
    };
  let next = memory;
  // The selector of a ReplicationController can change.
  if (change.type !== 'update' || !jsonEqual(own.selectorOf(change.old), own.selectorOf(change.object))) {
    for (const [key, pod] of ownedPods(memory, change.object.metadata.uid ?? '').pods)
      next = checkLabels(own, next, change.object, key, pod);
  }
  return { memory: next, keys: [change.key] };
}

/** What a controller's `observe` does when nothing but owners and Pods matter to it. */
export function observeOwners(
  own: OwnerKind,
  memory: OwnerMemory,
  change: Change,
  caches: InformerSet,
): Observed<OwnerMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'pods') return observePod(own, memory, change, caches);
  return change.informer === own.informer ? observeOwner(own, memory, change) : { memory, keys: [] };
}

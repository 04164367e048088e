/** What the binder keeps beside the caches, so that no claim walks over all volumes. Models persistentvolume/index.go and the Pods' index by claim. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PersistentVolume } from '../../../../kube/types/storage.ts';
import { objectKey } from '../../../../kube/json/value.ts';
import { claimKeysOf, classNameOf } from '../../../../kube/pods/volumes.ts';
import type { Change } from '../../../client-go/informer.ts';

export interface BinderMemory {
  /** `CLASS NAME` of volumes that nobody has, `NAMESPACE/NAME NAME` of those kept for a claim. */
  readonly volumes: SortedMap<true>;
  /** `NAMESPACE/CLAIM POD` for Pods without a node. */
  readonly waiting: SortedMap<true>;
}

export const NO_MEMORY: BinderMemory = { volumes: SortedMap.empty(), waiting: SortedMap.empty() };

export type ObjectChange = Exclude<Change, { type: 'synced' }>;

function entryOf(volume: PersistentVolume): string {
  const { claimRef } = volume.spec;
  const place =
    claimRef === undefined ? classNameOf(volume) : objectKey(claimRef.namespace, claimRef.name ?? '');
  return `${place} ${volume.metadata.name ?? ''}`;
}

export function withVolume(memory: BinderMemory, change: ObjectChange): BinderMemory {
  const now = change.type === 'delete' ? undefined : entryOf(change.object as PersistentVolume);
  const old =
    change.type === 'add'
      ? undefined
      : entryOf((change.type === 'update' ? change.old : change.object) as PersistentVolume);
  if (now === old) return memory;
  let { volumes } = memory;
  if (old !== undefined) volumes = volumes.without(old);
  if (now !== undefined) volumes = volumes.with(now, true);
  return { ...memory, volumes };
}

/** Names behind a place, in their order. */
function namesAt(index: SortedMap<true>, place: string): readonly string[] {
  const prefix = `${place} `;
  return index.range(prefix, prefixEnd(prefix)).map(([entry]) => entry.slice(prefix.length));
}

/** Volumes that come into question for a claim. */
export function candidatesFor(
  { volumes }: BinderMemory,
  claim: string,
  className: string,
): readonly string[] {
  return [...namesAt(volumes, claim), ...namesAt(volumes, className)];
}

/** Claims change hands only when a Pod comes, gets its node or goes: everything else costs nothing. */
export function withPod(memory: BinderMemory, change: ObjectChange): BinderMemory {
  const pod = change.object as unknown as Pod;
  const waits = change.type !== 'delete' && !pod.spec.nodeName;
  const waited =
    change.type === 'update' ? !(change.old as unknown as Pod).spec.nodeName : change.type === 'delete';
  if (waits === waited) return memory;
  const claims = claimKeysOf(pod);
  if (claims.length === 0) return memory;
  let { waiting } = memory;
  for (const claim of claims) {
    const entry = `${claim} ${pod.metadata.name ?? ''}`;
    waiting = waits ? waiting.with(entry, true) : waiting.without(entry);
  }
  return { ...memory, waiting };
}

/** Names of the Pods without a node that use a claim. */
export function podsWaitingFor({ waiting }: BinderMemory, claim: string): readonly string[] {
  return namesAt(waiting, claim);
}

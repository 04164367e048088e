/**
 * Which PersistentVolume a claim gets: what persistent-volume-binder and kube-scheduler agree on. Models component-helpers
 * storage/volume/pv_helpers.go.
 */
import { matchesLabelSelector } from '../notation/labels.ts';
import { compareQuantities, parseQuantity, type Quantity } from '../notation/quantity.ts';
import type { Pod, Volume } from '../types/pod.ts';
import { objectKey, type KubeObject, type LabelSelector, type ResourceList } from '../json/value.ts';

/** A controller chose the volume, not a person: on a claim, and on a volume. */
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
/** The claim was bound once. */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** The provisioner that made the volume. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** The node for which the scheduler wants a volume made. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

/** The deprecated form of `storageClassName`. It wins where both are set. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** As much of a claim as the choice depends on. */
interface Asking extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly resources?: { readonly requests?: ResourceList };
    readonly selector?: LabelSelector;
    readonly storageClassName?: string | null;
    readonly volumeAttributesClassName?: string;
    readonly volumeMode?: string;
  };
}

/** As much of a volume. */
interface Offered extends KubeObject {
  readonly spec: {
    readonly accessModes?: readonly string[];
    readonly capacity?: ResourceList;
    readonly claimRef?: { readonly namespace?: string; readonly name?: string; readonly uid?: string };
    readonly storageClassName?: string;
    readonly volumeAttributesClassName?: string;
    readonly volumeMode?: string;
  };
  readonly status?: { readonly phase?: string };
}

/** The class of a claim or a volume; empty for none. */
export function classNameOf({
  metadata,
  spec,
}: KubeObject & { readonly spec: { readonly storageClassName?: string | null } }): string {
  return metadata.annotations?.[CLASS_ANNOTATION] ?? spec.storageClassName ?? '';
}

/** Whether a claim says anything about its class; the empty one is an answer too. */
export function hasClass({ metadata, spec }: Asking): boolean {
  return metadata.annotations?.[CLASS_ANNOTATION] !== undefined || typeof spec.storageClassName === 'string';
}

export const volumeCapacityOf = ({ spec }: Offered): Quantity =>
  parseQuantity(spec.capacity?.['storage'] ?? '0');
export const requestedStorageOf = ({ spec }: Asking): Quantity =>
  parseQuantity(spec.resources?.requests?.['storage'] ?? '0');

/** The volume is kept for this claim, by whoever made it or by the binder. Models IsVolumeBoundToClaim. */
export const isVolumeBoundToClaim = ({ spec }: Offered, { metadata }: Asking): boolean =>
  spec.claimRef?.name === metadata.name &&
  spec.claimRef?.namespace === metadata.namespace &&
  (!spec.claimRef?.uid || spec.claimRef.uid === metadata.uid);

export const matchesVolumeMode = (volume: Offered, claim: Asking): boolean =>
  (volume.spec.volumeMode ?? 'Filesystem') === (claim.spec.volumeMode ?? 'Filesystem');

export const isLargeEnough = (volume: Offered, claim: Asking): boolean =>
  compareQuantities(volumeCapacityOf(volume), requestedStorageOf(claim)) >= 0;

export const matchesAttributesClass = (volume: Offered, claim: Asking): boolean =>
  (volume.spec.volumeAttributesClassName ?? '') === (claim.spec.volumeAttributesClassName ?? '');

export const supportsAccessModes = ({ spec }: Offered, claim: Asking): boolean =>
  (claim.spec.accessModes ?? []).every((mode) => spec.accessModes?.includes(mode) === true);

const suits = (volume: Offered, claim: Asking): boolean =>
  isLargeEnough(volume, claim) &&
  matchesVolumeMode(volume, claim) &&
  matchesAttributesClass(volume, claim) &&
  !volume.metadata.deletionTimestamp;

const isFree = (volume: Offered, claim: Asking): boolean =>
  !volume.spec.claimRef &&
  volume.status?.phase === 'Available' &&
  classNameOf(volume) === classNameOf(claim) &&
  (!claim.spec.selector || matchesLabelSelector(claim.spec.selector, volume.metadata.labels)) &&
  supportsAccessModes(volume, claim);

/**
 * The volume that is kept for the claim, or else the smallest free one that will do. `isReachable` is the scheduler's question about its
 * node; `onlyKept` leaves the free ones to the scheduler. Models FindMatchingVolume.
 */
export function findMatchingVolume<V extends Offered>(
  claim: Asking,
  volumes: readonly V[],
  {
    isReachable = () => true,
    onlyKept = false,
  }: { readonly isReachable?: (volume: V) => boolean; readonly onlyKept?: boolean },
): V | undefined {
  const suitable = volumes.filter((volume) => suits(volume, claim));
  const kept = suitable.find((volume) => isVolumeBoundToClaim(volume, claim));
  if (kept !== undefined) return isReachable(kept) ? kept : undefined;
  if (onlyKept) return undefined;
  let best: V | undefined;
  for (const volume of suitable) {
    if (!isFree(volume, claim) || !isReachable(volume)) continue;
    if (best === undefined || compareQuantities(volumeCapacityOf(best), volumeCapacityOf(volume)) > 0)
      best = volume;
  }
  return best;
}

export function annotated<T extends KubeObject>(object: T, name: string, value: string): T {
  const annotations = { ...object.metadata.annotations, [name]: value };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** The volume, taken for that claim; itself if it is already. Models GetBindVolumeToClaim. */
export function bindVolumeToClaim<V extends Offered>(volume: V, claim: Asking): V {
  const isKept = isVolumeBoundToClaim(volume, claim);
  if (isKept && volume.spec.claimRef?.uid === claim.metadata.uid) return volume;
  const { apiVersion, kind } = claim;
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  const claimRef = { kind, namespace, name, uid, apiVersion, resourceVersion };
  const taken = { ...volume, spec: { ...volume.spec, claimRef } };
  return isKept ? taken : annotated(taken, BOUND_BY_CONTROLLER, 'yes');
}

export interface ClaimName {
  readonly name: string;
  /** Made for this Pod alone from a template in its spec. */
  readonly ephemeral: boolean;
}

const NO_CLAIMS: readonly ClaimName[] = [];

const claimOf = (volume: Volume): string | undefined =>
  (volume['persistentVolumeClaim'] as { readonly claimName?: string } | undefined)?.claimName;

/** Names of the claims that a Pod uses, in the order of its volumes. */
export function claimNamesOf({ metadata, spec }: Pod): readonly ClaimName[] {
  let names = NO_CLAIMS;
  for (const volume of spec.volumes ?? []) {
    const name = claimOf(volume);
    if (name !== undefined) names = [...names, { name, ephemeral: false }];
    else if (volume['ephemeral'])
      names = [...names, { name: `${metadata.name ?? ''}-${volume.name}`, ephemeral: true }];
  }
  return names;
}

/** Keys of the claims that a Pod uses. */
export function claimKeysOf(pod: Pod): readonly string[] {
  return claimNamesOf(pod).map(({ name }) => objectKey(pod.metadata.namespace, name));
}

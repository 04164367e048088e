/** The Reasons of the controllers that bind, provision and reclaim volumes. */
import { classNameOf, SELECTED_NODE } from '../../../kube/pods/volumes.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import type { Entry, ListReason } from '../../../protocol/reason.ts';
import { listReason } from '../../client-go/reasons.ts';

const termsOf = (
  size: string | undefined,
  object: PersistentVolume | PersistentVolumeClaim,
): readonly Entry[] =>
  [size, object.spec.accessModes?.join(), classNameOf(object)].flatMap((name) => (name ? { name } : []));

/** What a claim asks for, and what the volume offers, if there is one. */
export function storageReason(
  rule: 'volume' | 'consumer' | 'unbound' | 'provision',
  claim: PersistentVolumeClaim,
  volume?: PersistentVolume,
): ListReason {
  const offered = volume ? termsOf(volume.spec.capacity?.['storage'], volume) : [];
  return listReason(
    rule,
    claim,
    termsOf(claim.spec.resources?.requests?.['storage'], claim),
    offered.map((entry) => ({ ...entry, mark: 'match' })),
    { params: { node: claim.metadata.annotations?.[SELECTED_NODE] ?? '' } },
  );
}

/** The claim that a volume refers to is gone. */
export const reclaimReason = (volume: PersistentVolume): ListReason =>
  listReason('reclaim', volume, [{ name: volume.spec.claimRef?.name ?? '' }], [], {
    params: { policy: volume.spec.persistentVolumeReclaimPolicy ?? 'Retain' },
  });

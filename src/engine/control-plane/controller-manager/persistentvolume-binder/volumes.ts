/** What to do about a volume. Models syncVolume and reclaimVolume of pkg/controller/volume/persistentvolume pv_controller.go. */
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import { objectKey, splitKey } from '../../../../kube/json/value.ts';
import { matchesVolumeMode, PROVISIONED_BY } from '../../../../kube/pods/volumes.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import {
  type Answer,
  type Batch,
  cacheOf,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { listReason } from '../../../client-go/reasons.ts';
import { reclaimReason, storageReason } from '../volume-reasons.ts';
import { unbind, volumePhase } from './binding.ts';
import type { BinderMemory } from './memory.ts';

const OVER: ReadonlySet<string | undefined> = new Set(['Released', 'Failed']);

const did = (batches: readonly Batch[], saw: string, reason: Reason): Plan =>
  batches.length === 0 ? NOTHING_TO_DO : { batches, saw: [saw], reason };

function failed(volume: PersistentVolume, reason: string, message: string): readonly Batch[] {
  const onSuccess: EventSpec = { object: referenceTo(volume), type: 'Warning', reason, message };
  return volumePhase(volume, 'Failed', message).map(({ actions }) => ({
    actions: actions.map((action) => ({ ...action, onSuccess })),
  }));
}

/** Deletes a volume that nobody provisioned, if it is of the one type that can be. Models findDeletablePlugin and hostpath's deleter. */
function deletion(volume: PersistentVolume): readonly Batch[] {
  const { name = '' } = volume.metadata;
  const { hostPath, csi } = volume.spec as {
    readonly hostPath?: { readonly path: string };
    readonly csi?: unknown;
  };
  if (volume.metadata.annotations?.[PROVISIONED_BY] || csi) return [];
  const refuse = (why: string) => failed(volume, 'VolumeFailedDelete', why);
  if (hostPath === undefined)
    return refuse(
      `error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`,
    );
  if (!/\/tmp\/.+/.test(hostPath.path))
    return refuse(`host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`);
  const path = `/api/v1/persistentvolumes/${name}`;
  const subject = `persistentvolumes/${name}`;
  return volume.metadata.deletionTimestamp
    ? []
    : [{ actions: [{ method: 'DELETE', path, subject, ignore: ['NotFound'] }] }];
}

/** No Pod is started that would empty a volume: those that could be stay Released. */
function recycling(volume: PersistentVolume): readonly Batch[] {
  return volume.spec['hostPath'] || volume.spec['nfs']
    ? []
    : failed(volume, 'VolumeFailedRecycle', 'No recycler plugin found for the volume!');
}

/** Its claim is gone: what becomes of it is for its policy to say. Whoever provisioned it deletes it. */
function reclaim(volume: PersistentVolume): Plan {
  const phase = OVER.has(volume.status?.phase) ? [] : volumePhase(volume, 'Released');
  const released: PersistentVolume =
    phase.length === 0 ? volume : { ...volume, status: { ...volume.status, phase: 'Released' } };
  const { persistentVolumeReclaimPolicy: policy = 'Retain' } = volume.spec;
  const end = policy === 'Delete' ? deletion(released) : policy === 'Recycle' ? recycling(released) : [];
  return did([...phase, ...end], `its claim is gone: ${policy}`, reclaimReason(volume));
}

function incompatible(volume: PersistentVolume, claim: PersistentVolumeClaim): Plan {
  const event = (object: PersistentVolume | PersistentVolumeClaim, message: string): EventSpec => ({
    object: referenceTo(object),
    type: 'Warning',
    reason: 'VolumeMismatch',
    message,
  });
  const events = [
    event(
      volume,
      `Cannot bind PersistentVolume to requested PersistentVolumeClaim "${claim.metadata.name ?? ''}" due to incompatible volumeMode.`,
    ),
    event(
      claim,
      `Cannot bind PersistentVolume "${volume.metadata.name ?? ''}" to requested PersistentVolumeClaim due to incompatible volumeMode.`,
    ),
  ];
  return { batches: [], events, saw: ['its volumeMode is not the claim’s'] };
}

function syncWith(volume: PersistentVolume, claim: PersistentVolumeClaim): Plan {
  const { volumeName = '' } = claim.spec;
  if (volumeName === '')
    return matchesVolumeMode(volume, claim)
      ? {
          batches: [],
          wake: [objectKey(claim.metadata.namespace, claim.metadata.name ?? '')],
          saw: ['the claim has to know'],
        }
      : incompatible(volume, claim);
  if (volumeName === volume.metadata.name)
    return did(volumePhase(volume, 'Bound'), 'all is bound', storageReason('volume', claim, volume));
  return volume.metadata.annotations?.[PROVISIONED_BY] &&
    volume.spec.persistentVolumeReclaimPolicy === 'Delete'
    ? reclaim(volume)
    : did(unbind(volume), 'the claim has another volume', listReason('available', volume, [], []));
}

export function syncVolume(volume: PersistentVolume, view: View<BinderMemory>): Plan {
  const { claimRef } = volume.spec;
  if (!claimRef?.uid)
    return did(volumePhase(volume, 'Available'), 'nobody has it', listReason('available', volume, [], []));
  const key = objectKey(claimRef.namespace, claimRef.name ?? '');
  const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(key);
  if (claim?.metadata.uid === claimRef.uid) return syncWith(volume, claim);
  if (claim === undefined && OVER.has(volume.status?.phase)) return reclaim(volume);
  // The cache may be behind: only what the server says now takes a volume from its claim.
  const { namespace, name } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`;
  const subject = `persistentvolumeclaims/${key}`;
  return {
    batches: [{ actions: [{ method: 'GET', path, subject, ignore: ['NotFound'] }] }],
    saw: ['its claim is not there'],
    then: 'claim',
  };
}

/** The server told whether the claim is there. */
export function onClaimRead(volume: PersistentVolume, answer: Answer | undefined): Plan {
  const claim = answer?.code === 200 ? (answer.body as PersistentVolumeClaim) : undefined;
  return claim !== undefined && claim.metadata.uid === volume.spec.claimRef?.uid
    ? syncWith(volume, claim)
    : reclaim(volume);
}

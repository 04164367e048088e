/** The writes that tie a claim and a volume together, or apart. Models bind and unbindVolume of pkg/controller/volume/persistentvolume pv_controller.go. */
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import { jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import {
  annotated,
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  bindVolumeToClaim,
} from '../../../../kube/pods/volumes.ts';
import type { Action, Batch } from '../../../client-go/controller.ts';
import type { EventSpec } from '../../../client-go/event-recorder.ts';

/** A PUT of a volume or of its status; what the same plan wrote before is built upon. */
export function putVolume(volume: PersistentVolume, subresource: '' | '/status' = ''): Batch {
  const { name = '' } = volume.metadata;
  const path = `/api/v1/persistentvolumes/${name}${subresource}`;
  return {
    actions: [
      { method: 'PUT', path, body: volume, subject: `persistentvolumes/${name}`, freshVersion: true },
    ],
  };
}

export function putClaim(
  claim: PersistentVolumeClaim,
  subresource: '' | '/status' = '',
  onSuccess?: EventSpec,
): Batch {
  const { namespace = '', name = '' } = claim.metadata;
  const action: Action = {
    method: 'PUT',
    path: `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}${subresource}`,
    body: claim,
    subject: `persistentvolumeclaims/${keyOf(claim)}`,
    freshVersion: true,
    ...(onSuccess === undefined ? {} : { onSuccess }),
  };
  return { actions: [action] };
}

/** Nothing, if the volume is in that phase. Models updateVolumePhase. */
export function volumePhase(volume: PersistentVolume, phase: string, message = ''): readonly Batch[] {
  if (volume.status?.phase === phase) return [];
  const { message: _, ...status } = volume.status ?? {};
  const next = { ...status, phase, ...(message === '' ? {} : { message }) };
  return [putVolume({ ...volume, status: next }, '/status')];
}

/** The status of a claim with that volume, or with none; nothing if it says so already. Models updateClaimStatus. */
export function claimStatus(
  claim: PersistentVolumeClaim,
  phase: string,
  volume?: PersistentVolume,
  onSuccess?: EventSpec,
): readonly Batch[] {
  const { accessModes: _, capacity, currentVolumeAttributesClassName, ...rest } = claim.status ?? {};
  const isNew = claim.status?.phase !== phase;
  const attributes = isNew ? volume?.spec.volumeAttributesClassName : currentVolumeAttributesClassName;
  const now =
    volume === undefined
      ? {}
      : {
          accessModes: volume.spec.accessModes,
          // Once bound, what resizes the volume says how large it is.
          capacity: isNew ? volume.spec.capacity : capacity,
          ...(attributes === undefined ? {} : { currentVolumeAttributesClassName: attributes }),
        };
  const status = { ...rest, phase, ...now };
  return jsonEqual(status, claim.status) ? [] : [putClaim({ ...claim, status }, '/status', onSuccess)];
}

function claimWith(claim: PersistentVolumeClaim, volume: PersistentVolume): PersistentVolumeClaim {
  const { name = '' } = volume.metadata;
  let next = claim;
  if (claim.spec.volumeName !== name)
    next = annotated({ ...claim, spec: { ...claim.spec, volumeName: name } }, BOUND_BY_CONTROLLER, 'yes');
  return claim.metadata.annotations?.[BIND_COMPLETED] === undefined
    ? annotated(next, BIND_COMPLETED, 'yes')
    : next;
}

/** Four writes at most, volume first: whoever is interrupted finds out what is missing and goes on. */
export function bind(volume: PersistentVolume, claim: PersistentVolumeClaim): readonly Batch[] {
  const taken = bindVolumeToClaim(volume, claim);
  const given = claimWith(claim, volume);
  return [
    ...(taken === volume ? [] : [putVolume(taken)]),
    ...volumePhase(taken, 'Bound'),
    ...(given === claim ? [] : [putClaim(given)]),
    ...claimStatus(given, 'Bound', volume),
  ];
}

/** The volume is free again, or kept for a claim of that name if a person wrote so. */
export function unbind(volume: PersistentVolume): readonly Batch[] {
  const { [BOUND_BY_CONTROLLER]: byController, ...annotations } = volume.metadata.annotations ?? {};
  const { claimRef, ...spec } = volume.spec;
  const { uid: _, ...name } = claimRef ?? {};
  const free =
    byController === undefined
      ? { ...volume, spec: { ...spec, claimRef: name } }
      : { ...volume, metadata: { ...volume.metadata, annotations }, spec };
  return [putVolume(free as PersistentVolume), ...volumePhase(free as PersistentVolume, 'Available')];
}

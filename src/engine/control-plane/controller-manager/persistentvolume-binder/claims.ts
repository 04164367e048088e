/** What to do about a claim. Models syncClaim of pkg/controller/volume/persistentvolume pv_controller.go. */
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import { keyOf } from '../../../../kube/json/value.ts';
import {
  supportsAccessModes,
  annotated,
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  classNameOf,
  findMatchingVolume,
  matchesAttributesClass,
  hasClass,
  matchesVolumeMode,
  isVolumeBoundToClaim,
  isLargeEnough,
  SELECTED_NODE,
} from '../../../../kube/pods/volumes.ts';
import { defaultStorageClass } from '../../../../kube/api/storage-class.ts';
import { cacheOf, NOTHING_TO_DO, type Plan, type View } from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { missingReason } from '../../../client-go/reasons.ts';
import { storageReason } from '../volume-reasons.ts';
import { bind, claimStatus, putClaim } from './binding.ts';
import { type BinderMemory, candidatesFor, podsWaitingFor } from './memory.ts';

/** --pvclaimbinder-sync-period: what waits is looked at again. */
const RESYNC_IN_US = 15_000_000;
const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const BETA_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';
const IN_TREE = 'kubernetes.io/';

type BinderView = View<BinderMemory>;

/** All that waits is looked at in the same moment, as a resync does. */
const untilResyncInUs = ({ nowUs }: { readonly nowUs: number }): number =>
  RESYNC_IN_US - (nowUs % RESYNC_IN_US);

function eventOn(
  claim: PersistentVolumeClaim,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): EventSpec {
  return { object: referenceTo(claim), type, reason, message };
}

/** The claim stays without a volume for now. */
function pending(claim: PersistentVolumeClaim, view: BinderView, event?: EventSpec): Plan {
  return {
    batches: claimStatus(claim, 'Pending'),
    ...(event === undefined ? {} : { events: [event] }),
    requeueAfterInUs: untilResyncInUs(view),
    saw: [event?.message ?? 'no volume yet'],
    wait: storageReason(event?.reason.startsWith('WaitFor') ? 'consumer' : 'unbound', claim),
  };
}

/** The best volume among those with the fewest access modes that will do. Models findBestMatchForClaim. */
function findVolume(
  claim: PersistentVolumeClaim,
  { memory, caches }: BinderView,
  onlyKept: boolean,
): PersistentVolume | undefined {
  const store = cacheOf<PersistentVolume>({ caches }, 'persistentvolumes');
  const byModes = new Map<string, PersistentVolume[]>();
  for (const name of candidatesFor(memory, keyOf(claim), classNameOf(claim))) {
    const volume = store.get(name);
    if (volume === undefined || !supportsAccessModes(volume, claim)) continue;
    const modes = [...(volume.spec.accessModes ?? [])].sort((a, b) => (a < b ? -1 : 1)).join();
    byModes.set(modes, [...(byModes.get(modes) ?? []), volume]);
  }
  const fewestFirst = [...byModes].sort(([a], [b]) => a.split(',').length - b.split(',').length);
  for (const [, volumes] of fewestFirst) {
    const found = findMatchingVolume(claim, volumes, { onlyKept });
    if (found !== undefined) return found;
  }
  return undefined;
}

function waitForConsumer(claim: PersistentVolumeClaim, view: BinderView): EventSpec {
  const pods = podsWaitingFor(view.memory, keyOf(claim));
  if (pods.length === 0)
    return eventOn(
      claim,
      'Normal',
      'WaitForFirstConsumer',
      'waiting for first consumer to be created before binding',
    );
  const names = `pod${pods.length > 1 ? 's' : ''} ${pods.join(',')}`;
  return eventOn(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${names} to be scheduled`);
}

/** Tells the provisioner of the class by an annotation that it is its turn. Models provisionClaim for external ones: no other is left in v1.36. */
function provision(claim: PersistentVolumeClaim, found: StorageClass | undefined, view: BinderView): Plan {
  const requeueAfterInUs = untilResyncInUs(view);
  const { provisioner = '' } = found ?? {};
  if (found === undefined || provisioner.startsWith(IN_TREE)) {
    const message =
      found === undefined
        ? `storageclass.storage.k8s.io "${classNameOf(claim)}" not found`
        : `no volume plugin matched name: ${provisioner}`;
    const event = eventOn(claim, 'Warning', 'ProvisioningFailed', message);
    return {
      batches: [],
      events: [event],
      requeueAfterInUs,
      saw: [message],
      wait: storageReason('unbound', claim),
    };
  }
  const asked =
    claim.metadata.annotations?.[PROVISIONER] === provisioner
      ? claim
      : annotated(annotated(claim, PROVISIONER, provisioner), BETA_PROVISIONER, provisioner);
  const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`;
  return {
    batches: asked === claim ? [] : [putClaim(asked)],
    events: [eventOn(claim, 'Normal', 'ExternalProvisioning', message)],
    requeueAfterInUs,
    saw: [`${provisioner} has to make a volume`],
  };
}

function syncAny(claim: PersistentVolumeClaim, view: BinderView): Plan {
  const classes = cacheOf<StorageClass>(view, 'storageclasses');
  const found = classes.get(classNameOf(claim));
  const isDelayed = found?.volumeBindingMode === 'WaitForFirstConsumer';
  const volume = findVolume(claim, view, isDelayed);
  if (volume !== undefined)
    return {
      batches: bind(volume, claim),
      saw: [`${volume.metadata.name ?? ''} will do`],
      reason: storageReason('volume', claim, volume),
    };
  const standard = hasClass(claim) ? undefined : defaultStorageClass([...classes.values()]);
  if (standard !== undefined) {
    const storageClassName = standard.metadata.name ?? '';
    return {
      batches: [putClaim({ ...claim, spec: { ...claim.spec, storageClassName } })],
      saw: [`${storageClassName} is the default class now`],
      reason: missingReason(claim, 'storageClassName'),
    };
  }
  if (isDelayed && claim.metadata.annotations?.[SELECTED_NODE] === undefined)
    return pending(claim, view, waitForConsumer(claim, view));
  if (classNameOf(claim) !== '') return provision(claim, found, view);
  const message = 'no persistent volumes available for this claim and no storage class is set';
  return pending(claim, view, eventOn(claim, 'Normal', 'FailedBinding', message));
}

/** Why the volume that a claim asks for by name will not do, or null. Models checkVolumeSatisfyClaim. */
function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | null {
  if (volume.metadata.deletionTimestamp)
    return `the volume is marked for deletion "${volume.metadata.name ?? ''}"`;
  if (!isLargeEnough(volume, claim)) return 'requested PV is too small';
  if (classNameOf(volume) !== classNameOf(claim)) return 'storageClassName does not match';
  if (!matchesAttributesClass(volume, claim)) return 'volumeAttributesClassName does not match';
  if (!matchesVolumeMode(volume, claim)) return 'incompatible volumeMode';
  return supportsAccessModes(volume, claim) ? null : 'incompatible accessMode';
}

/** A claim that names its volume. */
function syncNamed(claim: PersistentVolumeClaim, name: string, view: BinderView): Plan {
  const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(name);
  if (volume === undefined) return pending(claim, view);
  if (volume.spec.claimRef === undefined) {
    const why = mismatch(volume, claim);
    if (why === null)
      return {
        batches: bind(volume, claim),
        saw: [`asks for ${name}`],
        reason: storageReason('volume', claim, volume),
      };
    const message = `Cannot bind to requested volume "${name}": ${why}`;
    return pending(claim, view, eventOn(claim, 'Warning', 'VolumeMismatch', message));
  }
  if (isVolumeBoundToClaim(volume, claim))
    return {
      batches: bind(volume, claim),
      saw: [`${name} is kept for it`],
      reason: storageReason('volume', claim, volume),
    };
  const message = `volume "${name}" already bound to a different claim.`;
  const event = eventOn(claim, 'Warning', 'FailedBinding', message);
  return claim.metadata.annotations?.[BOUND_BY_CONTROLLER] === undefined
    ? pending(claim, view, event)
    : { batches: [], events: [event], failure: message, saw: [] };
}

function lost(claim: PersistentVolumeClaim, reason: string, message: string): Plan {
  if (claim.status?.phase === 'Lost') return NOTHING_TO_DO;
  const event = eventOn(claim, 'Warning', reason, message);
  return {
    batches: claimStatus(claim, 'Lost', undefined, event),
    saw: [message],
    reason: storageReason('unbound', claim),
  };
}

function syncBound(claim: PersistentVolumeClaim, view: BinderView): Plan {
  const { volumeName = '' } = claim.spec;
  if (volumeName === '')
    return lost(
      claim,
      'ClaimLost',
      'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
    );
  const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(volumeName);
  if (volume === undefined)
    return lost(claim, 'ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!');
  if (volume.spec.claimRef !== undefined && volume.spec.claimRef.uid !== claim.metadata.uid)
    return lost(
      claim,
      'ClaimMisbound',
      'Two claims are bound to the same volume, this one is bound incorrectly',
    );
  const batches = bind(volume, claim);
  return batches.length === 0
    ? NOTHING_TO_DO
    : {
        batches,
        saw: ['something of the binding is missing'],
        reason: storageReason('volume', claim, volume),
      };
}

export function syncClaim(claim: PersistentVolumeClaim, view: BinderView): Plan {
  if (claim.metadata.annotations?.[BIND_COMPLETED] !== undefined) return syncBound(claim, view);
  const { volumeName = '' } = claim.spec;
  return volumeName === '' ? syncAny(claim, view) : syncNamed(claim, volumeName, view);
}

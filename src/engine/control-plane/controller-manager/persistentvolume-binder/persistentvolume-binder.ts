/** persistentvolume-binder: gives claims their volumes, and volumes back. Models pkg/controller/volume/persistentvolume pv_controller_base.go. */
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import { objectKey } from '../../../../kube/json/value.ts';
import {
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';
import { syncClaim } from './claims.ts';
import { type BinderMemory, NO_MEMORY, withPod, withVolume } from './memory.ts';
import { onClaimRead, syncVolume } from './volumes.ts';

/** Claims go by `namespace/name`, volumes by their name: the one has a slash, the other never. */
const isVolume = (key: string): boolean => !key.includes('/');

function observe(memory: BinderMemory, change: Change): Observed<BinderMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'pods') return { memory: withPod(memory, change), keys: [] };
  if (change.informer === 'persistentvolumes') {
    const { claimRef } = (change.object as PersistentVolume).spec;
    const claim = claimRef && objectKey(claimRef.namespace, claimRef.name ?? '');
    const keys = change.type !== 'delete' ? [change.key] : claim === undefined ? [] : [claim];
    return { memory: withVolume(memory, change), keys };
  }
  if (change.informer !== 'persistentvolumeclaims') return { memory, keys: [] };
  const { volumeName } = (change.object as PersistentVolumeClaim).spec;
  return { memory, keys: change.type !== 'delete' ? [change.key] : volumeName ? [volumeName] : [] };
}

function reconcile(key: string, view: View<BinderMemory>): Plan {
  if (isVolume(key)) {
    const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(key);
    return volume === undefined ? NOTHING_TO_DO : syncVolume(volume, view);
  }
  const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(key);
  return claim === undefined ? NOTHING_TO_DO : syncClaim(claim, view);
}

function proceed(key: string, view: View<BinderMemory>, _then: unknown, [answer]: readonly Answer[]): Plan {
  const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(key);
  return volume === undefined ? NOTHING_TO_DO : onClaimRead(volume, answer);
}

export const persistentVolumeBinder: Controller<BinderMemory> = {
  name: 'persistentvolume-binder',
  // One for claims and one for volumes, as upstream.
  workers: 2,
  informers: ['persistentvolumeclaims', 'persistentvolumes', 'pods'],
  waitsForOwnWrites: true,
  initial: NO_MEMORY,
  observe,
  reconcile,
  proceed,
};

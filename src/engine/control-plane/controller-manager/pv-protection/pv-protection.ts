/** pv-protection-controller: a volume that is bound does not go. Models pkg/controller/volume/pvprotection. */
import type { PersistentVolume } from '../../../../kube/types/storage.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { isDeletionCandidate, needsFinalizer, withFinalizer } from '../protection.ts';

const FINALIZER = 'kubernetes.io/pv-protection';

function reconcile(key: string, view: View<null>): Plan {
  const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(key);
  if (volume === undefined) return NOTHING_TO_DO;
  const place = { path: `/api/v1/persistentvolumes/${key}`, subject: `persistentvolumes/${key}` };
  if (isDeletionCandidate(volume, FINALIZER) && volume.status?.phase !== 'Bound')
    return withFinalizer(volume, FINALIZER, false, place);
  return needsFinalizer(volume, FINALIZER) ? withFinalizer(volume, FINALIZER, true, place) : NOTHING_TO_DO;
}

export const pvProtectionController: Controller<null> = {
  name: 'pv-protection',
  workers: 1,
  informers: ['persistentvolumes'],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys:
      change.informer === 'persistentvolumes' && (change.type === 'add' || change.type === 'update')
        ? [change.key]
        : [],
  }),
  reconcile,
};

/** Creates a claim that a Pod names but that does not exist. */
import { closestName } from '../../base/edit-distance.ts';
import { defaultStorageClass, LOCAL_PATH } from '../../kube/api/storage-class.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { StorageClass } from '../../kube/types/storage.ts';
import type { SchedulingCluster } from '../cluster.ts';
import type { ObstacleOf } from '../explanation.ts';
import { text } from '../texts.ts';
import type { Change } from './change.ts';

const SIZE = '1Gi';

/** Not for a name that looks like a typo: an empty volume would hide that the data is elsewhere. */
export function createClaim(
  { objects }: SchedulingCluster,
  { metadata: { namespace = 'default' } }: Pod,
  { claim: name, reason }: ObstacleOf<'volume'>,
): readonly Change[] {
  const existing = objects
    .list('persistentvolumeclaims', namespace)
    .map(({ object }) => object.metadata.name ?? '');
  const storageClass = defaultStorageClass(
    objects.list<StorageClass>('storageclasses.storage.k8s.io').map(({ object }) => object),
  );
  // The filters cannot tell whether any other provisioner is running.
  if (!reason.endsWith('not found') || storageClass?.provisioner !== LOCAL_PATH) return [];
  if (closestName(name, existing) !== undefined) return [];
  const newClaim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace },
    spec: {
      storageClassName: storageClass.metadata.name ?? '',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: SIZE } },
    },
  };
  const title = text('change.create-claim', { size: SIZE });
  return [{ kind: 'create-claim', subject: name, field: 'PersistentVolumeClaim', title, newClaim }];
}

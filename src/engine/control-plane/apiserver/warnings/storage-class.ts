import { defaultStorageClass } from '../../../../kube/api/storage-class.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { classNameOf } from '../../../../kube/pods/volumes.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../../kube/types/storage.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import type { StageWorld } from '../types.ts';

const NAME = 'standard';

/** The simulator's own hint for manifests written for kind or minikube, whose default StorageClass is absent here. */
export function storageClassWarningsOf(
  object: KubeObject,
  old: KubeObject | undefined,
  world: StageWorld,
): readonly string[] {
  if (old !== undefined || (object.kind !== 'StatefulSet' && object.kind !== 'PersistentVolumeClaim'))
    return [];
  const claims =
    object.kind === 'StatefulSet' ? ((object as StatefulSet).spec.volumeClaimTemplates ?? []) : [object];
  const isStandard = (one: object) => classNameOf(one as PersistentVolumeClaim) === NAME;
  if (!claims.some(isStandard)) return [];
  const classes = world.objectsOf('storageclasses');
  // A static volume needs no StorageClass object.
  if (classes.has(NAME) || [...world.objectsOf('persistentvolumes').values()].some(isStandard)) return [];
  const other = defaultStorageClass([...classes.values()] as StorageClass[])?.metadata.name;
  return [
    `this cluster has no StorageClass "${NAME}" (the default in kind and minikube), so no volume will be provisioned; create it${other ? `, or omit storageClassName to use "${other}"` : ''}`,
  ];
}

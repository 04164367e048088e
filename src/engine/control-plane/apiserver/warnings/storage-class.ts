/** The simulator's own hints for manifests that were written for a cluster with other StorageClasses. */
import { defaultStorageClass } from '../../../../kube/api/storage-class.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { classNameOf, findMatchingVolume, hasClass } from '../../../../kube/pods/volumes.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import type { StageWorld } from '../types.ts';

const NAME = 'standard';

const volumesOf = (world: StageWorld) =>
  [...world.objectsOf('persistentvolumes').values()] as PersistentVolume[];

const defaultClassOf = (world: StageWorld) =>
  defaultStorageClass([...world.objectsOf('storageclasses').values()] as StorageClass[])?.metadata.name;

/** kind and minikube have a default StorageClass that is absent here. */
function missingClassWarnings(
  claims: readonly PersistentVolumeClaim[],
  world: StageWorld,
): readonly string[] {
  const isStandard = (one: PersistentVolume | PersistentVolumeClaim) => classNameOf(one) === NAME;
  if (!claims.some(isStandard)) return [];
  // A static volume needs no StorageClass object.
  if (world.objectsOf('storageclasses').has(NAME) || volumesOf(world).some(isStandard)) return [];
  const other = defaultClassOf(world);
  return [
    `Kube Orrery: this cluster has no StorageClass "${NAME}" (the default in kind and minikube), so no volume will be provisioned; create it${other ? `, or omit storageClassName to use "${other}"` : ''}`,
  ];
}

/** A plain kubeadm cluster has no default StorageClass, so there a claim without a class binds to a volume without one. */
function defaultClassWarnings(
  claims: readonly PersistentVolumeClaim[],
  volumes: readonly PersistentVolume[],
  world: StageWorld,
): readonly string[] {
  const name = defaultClassOf(world);
  if (name === undefined) return [];
  // A volume that was created a moment ago is still Pending.
  const free = volumes.flatMap((volume) =>
    volume.spec.claimRef ? [] : [{ ...volume, status: { phase: 'Available' } }],
  );
  return claims
    .filter((claim) => !claim.spec.volumeName && (!hasClass(claim) || classNameOf(claim) === name))
    .flatMap((claim) => {
      const match = (storageClassName: string) =>
        findMatchingVolume({ ...claim, spec: { ...claim.spec, storageClassName } }, free, {});
      const volume = match(name) === undefined ? match('') : undefined;
      return volume === undefined
        ? []
        : `Kube Orrery: claim "${claim.metadata.name}" has this cluster's default StorageClass "${name}", so it will not bind to PersistentVolume "${volume.metadata.name}", which has no class; to use that volume, recreate the claim with storageClassName: ""`;
    })
    .slice(0, 1);
}

export function storageClassWarningsOf(
  object: KubeObject,
  old: KubeObject | undefined,
  world: StageWorld,
): readonly string[] {
  if (old !== undefined) return [];
  if (object.kind === 'PersistentVolume' && classNameOf(object as PersistentVolume) === '') {
    const claims = [...world.objectsOf('persistentvolumeclaims').values()] as PersistentVolumeClaim[];
    return defaultClassWarnings(claims.filter(hasClass), [object as PersistentVolume], world);
  }
  if (object.kind !== 'StatefulSet' && object.kind !== 'PersistentVolumeClaim') return [];
  const claims = (
    object.kind === 'StatefulSet' ? ((object as StatefulSet).spec.volumeClaimTemplates ?? []) : [object]
  ) as readonly PersistentVolumeClaim[];
  return [...missingClassWarnings(claims, world), ...defaultClassWarnings(claims, volumesOf(world), world)];
}

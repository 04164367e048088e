import { lookupTable } from '../../../../../base/lookup.ts';
import { compareQuantities } from '../../../../../kube/notation/quantity.ts';
import { forbidden } from '../../../../../kube/api/status.ts';
import { defaultStorageClass } from '../../../../../kube/api/storage-class.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../../../../kube/types/storage.ts';
import { requestedStorageOf, classNameOf, hasClass } from '../../../../../kube/pods/volumes.ts';
import { NO_STAGE_OUTPUT, type Stage } from '../../types.ts';
import { type AdmissionPlugin, createsResource } from './plugin.ts';

/** A claim that says nothing about its class gets the default one. Models plugin/pkg/admission/storage/storageclass/setdefault. */
export const defaultStorageClassName: AdmissionPlugin = {
  name: 'DefaultStorageClass',
  handles: (call) => createsResource(call, '', 'persistentvolumeclaims'),
  admit: (object, _call, world) => {
    const claim = object as PersistentVolumeClaim;
    if (hasClass(claim)) return object;
    const found = defaultStorageClass([
      ...world.classes('storageclasses').values(),
    ] as readonly StorageClass[]);
    return found === undefined
      ? object
      : { ...claim, spec: { ...claim.spec, storageClassName: found.metadata.name ?? '' } };
  },
};

const FINALIZERS: Readonly<Record<string, string>> = lookupTable({
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
});

/** What is in use does not go before it is free. Models plugin/pkg/admission/storage/storageobjectinuseprotection. */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  handles: (call) => Object.keys(FINALIZERS).some((plural) => createsResource(call, '', plural)),
  admit: (object, { info }) => {
    const finalizer = FINALIZERS[info.resource?.plural ?? ''] ?? '';
    const { finalizers = [] } = object.metadata;
    return finalizers.includes(finalizer)
      ? object
      : { ...object, metadata: { ...object.metadata, finalizers: [...finalizers, finalizer] } };
  },
};

const CANNOT_GROW =
  'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';

/** A claim grows only when it has its volume, and the class of that can make it larger. Models plugin/pkg/admission/storage/persistentvolume/resize. */
export const claimResize: Stage = (call, world) => {
  const { info, object, current } = call;
  const old = current?.object as PersistentVolumeClaim | undefined;
  if (
    info.resource?.plural !== 'persistentvolumeclaims' ||
    info.subresource !== '' ||
    (info.verb !== 'update' && info.verb !== 'patch') ||
    object === undefined ||
    old === undefined
  )
    return NO_STAGE_OUTPUT;
  const claim = object as PersistentVolumeClaim;
  if (compareQuantities(requestedStorageOf(claim), requestedStorageOf(old)) <= 0) return NO_STAGE_OUTPUT;
  const refuse = (why: string) => forbidden({ group: '', plural: 'persistentvolumeclaims' }, info.name, why);
  if (old.status?.phase !== 'Bound') return refuse('Only bound persistent volume claims can be expanded');
  const name = classNameOf(claim);
  const found = world.classes('storageclasses').get(name) as StorageClass | undefined;
  return name !== '' && name === classNameOf(old) && found?.allowVolumeExpansion === true
    ? NO_STAGE_OUTPUT
    : refuse(CANNOT_GROW);
};

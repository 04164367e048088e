/** Models the defaults of PersistentVolume, PersistentVolumeClaim and StorageClass. */
import type { KubeObject, ResourceList } from '../../json/value.ts';
import { alter, alterEach, fill, put } from './fill.ts';
import { resourceRequirements, storedQuantity, storedResourceList } from './pod.ts';
import { volumeDefaults } from './volume.ts';
import type { Volume } from '../../types/pod.ts';

export function claimDefaults<T extends object>(object: T): T {
  const out = alter(object, 'spec', (spec: object) => {
    const filled = alter(fill(spec, { volumeMode: 'Filesystem' }), 'resources', resourceRequirements);
    return alter(filled, 'dataSource', (source: { apiGroup?: string | null }) =>
      source.apiGroup === undefined ? { ...source, apiGroup: null } : source,
    );
  });
  return fill(out, { status: { phase: 'Pending' } });
}

export function volumeObjectDefaults(object: KubeObject): KubeObject {
  const out = alter(object, 'spec', (spec: object) => {
    let filled = fill(spec, { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' });
    filled = alter(filled, 'capacity', (list: ResourceList) => storedResourceList(list));
    for (const source of ['hostPath', 'iscsi', 'rbd', 'azureDisk', 'scaleIO']) {
      const value = (filled as Record<string, unknown>)[source];
      if (value !== undefined)
        filled = put(filled, source, volumeDefaults({ name: '', [source]: value } as Volume)[source]);
    }
    return filled;
  });
  return fill(out, { status: { phase: 'Pending' } });
}

export function storageClassDefaults(object: KubeObject): KubeObject {
  return fill(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' });
}

const DRIVER = {
  attachRequired: true,
  fsGroupPolicy: 'ReadWriteOnceWithFSType',
  podInfoOnMount: false,
  requiresRepublish: false,
  seLinuxMount: false,
  storageCapacity: false,
};

export function csiDriverDefaults(object: KubeObject): KubeObject {
  const spec = fill(object['spec'] as { readonly volumeLifecycleModes?: readonly string[] }, DRIVER);
  return put(
    object,
    'spec',
    spec.volumeLifecycleModes?.length ? spec : put(spec, 'volumeLifecycleModes', ['Persistent']),
  );
}

/** Go writes lists of a CSINode that are not there as null. */
export function csiNodeDefaults(object: KubeObject): KubeObject {
  return alter(object, 'spec', (spec: { readonly drivers?: readonly object[] | null }) =>
    spec.drivers === undefined
      ? { ...spec, drivers: null }
      : alterEach(spec, 'drivers', (driver: { readonly topologyKeys?: readonly string[] | null }) =>
          driver.topologyKeys === undefined ? { ...driver, topologyKeys: null } : driver,
        ),
  );
}

export const storageCapacityDefaults = (object: KubeObject): KubeObject =>
  alter(alter(object, 'capacity', storedQuantity), 'maximumVolumeSize', storedQuantity);

import { claimNameOf } from '../../../cluster-model/pods/volumes.ts';
import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'storage',
  place: 'kubelet',
  summary: 'The Pod, its claim, the provisioner, the volume and its files',
  appliesTo: ['persistentvolumeclaims/*'],
  options: ['hide:policy', 'hide:states', 'hide:affinity', 'hide:verdicts', 'with:data'],
  conclusions: ['hide:verdicts'],
  keyFor: ({ key, pod }) => {
    const claim = pod?.spec.volumes?.map(claimNameOf).find(Boolean);
    if (claim) return `persistentvolumeclaims/${pod?.metadata.namespace}/${claim}`;
    return key.startsWith('persistentvolumeclaims/') && key;
  },
});

export type Reading = ReadingOf<typeof declaration>;

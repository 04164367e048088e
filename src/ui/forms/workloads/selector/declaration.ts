import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'selector',
  place: 'kube-controller-manager',
  summary:
    "The Pods inside and outside a ReplicaSet's or a Service's selector. `with:pod` draws a coming Pod with that label, and `with:match` links the selector to the labels.",
  appliesTo: ['replicasets.apps/*', 'services/*'],
  options: ['with:pod=NAME', 'with:match'],
  keyFor: ({ key, pod }) => {
    const owner = pod?.metadata.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
    if (owner) return `replicasets.apps/${pod?.metadata.namespace}/${owner.name}`;
    return /^(?:replicasets\.apps|services)\//.test(key) && key;
  },
});

export type Reading = ReadingOf<typeof declaration>;

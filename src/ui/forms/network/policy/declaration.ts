import { declareForm, type ReadingOf } from '../../declare.ts';
import { isolatedPodsOf, policiesOf } from '../../../cluster-model/objects/network-policies.ts';

export const declaration = declareForm({
  name: 'policy',
  place: 'kernel',
  summary:
    'The NetworkPolicies that isolate the Pod, and what they allow. `with:request` asks about a client, and `with:callers` adds an allowed and a refused one.',
  appliesTo: ['pods/*'],
  alsoDraws: 'Client Pods',
  options: ['with:request=NAME', 'with:callers'],
  keyFor: ({ key, pod, cluster }) =>
    key.startsWith('networkpolicies.')
      ? isolatedPodsOf(cluster, key)[0]
      : pod && policiesOf({ cluster }, pod).length > 0 && key,
});

export type Reading = ReadingOf<typeof declaration>;

/** Which NetworkPolicies isolate which Pods. */
import { matchesLabelSelector } from '../../../../../../kube/notation/labels.ts';
import type { NetworkPolicy } from '../../../../../../kube/types/network.ts';
import type { Pod } from '../../../../../../kube/types/pod.ts';
import type { FormReading } from '../../form.ts';

export function policiesOf(
  { cluster }: Pick<FormReading, 'cluster'>,
  { metadata: { namespace = '', labels } }: Pod,
) {
  return cluster.index
    .list<NetworkPolicy>('networkpolicies.networking.k8s.io', namespace)
    .filter(
      ({ object: { spec } }) =>
        (spec.policyTypes ?? ['Ingress']).includes('Ingress') &&
        matchesLabelSelector(spec.podSelector, labels),
    );
}

/** The keys of the Pods that accept only what a policy allows. */
export const isolatedPodsOf = (cluster: FormReading['cluster'], policy: string): readonly string[] =>
  cluster.index
    .list<Pod>('pods', policy.split('/')[1])
    .flatMap(({ key, object }) =>
      policiesOf({ cluster }, object).some((one) => one.key === policy) ? key : [],
    );

/** Which NetworkPolicies isolate which Pods. */
import { isolates } from '../../../kube/api/network-policy.ts';
import type { NetworkPolicy } from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from './snapshot.ts';

export const policiesOf = ({ cluster }: { readonly cluster: Snapshot }, pod: Pod) =>
  cluster.index
    .list<NetworkPolicy>('networkpolicies.networking.k8s.io', pod.metadata.namespace)
    .filter(({ object }) => isolates(object, pod, 'Ingress'));

/** The keys of the Pods that accept only what a policy allows. */
export const isolatedPodsOf = (cluster: Snapshot, policy: string): readonly string[] =>
  cluster.index
    .list<Pod>('pods', policy.split('/')[1])
    .flatMap(({ key, object }) =>
      policiesOf({ cluster }, object).some((one) => one.key === policy) ? key : [],
    );

/** Which Pods a NetworkPolicy isolates, and which peers and ports its rules allow. */
import { type Labels, matchesLabelSelector } from '../notation/labels.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicyRule,
} from '../types/network.ts';
import type { ContainerPort, Pod } from '../types/pod.ts';

export type PolicyType = 'Ingress' | 'Egress';

/** By default a policy covers ingress, and also egress if it has egress rules. */
export function policyTypesOf({ policyTypes, egress }: NetworkPolicy['spec']): readonly string[] {
  if (policyTypes?.length) return policyTypes;
  return egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
}

/** Policies do not apply to a Pod on the host's network. */
export const isolates = ({ metadata, spec }: NetworkPolicy, pod: Pod, type: PolicyType): boolean =>
  !pod.spec.hostNetwork &&
  metadata.namespace === pod.metadata.namespace &&
  policyTypesOf(spec).includes(type) &&
  matchesLabelSelector(spec.podSelector ?? {}, pod.metadata.labels);

export const rulesOf = ({ spec }: NetworkPolicy, type: PolicyType): readonly NetworkPolicyRule[] =>
  (type === 'Ingress' ? spec.ingress : spec.egress) ?? [];

/** A rule without peers allows every peer. */
export const peersOf = (rule: NetworkPolicyRule): readonly NetworkPolicyPeer[] => rule.from ?? rule.to ?? [];

/** For a peer without an `ipBlock`. No `namespaceSelector` matches an unknown namespace, whose labels are undefined. */
export function peerSelects(
  { namespaceSelector, podSelector }: NetworkPolicyPeer,
  policy: NetworkPolicy,
  { metadata, spec }: Pod,
  namespaceLabels: Labels | undefined,
): boolean {
  const isInNamespace =
    namespaceSelector === undefined
      ? metadata.namespace === policy.metadata.namespace
      : namespaceLabels !== undefined && matchesLabelSelector(namespaceSelector, namespaceLabels);
  return !spec.hostNetwork && isInNamespace && matchesLabelSelector(podSelector ?? {}, metadata.labels);
}

/** The ranges that a rule's port allows, or undefined for all. A name is looked up in the destination's `declared` ports. */
export function portRangesOf(
  { protocol = 'TCP', port, endPort }: NetworkPolicyPort,
  declared: readonly ContainerPort[],
): readonly { readonly port: number; readonly endPort?: number | undefined }[] | undefined {
  if (port === undefined) return undefined;
  if (typeof port === 'number') return [{ port, endPort }];
  return declared
    .filter((one) => one.name === port && (one.protocol ?? 'TCP') === protocol)
    .map(({ containerPort }) => ({ port: containerPort }));
}

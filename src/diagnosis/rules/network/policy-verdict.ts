/** Decides whether NetworkPolicies allow a connection, and which rule came closest if they do not. */
import { contains, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import { declaredPortsOf } from '../../../kube/relations/service-ports.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicyRule,
} from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';

export type Direction = 'ingress' | 'egress';
export type KeyedPolicy = KeyedObject<NetworkPolicy>;

export interface Peer {
  readonly address: string;
  readonly pod?: KeyedObject<Pod> | undefined;
}

/** A connection as policies see it: after a Service's address has been translated to a Pod's. */
export interface Connection {
  readonly from: Peer;
  readonly to: Peer;
  readonly protocol: string;
  readonly port: number;
}

export interface RuleMatch {
  readonly policy: KeyedPolicy;
  readonly rule: NetworkPolicyRule;
  readonly i: number;
  readonly matchesPeer: boolean;
  readonly matchesPort: boolean;
}

export interface Blocked {
  readonly direction: Direction;
  /** The Pod that the policies isolate, and those policies. */
  readonly pod: KeyedObject<Pod>;
  readonly policies: readonly KeyedPolicy[];
  readonly rules: readonly RuleMatch[];
  /** Policies that would allow the connection if they selected the Pod. */
  readonly unselecting: readonly KeyedPolicy[];
}

export const peersOf = (rule: NetworkPolicyRule): readonly NetworkPolicyPeer[] => rule.from ?? rule.to ?? [];

function isInBlock(cidr: string, address: string): boolean {
  const [range, ip] = [parseCidr(cidr), parseIp(address)];
  return range !== undefined && ip !== undefined && contains(range, ip);
}

function isPeer(
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
  { address, pod }: Peer,
  policy: NetworkPolicy,
  objects: ObjectIndex,
): boolean {
  if (ipBlock !== undefined)
    return (
      isInBlock(ipBlock.cidr ?? '', address) && !ipBlock.except?.some((cidr) => isInBlock(cidr, address))
    );
  if (pod === undefined || pod.object.spec.hostNetwork) return false;
  const { namespace, labels } = pod.object.metadata;
  const isInNamespace =
    namespaceSelector === undefined
      ? namespace === policy.metadata.namespace
      : matchesLabelSelector(namespaceSelector, objects.get(`namespaces/${namespace}`)?.metadata.labels);
  return isInNamespace && matchesLabelSelector(podSelector ?? {}, labels);
}

function isPort({ protocol = 'TCP', port, endPort }: NetworkPolicyPort, connection: Connection): boolean {
  if (protocol !== connection.protocol) return false;
  if (typeof port === 'number') return port <= connection.port && connection.port <= (endPort ?? port);
  const declared = connection.to.pod === undefined ? [] : declaredPortsOf(connection.to.pod);
  return (
    port === undefined ||
    declared.some(({ name, containerPort }) => name === port && containerPort === connection.port)
  );
}

function blockedAt(direction: Direction, connection: Connection, objects: ObjectIndex): Blocked | undefined {
  const [{ pod }, other] =
    direction === 'ingress' ? [connection.to, connection.from] : [connection.from, connection.to];
  if (pod === undefined || pod.object.spec.hostNetwork) return undefined;
  const { namespace, labels } = pod.object.metadata;
  const all = objects
    .list<NetworkPolicy>('networkpolicies.networking.k8s.io', namespace)
    .filter(({ object }) => object.spec.policyTypes?.some((type) => type.toLowerCase() === direction));
  const rulesOf = (policy: KeyedPolicy): readonly RuleMatch[] =>
    (policy.object.spec[direction] ?? []).map((rule, i) => ({
      policy,
      rule,
      i,
      matchesPeer:
        peersOf(rule).length === 0 ||
        peersOf(rule).some((peer) => isPeer(peer, other, policy.object, objects)),
      matchesPort: !rule.ports?.length || rule.ports.some((port) => isPort(port, connection)),
    }));
  const allows = (policy: KeyedPolicy) =>
    rulesOf(policy).some(({ matchesPeer, matchesPort }) => matchesPeer && matchesPort);
  const policies = all.filter(({ object }) => matchesLabelSelector(object.spec.podSelector ?? {}, labels));
  if (policies.length === 0 || policies.some(allows)) return undefined;
  return { direction, pod, policies, rules: policies.flatMap(rulesOf), unselecting: all.filter(allows) };
}

/** A connection must be allowed on both sides, so each side that blocks it is returned. */
export function sidesThatBlock(connection: Connection, objects: ObjectIndex): readonly Blocked[] {
  if (connection.from.address === connection.to.address) return [];
  return (['egress', 'ingress'] as const).flatMap(
    (direction) => blockedAt(direction, connection, objects) ?? [],
  );
}

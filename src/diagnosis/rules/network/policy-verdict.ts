/** Decides whether NetworkPolicies allow a connection, and which rule came closest if they do not. */
import {
  isolates,
  peerSelects,
  peersOf,
  policyTypesOf,
  portRangesOf,
  rulesOf,
} from '../../../kube/api/network-policy.ts';
import { contains, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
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

function isInBlock(cidr: string, address: string): boolean {
  const [range, ip] = [parseCidr(cidr), parseIp(address)];
  return range !== undefined && ip !== undefined && contains(range, ip);
}

function isPeer(
  peer: NetworkPolicyPeer,
  { address, pod }: Peer,
  policy: NetworkPolicy,
  objects: ObjectIndex,
): boolean {
  const { ipBlock } = peer;
  if (ipBlock !== undefined)
    return (
      isInBlock(ipBlock.cidr ?? '', address) && !ipBlock.except?.some((cidr) => isInBlock(cidr, address))
    );
  if (pod === undefined) return false;
  const namespace = objects.get(`namespaces/${pod.object.metadata.namespace}`);
  return peerSelects(peer, policy, pod.object, namespace?.metadata.labels ?? {});
}

function isPort(allowed: NetworkPolicyPort, { to, protocol, port }: Connection): boolean {
  if ((allowed.protocol ?? 'TCP') !== protocol) return false;
  const ranges = portRangesOf(allowed, to.pod === undefined ? [] : declaredPortsOf(to.pod));
  return ranges?.some((range) => range.port <= port && port <= (range.endPort ?? range.port)) ?? true;
}

function blockedAt(direction: Direction, connection: Connection, objects: ObjectIndex): Blocked | undefined {
  const [{ pod }, other] =
    direction === 'ingress' ? [connection.to, connection.from] : [connection.from, connection.to];
  if (pod === undefined) return undefined;
  const type = direction === 'ingress' ? 'Ingress' : 'Egress';
  const all = objects
    .list<NetworkPolicy>('networkpolicies.networking.k8s.io', pod.object.metadata.namespace)
    .filter(({ object }) => policyTypesOf(object.spec).includes(type));
  const matchesOf = (policy: KeyedPolicy): readonly RuleMatch[] =>
    rulesOf(policy.object, type).map((rule, i) => ({
      policy,
      rule,
      i,
      matchesPeer:
        peersOf(rule).length === 0 ||
        peersOf(rule).some((peer) => isPeer(peer, other, policy.object, objects)),
      matchesPort: !rule.ports?.length || rule.ports.some((port) => isPort(port, connection)),
    }));
  const allows = (policy: KeyedPolicy) =>
    matchesOf(policy).some(({ matchesPeer, matchesPort }) => matchesPeer && matchesPort);
  const policies = all.filter(({ object }) => isolates(object, pod.object, type));
  if (policies.length === 0 || policies.some(allows)) return undefined;
  return { direction, pod, policies, rules: policies.flatMap(matchesOf), unselecting: all.filter(allows) };
}

/** A connection must be allowed on both sides, so each side that blocks it is returned. */
export function sidesThatBlock(connection: Connection, objects: ObjectIndex): readonly Blocked[] {
  if (connection.from.address === connection.to.address) return [];
  return (['egress', 'ingress'] as const).flatMap(
    (direction) => blockedAt(direction, connection, objects) ?? [],
  );
}

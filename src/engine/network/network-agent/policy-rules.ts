/**
 * NetworkPolicies as rules of a node's kernel. A Pod that a policy selects for a direction gets a chain of its own for it: every rule lets something pass, and what is
 * left at the end is dropped. A Pod that none selects has no chain, and everything passes.
 */
import { fnv1a32 } from '../../../base/hashing/hash.ts';
import {
  isolates,
  peerSelects,
  peersOf,
  type PolicyType,
  portRangesOf,
  rulesOf,
} from '../../../kube/api/network-policy.ts';
import { ipOfNumber, numberOfIp, parseIp } from '../../../kube/notation/ip-address.ts';
import type { Namespace } from '../../../kube/types/node.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicyRule,
} from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { POLICY_CHAIN } from '../../wires/netlink.ts';

export interface PolicyWorld {
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly Pod[];
  readonly namespaces: readonly Namespace[];
}

/** Addresses by the name of their ipset, and the lines of each chain without the chain's own name. */
export interface PolicyRules {
  readonly sets: ReadonlyMap<string, readonly string[]>;
  readonly chains: ReadonlyMap<string, readonly string[]>;
}

const SIDE = {
  Ingress: { own: '-d', peer: 'src', option: '-s' },
  Egress: { own: '-s', peer: 'dst', option: '-d' },
} as const;

const digest = (text: string) => (fnv1a32(text) >>> 0).toString(36).toUpperCase().padStart(7, '0');
export const keyOf = ({
  metadata,
}: {
  readonly metadata: { readonly namespace?: string; readonly name?: string };
}) => `${metadata.namespace ?? ''}/${metadata.name ?? ''}`;

/** With its own addresses a Pod is seen by others; on the node's network it is the node. */
const hasAddress = ({ spec, status }: Pod) =>
  spec.hostNetwork !== true &&
  status?.podIP !== undefined &&
  status.phase !== 'Succeeded' &&
  status.phase !== 'Failed';

function peerPods(peer: NetworkPolicyPeer, policy: NetworkPolicy, { pods, namespaces }: PolicyWorld) {
  const labels = new Map(namespaces.map(({ metadata }) => [metadata.name, metadata.labels ?? {}]));
  return pods.filter(
    (pod) => hasAddress(pod) && peerSelects(peer, policy, pod, labels.get(pod.metadata.namespace)),
  );
}

/** Words that ask for a port; a name is what the Pod that is reached calls it. */
function portWords(allowed: NetworkPolicyPort, reached: readonly Pod[]): readonly string[] {
  const name = (allowed.protocol ?? 'TCP').toLowerCase();
  const declared = reached.flatMap(({ spec }) => spec.containers.flatMap(({ ports = [] }) => ports));
  const ranges = portRangesOf(allowed, declared);
  if (ranges === undefined) return [`-p ${name}`];
  const numbers = ranges.map(({ port, endPort }) => (endPort === undefined ? port : `${port}:${endPort}`));
  return [...new Set(numbers)].map((number) => `-p ${name} -m ${name} --dport ${number}`);
}

interface Writing {
  readonly world: PolicyWorld;
  readonly sets: Map<string, readonly string[]>;
  readonly direction: PolicyType;
  readonly policy: NetworkPolicy;
  readonly pod: Pod;
}

/** What a rule asks of the other end, and the Pods that it may be; one text for each way to match. */
function peerWords(
  { world, sets, direction, policy }: Writing,
  peer: NetworkPolicyPeer,
  place: string,
): { readonly words: readonly string[]; readonly pods: readonly Pod[] } {
  const { option, peer: side } = SIDE[direction];
  const { cidr, except = [] } = peer.ipBlock ?? {};
  // What a block leaves out may still be let in by another rule: it is no match here, and not dropped.
  if (cidr !== undefined)
    return {
      words: cidr.includes(':') ? [] : without(cidr, except).map((range) => `${option} ${range}`),
      pods: [],
    };
  const pods = peerPods(peer, policy, world);
  const name = `KUBE-${side.toUpperCase()}-${digest(`${keyOf(policy)} ${place}`)}`;
  sets.set(name, [...new Set(pods.flatMap(({ status }) => status?.podIP ?? []))].sort());
  return { words: [`-m set --match-set ${name} ${side}`], pods };
}

function ruleLines(writing: Writing, rule: NetworkPolicyRule, at: number): readonly string[] {
  const { direction, policy, pod, world } = writing;
  const peers = peersOf(rule);
  const comment = `-m comment --comment "policy ${keyOf(policy)}"`;
  const ends =
    peers.length === 0
      ? [{ words: [''], pods: world.pods }]
      : peers.map((peer, i) => peerWords(writing, peer, `${direction} ${at} ${i}`));
  return ends.flatMap(({ words, pods }) => {
    const reached = direction === 'Ingress' ? [pod] : pods;
    const ports = rule.ports?.length ? rule.ports.flatMap((port) => portWords(port, reached)) : [''];
    return words.flatMap((word) =>
      ports.map((port) => [word, port, comment, '-j RETURN'].filter((text) => text !== '').join(' ')),
    );
  });
}

interface Range {
  readonly base: number;
  readonly bits: number;
}

function rangeOf(cidr: string): Range {
  const [address = '', bits = '32'] = cidr.split('/');
  return { base: numberOfIp(parseIp(address) ?? []), bits: Number(bits) };
}

const sizeOf = ({ bits }: Range) => 2 ** (32 - bits);
const textOf = ({ base, bits }: Range) => `${ipOfNumber(base)}/${bits}`;

/** The parts of a block that lie in none of the holes, halving it until each part is either. */
export function without(cidr: string, holes: readonly string[]): readonly string[] {
  const gaps = holes.map(rangeOf);
  const split = (range: Range): readonly string[] => {
    const end = range.base + sizeOf(range);
    const touching = gaps.filter((gap) => gap.base < end && gap.base + sizeOf(gap) > range.base);
    if (touching.length === 0) return [textOf(range)];
    if (touching.some((gap) => gap.base <= range.base && gap.base + sizeOf(gap) >= end)) return [];
    const half = { base: range.base, bits: range.bits + 1 };
    return [...split(half), ...split({ ...half, base: range.base + sizeOf(half) })];
  };
  return split(rangeOf(cidr));
}

/** The rules for the Pods of one node. */
export function policyRules(world: PolicyWorld, nodeName: string): PolicyRules {
  const sets = new Map<string, readonly string[]>();
  const chains = new Map<string, readonly string[]>();
  const first: string[] = [];
  const own = world.pods.filter((pod) => pod.spec.nodeName === nodeName && hasAddress(pod));
  for (const pod of own)
    for (const direction of ['Ingress', 'Egress'] as const) {
      const policies = world.policies.filter((policy) => isolates(policy, pod, direction));
      if (policies.length === 0) continue;
      const chain = `KUBE-POD-${direction === 'Ingress' ? 'IN' : 'OUT'}-${digest(keyOf(pod))}`;
      const lines = policies.flatMap((policy) => {
        const writing: Writing = { world, sets, direction, policy, pod };
        return rulesOf(policy, direction).flatMap((rule, i) => ruleLines(writing, rule, i));
      });
      const why = `-m comment --comment "no policy lets it pass"`;
      chains.set(chain, [...lines, `${why} -j DROP`]);
      const comment = `-m comment --comment "${direction} of ${keyOf(pod)}"`;
      first.push(`${SIDE[direction].own} ${pod.status?.podIP ?? ''}/32 ${comment} -j ${chain}`);
    }
  chains.set(POLICY_CHAIN, first);
  return { sets, chains };
}

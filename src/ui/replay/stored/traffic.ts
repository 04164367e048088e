/** What a change of NetworkPolicies does to a running Pod's traffic, by all the policies that select it. */
import { groupBy } from '../../../base/collections/group-by.ts';
import {
  isolates,
  peerSelects,
  peersOf,
  type PolicyType,
  rulesOf,
} from '../../../kube/api/network-policy.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicyRule,
} from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Evidence, inferred, stored } from '../../../protocol/evidence.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import type { Scene } from './links.ts';

/** The connections that one peer of a rule describes. Without a peer and ports, all the others. */
interface Flow {
  readonly type: PolicyType;
  readonly peer: NetworkPolicyPeer | undefined;
  readonly ports: readonly NetworkPolicyPort[];
}

/** Each list has the state before the command and after it. */
export interface Traffic {
  readonly pod: Pod;
  /** The other Pods that have the same policies. */
  readonly alike: readonly Pod[];
  readonly policies: readonly (readonly NetworkPolicy[])[];
  readonly flows: readonly (Flow & { readonly passes: readonly boolean[] })[];
}

const HTTP_PORT = 80;
const POLICIES = 'networkpolicies.networking.k8s.io';
const TYPES = ['Ingress', 'Egress'] as const;

function covers({ protocol = 'TCP', port, endPort }: NetworkPolicyPort, other: NetworkPolicyPort): boolean {
  if (protocol !== (other.protocol ?? 'TCP')) return false;
  if (typeof port !== 'number' || typeof other.port !== 'number')
    return port === undefined || port === other.port;
  return port <= other.port && (other.endPort ?? other.port) <= (endPort ?? port);
}

/** A rule is tried on a Pod that has just the labels that the flow names. */
function allows(
  rule: NetworkPolicyRule,
  policy: NetworkPolicy,
  { peer, ports }: Flow,
  scene: Scene,
): boolean {
  const open = rule.ports ?? [];
  const isCovered = ports.length > 0 && ports.every((port) => open.some((one) => covers(one, port)));
  if (open.length > 0 && !isCovered) return false;
  if (!peer || peersOf(rule).length === 0) return peersOf(rule).length === 0;
  const { namespaceSelector: selector, podSelector, ipBlock } = peer;
  const home = scene.cluster.index
    .list('namespaces')
    .map(({ object }) => object.metadata)
    .findLast(({ name, labels }) =>
      selector ? matchesLabelSelector(selector, labels) : name === policy.metadata.namespace,
    );
  const pod = { metadata: { namespace: home?.name, labels: podSelector?.matchLabels }, spec: {} } as Pod;
  return peersOf(rule).some(
    (one) =>
      JSON.stringify(one) === JSON.stringify(peer) ||
      (!ipBlock &&
        !one.ipBlock &&
        peerSelects(one, policy, pod, home?.labels ?? selector?.matchLabels ?? {})),
  );
}

/** `walls` are the policies that isolate the Pod in the flow's direction. */
const getsThrough = (flow: Flow, walls: readonly NetworkPolicy[], scene: Scene): boolean =>
  walls.length === 0 ||
  walls.some((one) => rulesOf(one, flow.type).some((rule) => allows(rule, one, flow, scene)));

function flowsOf(pod: Pod, states: Traffic['policies'], scene: Scene): Traffic['flows'] {
  return TYPES.flatMap((type) => {
    const walls = states.map((all) => all.filter((policy) => isolates(policy, pod, type)));
    const named = walls
      .flat()
      .flatMap((policy) => rulesOf(policy, type))
      .flatMap((rule) =>
        (peersOf(rule).length > 0 ? peersOf(rule) : [undefined]).map(
          (peer): Flow => ({ type, peer, ports: rule.ports ?? [] }),
        ),
      );
    const flows = walls.flat().length > 0 ? [...named, { type, peer: undefined, ports: [] }] : [];
    return [...new Map(flows.map((flow) => [JSON.stringify(flow), flow])).values()].map((flow) => ({
      ...flow,
      passes: walls.map((all) => getsThrough(flow, all, scene)),
    }));
  });
}

export const isChanged = ({ passes: [was, is] }: Traffic['flows'][number]): boolean => was !== is;

export const policyVersionOf = (policy: NetworkPolicy): Evidence =>
  stored(`${POLICIES}/${policy.metadata.namespace}/${policy.metadata.name}`, policy);

function portOf({ ports: [first = {}] }: Flow, { spec }: Pod): number | undefined {
  const { port = spec.containers[0]?.ports?.[0]?.containerPort ?? HTTP_PORT, protocol = 'TCP' } = first;
  return protocol === 'TCP' && typeof port === 'number' ? port : undefined;
}

/** Connects from a new Pod beside the target. Undefined unless that connection is an example of the flow. */
function testOf(
  { pod, policies: [, now = []] }: Traffic,
  flow: Traffic['flows'][number],
  scene: Scene,
): string | undefined {
  const { type, peer = {}, passes } = flow;
  const port = portOf(flow, pod);
  const address = pod.status?.podIP;
  const isNear = !peer.ipBlock && !peer.namespaceSelector && !peer.podSelector?.matchExpressions;
  if (type !== 'Ingress' || !isNear || port === undefined || !address) return undefined;
  const matchLabels = { run: 'test', ...peer.podSelector?.matchLabels };
  const example = { type, peer: { podSelector: { matchLabels } }, ports: [{ port }] };
  const walls = now.filter((policy) => isolates(policy, pod, type));
  if (getsThrough(example, walls, scene) !== passes[1]) return undefined;
  const run = `kubectl run test --rm -it --restart=Never --image=busybox:1.36 -n ${pod.metadata.namespace}`;
  return `${run} --labels=${formatLabelSelector({ matchLabels })} -- nc -zv -w 3 ${address} ${port}`;
}

/** No packet was sent. Only the state after the command can be tested. */
export function flowInferenceOf(
  traffic: Traffic,
  flow: Traffic['flows'][number],
  side: number,
  scene: Scene,
): Evidence {
  const { pod, policies } = traffic;
  const sources = [scene.cluster.evidenceOf(podKeyOf(pod)), ...(policies[side] ?? []).map(policyVersionOf)];
  return inferred('network-policy', sources, side === 1 ? testOf(traffic, flow, scene) : undefined);
}

/** A written policy allows the flow. Otherwise it may pass because its direction is no longer isolated. */
export const hasOpener = ({ pod, policies: [, now = []] }: Traffic, flow: Flow, scene: Scene): boolean =>
  now.some(
    (policy) =>
      scene.writes.some(({ after }) => after === policy) &&
      isolates(policy, pod, flow.type) &&
      rulesOf(policy, flow.type).some((rule) => allows(rule, policy, flow, scene)),
  );

/** Of the Pods that a written policy selects or selected, the one whose traffic changes most. */
export function trafficOf(scene: Scene): Traffic | undefined {
  const writes = scene.writes.filter(({ object }) => object.kind === 'NetworkPolicy');
  if (writes.length === 0) return undefined;
  const { index } = scene.cluster;
  const kept = index
    .list<NetworkPolicy>(POLICIES)
    .flatMap(({ key, object }) => (writes.some((write) => write.key === key) ? [] : object));
  const written = (['before', 'after'] as const).map(
    (when) => writes.flatMap((write) => write[when] ?? []) as NetworkPolicy[],
  );
  const selecting = (all: readonly NetworkPolicy[], pod: Pod) =>
    all.filter((policy) => TYPES.some((type) => isolates(policy, pod, type)));
  const pods = index
    .list<Pod>('pods')
    .map(({ object: pod }) => ({ pod, policies: written.map((own) => selecting([...own, ...kept], pod)) }))
    .filter(({ pod }) => isPodActive(pod) && pod.spec.nodeName && selecting(written.flat(), pod).length > 0);
  const groups = groupBy(pods, ({ policies }) =>
    policies.map((all) => all.map((one) => one.metadata.uid)).join(' '),
  );
  const rankOf = ({ flows, policies }: Traffic) =>
    flows.filter(isChanged).length + policies.flat().length / 2;
  return [...groups.values()]
    .map((group): Traffic => {
      const { pod, policies } = group[0] as (typeof pods)[number];
      return {
        pod,
        policies,
        alike: group.slice(1).map((one) => one.pod),
        flows: flowsOf(pod, policies, scene),
      };
    })
    .toSorted(
      (a, b) => Number(b.flows.some(isChanged)) - Number(a.flows.some(isChanged)) || rankOf(b) - rankOf(a),
    )[0];
}

/** What a node's kernel holds at an instant: a Service's rules, and the NetworkPolicies of its Pods. */
import { isolates, peersOf, type PolicyType, rulesOf } from '../../../kube/api/network-policy.ts';
import { formatLabelSelector } from '../../../kube/notation/labels.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../../../kube/types/network.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { allOf, type Cited, type Evidence, observed, stored } from '../../../protocol/evidence.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** A Service and the position of one of its ports. */
export interface ServicePortKey {
  readonly key: string;
  readonly port: number;
}

export interface ServiceRules {
  /** The ClusterIP and port. */
  readonly address: string;
  readonly endpoints: readonly string[];
  /** The Service's other ports, which have rules of their own. */
  readonly otherPortCount: number;
}

const SLICES = 'endpointslices.discovery.k8s.io/';

export function slicesAt(trace: TraceWindow, service: string, us: number) {
  const [, namespace, name] = service.split('/');
  return trace
    .objectsAt(us, `${SLICES}${namespace}/`)
    .map(({ key, object }) => ({ key, object: object as EndpointSlice }))
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === name);
}

/** What a Service's rules are made from: the Service and its EndpointSlices, and the write that installed them. */
export function rulesEvidenceAt(trace: TraceWindow, service: string, us: number, write?: HopEvent): Evidence {
  const slices = slicesAt(trace, service, us).map(({ key, object }) => stored(key, object));
  return allOf(evidenceAt(trace, service, us), ...slices, ...(write ? [observed(write)] : []));
}

/** The rules of a Service port as its objects describe them. Undefined without a ClusterIP. */
export function desiredRulesAt(
  trace: TraceWindow,
  { key, port }: ServicePortKey,
  us: number,
): ServiceRules | undefined {
  const service = trace.objectAt(key, us)?.object as Service | undefined;
  const own = service?.spec.ports?.[port];
  if (service === undefined || own === undefined || !/^\d/.test(service.spec.clusterIP ?? ''))
    return undefined;
  const endpoints = slicesAt(trace, key, us).flatMap(({ object }) => {
    const { ports, endpoints: listed } = object;
    const target = ports?.find(({ name = '' }) => name === (own.name ?? ''));
    if (!target) return [];
    return (listed ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => `${addresses[0]}:${target.port}`);
  });
  const { clusterIP, ports: all = [] } = service.spec;
  return { address: `${clusterIP}:${own.port}`, endpoints: endpoints.sort(), otherPortCount: all.length - 1 };
}

/**
 * The instant whose objects a node's rules reflect: that of the last change that its kube-proxy had
 * received when it began its last complete sync.
 */
export function syncedAtUs(trace: TraceWindow, node: string, us: number): number {
  const proxy = `kube-proxy/${node}`;
  const phases = trace.phasesOf(proxy);
  const end = phases.findLast(({ from, atUs }) => from === 'writing' && atUs <= us);
  const begin = end && phases.findLast(({ to, id }) => to === 'writing' && id < end.id);
  if (begin === undefined) return trace.startUs;
  for (let i = countUpTo(trace.hops, begin.atUs, ({ atUs }) => atUs) - 1; i >= 0; i -= 1) {
    const hop = trace.hops[i];
    if (hop?.to !== proxy || hop.wire !== 'http' || hop.dueAtUs > begin.atUs) continue;
    if (hop.role === 'answer' || hop.subject.startsWith(SLICES) || hop.subject.startsWith('services/'))
      return hop.atUs;
  }
  return begin.atUs;
}

/** The Service port that an address belongs to. `isNodeAddress` allows node ports. */
export function servicePortFor(
  trace: TraceWindow,
  destination: string,
  isNodeAddress: boolean,
  us: number,
): ServicePortKey | undefined {
  const [address, number] = destination.split(':');
  for (const { key, object } of trace.objectsAt(us, 'services/')) {
    const { spec, status } = object as Service;
    const isOwn =
      spec.clusterIP === address || status?.loadBalancer?.ingress?.some(({ ip }) => ip === address);
    const port = (spec.ports ?? []).findIndex((one) => (isOwn ? one.port : one.nodePort) === Number(number));
    if (isOwn || (isNodeAddress && port >= 0)) return { key, port: Math.max(0, port) };
  }
  return undefined;
}

export interface PolicyLine extends Cited {
  readonly key: string;
  readonly name: string;
  readonly direction: PolicyType;
  /** Empty if it selects every Pod of its namespace. */
  readonly selector: string;
  /** The peers that it allows, `*` for all. Empty if it allows nothing. */
  readonly peers: readonly string[];
}

function peerTextOf({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer): string {
  const selectors = [namespaceSelector, podSelector].flatMap((one) => (one ? formatLabelSelector(one) : []));
  return ipBlock?.cidr ?? selectors.join(' ').replaceAll('<none>', '*');
}

/** The policies that isolate a Pod in one direction. */
export function policiesOf(
  trace: TraceWindow,
  podKey: string,
  direction: PolicyType,
  us: number,
): readonly PolicyLine[] {
  const pod = trace.objectAt(podKey, us)?.object as Pod | undefined;
  if (pod === undefined) return [];
  const prefix = `networkpolicies.networking.k8s.io/${pod.metadata.namespace}/`;
  return trace.objectsAt(us, prefix).flatMap(({ key, object }) => {
    const policy = object as NetworkPolicy;
    if (!isolates(policy, pod, direction)) return [];
    const { metadata, spec } = policy;
    const peers = rulesOf(policy, direction)
      .map(peersOf)
      .flatMap((listed) => (listed.length === 0 ? '*' : listed.map(peerTextOf)));
    const selector = formatLabelSelector(spec.podSelector ?? {}).replace('<none>', '');
    return [{ key, evidence: stored(key, policy), name: metadata.name ?? '', direction, selector, peers }];
  });
}

export interface ServiceTable {
  /** The Service of each port that has a ClusterIP. */
  readonly names: readonly string[];
  /** Where the request's entry is. A node port comes after all of them. */
  readonly index: number;
  /** The Services that it was made from. */
  readonly services: readonly Evidence[];
}

/** iptables lists the Services in the order of their keys. */
export function serviceTableAt(trace: TraceWindow, destination: string, us: number): ServiceTable {
  const services = trace.objectsAt(us, 'services/');
  const entries = services.flatMap(({ object }) => {
    const {
      metadata: { name = '' },
      spec: { clusterIP = '', ports = [] },
    } = object as Service;
    return /^\d/.test(clusterIP) ? ports.map(({ port }) => ({ name, address: `${clusterIP}:${port}` })) : [];
  });
  const index = entries.findIndex(({ address }) => address === destination);
  return {
    names: entries.map(({ name }) => name),
    index: index < 0 ? entries.length : index,
    services: services.map(({ key, object }) => stored(key, object as Service)),
  };
}

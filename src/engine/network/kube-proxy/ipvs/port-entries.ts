/**
 * The kernel entries that one port of a Service needs in IPVS mode. Models the loop over svcPortMap,
 * syncService and syncEndpoint in pkg/proxy/ipvs/proxier.go.
 */
import type { RealServer, VirtualServer, VirtualServerKey } from '../../../wires/ipvs.ts';
import { cidrContains, isLoopback, withPort } from '../addresses.ts';
import type { EndpointInfo } from '../endpoints.ts';
import { nodePortIps } from '../node-port-addresses.ts';
import { PortRuleCache } from '../port-rule-cache.ts';
import type { ProxierSettings } from '../proxier.ts';
import type { ServicePortInfo } from '../service-ports.ts';
import { type NodeTopology, type UsableEndpoints, usableEndpoints } from '../topology.ts';
import type { SetName } from './sets.ts';

export type KernelEntry =
  | { readonly kind: 'service'; readonly service: VirtualServer }
  | { readonly kind: 'server'; readonly service: VirtualServerKey; readonly server: RealServer }
  /** On the interface that holds the addresses of Services. */
  | { readonly kind: 'address'; readonly address: string }
  | { readonly kind: 'entry'; readonly set: SetName; readonly entry: string }
  /** A balancer's address that the node itself must not use; only a rule of iptables tells. */
  | { readonly kind: 'closed'; readonly service: VirtualServerKey };

export const serviceKey = ({ protocol, address, port }: VirtualServerKey): string =>
  `${protocol} ${withPort(address, port)}`;

export function kernelEntryKey(thing: KernelEntry): string {
  switch (thing.kind) {
    case 'service':
    case 'closed':
      return `${thing.kind} ${serviceKey(thing.service)}`;
    case 'server':
      return `server ${serviceKey(thing.service)} ${withPort(thing.server.address, thing.server.port)}`;
    case 'address':
      return `address ${thing.address}`;
    case 'entry':
      return `entry ${thing.set} ${thing.entry}`;
  }
}

export function isSameKernelEntry(a: KernelEntry, b: KernelEntry): boolean {
  if (a.kind === 'service' && b.kind === 'service')
    return (
      a.service.scheduler === b.service.scheduler &&
      a.service.persistenceInSeconds === b.service.persistenceInSeconds
    );
  return a.kind !== 'server' || b.kind !== 'server' || a.server.weight === b.server.weight;
}

interface Situation {
  readonly port: ServicePortInfo;
  readonly settings: ProxierSettings;
  readonly protocol: VirtualServerKey['protocol'];
  readonly usable: UsableEndpoints;
}

const entry = (set: SetName, text: string): KernelEntry => ({ kind: 'entry', set, entry: text });

/** With policy Local and no endpoint here all others are taken: Pods of the node may still use them, and who comes from outside gets no answer that it knows. */
function endpointsFor({ usable }: Situation, isLocal: boolean): readonly EndpointInfo[] {
  return isLocal && usable.local.length > 0 ? usable.local : usable.cluster;
}

function serverEntries(
  situation: Situation,
  address: string,
  number: number,
  isLocal: boolean,
): readonly KernelEntry[] {
  const { port, settings, protocol } = situation;
  const service: VirtualServerKey = { protocol, address, port: number };
  const virtual: VirtualServer = {
    ...service,
    scheduler: settings.scheduler,
    persistenceInSeconds: port.affinityInSeconds,
  };
  return [
    { kind: 'service', service: virtual },
    ...endpointsFor(situation, isLocal).map((endpoint): KernelEntry => {
      const server = { address: endpoint.ip, port: endpoint.port, weight: 1 };
      return { kind: 'server', service, server };
    }),
  ];
}

/** An address that the machine has anyway is not added a second time. */
function boundAddressEntries({ settings }: Situation, address: string): readonly KernelEntry[] {
  return settings.interfaceAddresses.includes(address)
    ? []
    : [{ kind: 'address', address }, entry('IPVS-IPS', address)];
}

function outsideAddress(situation: Situation, address: string): readonly KernelEntry[] {
  const { port } = situation;
  return [
    ...serverEntries(situation, address, port.port, port.externalPolicyLocal),
    ...boundAddressEntries(situation, address),
  ];
}

/** Who may come in when source ranges are named. A node that is in them also comes with the balancer's address. */
function sourceRangeEntries({ port, settings, protocol }: Situation, vip: string): readonly KernelEntry[] {
  const ranges = port.loadBalancerSourceRanges;
  if (ranges.length === 0) return [];
  const place = `${vip},${protocol}:${port.port}`;
  const isNodeAllowed =
    settings.nodeIp !== '' && ranges.some((range) => cidrContains(range, settings.nodeIp));
  return [
    entry('LOAD-BALANCER-FW', place),
    ...ranges.map((range) => entry('LOAD-BALANCER-SOURCE-CIDR', `${place},${range}`)),
    isNodeAllowed
      ? entry('LOAD-BALANCER-SOURCE-IP', `${place},${vip}`)
      : { kind: 'closed', service: { protocol, address: vip, port: port.port } },
  ];
}

function loadBalancerEntries(situation: Situation): readonly KernelEntry[] {
  const { port, protocol } = situation;
  return port.loadBalancerVips.flatMap((vip) => {
    const place = `${vip},${protocol}:${port.port}`;
    return [
      entry('LOAD-BALANCER', place),
      ...(port.externalPolicyLocal ? [entry('LOAD-BALANCER-LOCAL', place)] : []),
      ...sourceRangeEntries(situation, vip),
      ...outsideAddress(situation, vip),
    ];
  });
}

/** The set of a protocol's node ports; only that of SCTP knows addresses. */
const NODE_PORT_SETS: Readonly<Record<VirtualServerKey['protocol'], readonly [SetName, SetName]>> = {
  tcp: ['NODE-PORT-TCP', 'NODE-PORT-LOCAL-TCP'],
  udp: ['NODE-PORT-UDP', 'NODE-PORT-LOCAL-UDP'],
  sctp: ['NODE-PORT-SCTP-HASH', 'NODE-PORT-LOCAL-SCTP-HASH'],
};

function nodePortEntries(situation: Situation): readonly KernelEntry[] {
  const { port, settings, protocol } = situation;
  const { nodePort, externalPolicyLocal } = port;
  const ips = nodePortIps(settings.nodePortAddresses, settings.interfaceAddresses).filter(
    (ip) => !isLoopback(ip) && !ip.startsWith('fe80:'),
  );
  if (nodePort === 0 || ips.length === 0) return [];
  const entries = protocol === 'sctp' ? ips.map((ip) => `${ip},sctp:${nodePort}`) : [String(nodePort)];
  const [all, local] = NODE_PORT_SETS[protocol];
  return [
    ...(externalPolicyLocal ? [all, local] : [all]).flatMap((set) => entries.map((text) => entry(set, text))),
    ...ips.flatMap((ip) => serverEntries(situation, ip, nodePort, externalPolicyLocal)),
  ];
}

/** All about the cluster address, which is the same on every node. */
function clusterIpEntries(situation: Situation): readonly KernelEntry[] {
  const { port, protocol } = situation;
  return [
    entry('CLUSTER-IP', `${port.clusterIp},${protocol}:${port.port}`),
    ...serverEntries(situation, port.clusterIp, port.port, port.internalPolicyLocal),
    { kind: 'address', address: port.clusterIp },
    entry('IPVS-IPS', port.clusterIp),
  ];
}

function externalIpEntries(situation: Situation): readonly KernelEntry[] {
  const { port, protocol } = situation;
  const set = port.externalPolicyLocal ? 'EXTERNAL-IP-LOCAL' : 'EXTERNAL-IP';
  return port.externalIps.flatMap((ip) => [
    entry(set, `${ip},${protocol}:${port.port}`),
    ...outsideAddress(situation, ip),
  ]);
}

const written = new PortRuleCache<readonly KernelEntry[]>();

export function portEntries(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  settings: ProxierSettings,
  node: NodeTopology,
): readonly KernelEntry[] {
  const protocol = port.protocol.toLowerCase() as VirtualServerKey['protocol'];
  const situation: Situation = { port, settings, protocol, usable: usableEndpoints(endpoints, port, node) };
  const isHere = ({ nodeName }: EndpointInfo) => nodeName !== '' && nodeName === node.nodeName;
  return [
    ...endpoints
      .filter(isHere)
      .map(({ ip, port: number }) => entry('LOOP-BACK', `${ip},${protocol}:${number},${ip}`)),
    ...written.of(port, endpoints, settings.scheduler, () => clusterIpEntries(situation)),
    ...externalIpEntries(situation),
    ...loadBalancerEntries(situation),
    ...nodePortEntries(situation),
    ...(port.healthCheckNodePort === 0
      ? []
      : [entry('HEALTH-CHECK-NODE-PORT', String(port.healthCheckNodePort))]),
  ];
}

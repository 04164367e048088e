/** Ports of Services as one address family has them. Models pkg/proxy: serviceport.go, servicechangetracker.go, types.go. */
import type { Service, ServicePort } from '../../../kube/types/service.ts';
import { keyOf } from '../../../kube/json/value.ts';
import type { IpFamily } from '../../wires/netlink.ts';
import { addressesOf, cidrsOf, isWholeFamily } from './addresses.ts';

export type ServiceProtocol = 'TCP' | 'UDP' | 'SCTP';

export interface ServicePortInfo {
  /** `namespace/name` of its Service. */
  readonly service: string;
  /** `namespace/name:port`, or `namespace/name` when the port has no name: what comments of rules say. */
  readonly name: string;
  /** By which `endpointsByPort` knows its endpoints. */
  readonly endpointsKey: string;
  readonly protocol: ServiceProtocol;
  readonly clusterIp: string;
  readonly port: number;
  /** 0: it has none. */
  readonly nodePort: number;
  readonly externalIps: readonly string[];
  /** Addresses of load balancers that leave the packet's destination as it is. */
  readonly loadBalancerVips: readonly string[];
  /** Empty: from everywhere. */
  readonly loadBalancerSourceRanges: readonly string[];
  /** 0: a client's connections are not kept together. */
  readonly affinityInSeconds: number;
  /** 0: it has none. */
  readonly healthCheckNodePort: number;
  readonly externalPolicyLocal: boolean;
  readonly internalPolicyLocal: boolean;
}

const AFFINITY_IN_SECONDS = 10_800;

/** Joins a port's name and protocol, as EndpointSlices and Services both have them. */
export const endpointsKey = (portName: string, protocol: string): string => `${portName}/${protocol}`;

const FAMILY_NAMES: Readonly<Record<IpFamily, string>> = { ipv4: 'IPv4', ipv6: 'IPv6' };

function clusterIpOf({ spec }: Service, family: IpFamily): string | undefined {
  const { ipFamilies = [], clusterIPs = [], clusterIP = '' } = spec;
  const own = ipFamilies.length === 0 ? [clusterIP] : [clusterIPs[ipFamilies.indexOf(FAMILY_NAMES[family])]];
  return addressesOf(
    family,
    own.filter((ip) => ip !== undefined),
  )[0];
}

function isExternallyAccessible({ spec }: Service): boolean {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') return true;
  return spec.type === 'ClusterIP' && (spec.externalIPs?.length ?? 0) > 0;
}

interface Ingress {
  readonly ip?: string;
  readonly ipMode?: string;
}

/** A balancer in mode Proxy changes the destination itself: its address is none of the node's business. */
function vipsOf(service: Service, family: IpFamily): readonly string[] {
  const ingress: readonly Ingress[] = service.status?.loadBalancer?.ingress ?? [];
  const vips = ingress.filter(({ ip, ipMode = 'VIP' }) => ip !== undefined && ipMode === 'VIP');
  return addressesOf(
    family,
    vips.map(({ ip = '' }) => ip),
  );
}

function affinityInSeconds({ spec }: Service): number {
  if (spec.sessionAffinity !== 'ClientIP') return 0;
  const config = spec['sessionAffinityConfig'] as
    | { readonly clientIP?: { readonly timeoutSeconds?: number } }
    | undefined;
  return config?.clientIP?.timeoutSeconds ?? AFFINITY_IN_SECONDS;
}

function rangesOf({ spec }: Service, family: IpFamily): readonly string[] {
  const ranges = cidrsOf(family, (spec['loadBalancerSourceRanges'] as readonly string[] | undefined) ?? []);
  return ranges.some(isWholeFamily) ? [] : ranges;
}

/** By family. Every node watches the same objects: what one has read of them serves all. */
const known: Readonly<Record<IpFamily, WeakMap<Service, readonly ServicePortInfo[]>>> = {
  ipv4: new WeakMap(),
  ipv6: new WeakMap(),
};

/** The ports of a Service that this family proxies: none of headless ones, of type ExternalName, or without an address of the family. */
export function servicePorts(service: Service, family: IpFamily): readonly ServicePortInfo[] {
  const ports = known[family].get(service) ?? readPorts(service, family);
  known[family].set(service, ports);
  return ports;
}

function readPorts(service: Service, family: IpFamily): readonly ServicePortInfo[] {
  const { spec } = service;
  const clusterIp = clusterIpOf(service, family);
  if (spec.clusterIP === 'None' || !spec.clusterIP || spec.type === 'ExternalName' || clusterIp === undefined)
    return [];
  const key = keyOf(service);
  const externalPolicyLocal = isExternallyAccessible(service) && spec.externalTrafficPolicy === 'Local';
  const checked = externalPolicyLocal && spec.type === 'LoadBalancer';
  const ofService = {
    clusterIp,
    externalIps: addressesOf(family, spec.externalIPs ?? []),
    loadBalancerVips: vipsOf(service, family),
    loadBalancerSourceRanges: rangesOf(service, family),
    affinityInSeconds: affinityInSeconds(service),
    healthCheckNodePort: checked ? ((spec['healthCheckNodePort'] as number | undefined) ?? 0) : 0,
    externalPolicyLocal,
    internalPolicyLocal: spec.internalTrafficPolicy === 'Local',
  };
  return (spec.ports ?? []).map(({ name = '', protocol = 'TCP', port, nodePort = 0 }: ServicePort) => ({
    service: key,
    name: name === '' ? key : `${key}:${name}`,
    endpointsKey: endpointsKey(name, protocol),
    protocol: protocol as ServiceProtocol,
    port,
    nodePort,
    ...ofService,
  }));
}

/** Whether something other than the cluster address leads to the port. */
export function isReachableFromOutside(port: ServicePortInfo): boolean {
  return port.nodePort !== 0 || port.loadBalancerVips.length > 0 || port.externalIps.length > 0;
}

/** Whether traffic policy Cluster ever holds for the port. It does for what comes from outside even when the policy is Local: the node's own traffic is let through. */
export function usesClusterEndpoints(port: ServicePortInfo): boolean {
  return !port.internalPolicyLocal || isReachableFromOutside(port);
}

export function usesLocalEndpoints(port: ServicePortInfo): boolean {
  return port.internalPolicyLocal || (port.externalPolicyLocal && isReachableFromOutside(port));
}

/** Finds what lies behind a name: addresses of Services, endpoints and Pods. Models plugin/kubernetes/kubernetes.go. */
import { ipText, isMappedV4, parseIp } from '../../../../../kube/notation/ip-address.ts';
import {
  type Address,
  type ClusterIndex,
  type IndexedService,
  type IndexedSlice,
  type Port,
  slicesOf,
} from '../cluster-index.ts';
import type { KubernetesConfig } from '../config.ts';
import { type RecordRequest, parseRecordRequest } from './record-request.ts';

/** Something that a name leads to. */
export interface Target {
  /** An address, or the name that an ExternalName Service stands for. */
  readonly host: string;
  readonly port: number;
  /** The name that belongs to the address alone: what SRV records point at. */
  readonly owner: string;
}

/** `missing`: the name does not exist. An empty list: it does, and holds nothing of the kind. */
export type Targets = readonly Target[] | 'missing';

const isSame = (a: string, b: string) => a.toLowerCase() === b.toLowerCase();

const isPortWanted = ({ port, protocol }: RecordRequest, offered: Port) =>
  (port === '' || isSame(port, offered.name)) && (protocol === '' || isSame(protocol, offered.protocol));

/** The address as Go's net.ParseIP reads it, which takes no leading zeros in IPv4; its bytes, or undefined. */
export function readIp(text: string): readonly number[] | undefined {
  const bytes = parseIp(text);
  if (bytes === undefined || /(^|[:.])0\d+(\.|$)/.test(text.includes('.') ? text : '')) return undefined;
  return isMappedV4(bytes) ? bytes.slice(12) : bytes;
}

export function isExposed({ namespaces }: KubernetesConfig, index: ClusterIndex, namespace: string): boolean {
  return (namespaces.length === 0 || namespaces.includes(namespace)) && index.namespaces.has(namespace);
}

/** The label of an endpoint: its hostname, or the Pod's name where that is wished, or its address with dashes. */
export function endpointLabel(
  { ip, hostname, podName }: Address,
  { usesPodNames }: KubernetesConfig,
): string {
  if (hostname !== '') return hostname;
  if (usesPodNames && podName !== '') return podName;
  const dashed = ip.replaceAll(/[.:]/g, '-');
  return ip.includes(':') && dashed.endsWith('-') ? `${dashed}0` : dashed;
}

function podTargets(
  config: KubernetesConfig,
  index: ClusterIndex,
  wanted: RecordRequest,
  zone: string,
): Targets {
  const { name, namespace } = wanted;
  if (config.podMode === 'disabled') return 'missing';
  if (name === '') return [];
  const isV4 = name.split('-').length === 4 && !name.includes('--');
  const ip = name.replaceAll('-', isV4 ? '.' : ':');
  const bytes = readIp(ip);
  const target = { host: ip, port: 0, owner: `${name}.${namespace}.pod.${zone}` };
  if (config.podMode === 'insecure') return bytes === undefined ? 'missing' : [target];
  const pods = (index.podsByIp.get(ip) ?? []).filter((key) => key.startsWith(`${namespace}/`));
  return pods.length === 0 ? 'missing' : pods.map(() => target);
}

function endpointTargets(
  config: KubernetesConfig,
  slices: readonly IndexedSlice[],
  wanted: RecordRequest,
  owner: string,
): Targets {
  const found: Target[] = [];
  for (const { addresses, ports } of slices)
    for (const address of addresses) {
      const label = endpointLabel(address, config);
      if (wanted.endpoint !== '' && !isSame(wanted.endpoint, label)) continue;
      for (const port of ports)
        if (isPortWanted(wanted, port))
          found.push({ host: address.ip, port: port.port, owner: `${label}.${owner}` });
    }
  return found.length === 0 ? 'missing' : found;
}

function externalTargets({ externalName }: IndexedService, wanted: RecordRequest, owner: string): Targets {
  const isPlain = wanted.endpoint === '' && wanted.port === '' && wanted.protocol === '';
  if (!isPlain || readIp(externalName) !== undefined) return 'missing';
  return [{ host: externalName, port: 0, owner }];
}

function serviceTargets(
  config: KubernetesConfig,
  index: ClusterIndex,
  wanted: RecordRequest,
  zone: string,
): Targets {
  if (wanted.name === '') return [];
  const key = `${wanted.namespace}/${wanted.name}`;
  const service = index.services.get(key);
  if (service === undefined) return 'missing';
  const slices = config.watchesEndpoints ? slicesOf(index, key) : [];
  const owner = `${service.name}.${service.namespace}.svc.${zone}`;
  if (service.isExternal) return externalTargets(service, wanted, owner);
  const isEmpty = !service.isHeadless && slices.every(({ addresses }) => addresses.length === 0);
  if (config.ignoresEmptyServices && isEmpty) return 'missing';
  if (service.isHeadless || wanted.endpoint !== '') return endpointTargets(config, slices, wanted, owner);
  const ports = service.ports.filter((port) => isPortWanted(wanted, port));
  if (ports.length === 0) return 'missing';
  return ports.flatMap(({ port }) => service.clusterIps.map((host) => ({ host, port, owner })));
}

/** What lies behind `name` (lower case) in `zone`. */
export function findTargets(
  config: KubernetesConfig,
  index: ClusterIndex,
  name: string,
  zone: string,
): Targets {
  const wanted = parseRecordRequest(name, zone);
  if (wanted === undefined) return 'missing';
  if (wanted.kind === '') return [];
  if (/\.(in-addr|ip6)\.arpa\.$/.test(name) || !isExposed(config, index, wanted.namespace)) return 'missing';
  return wanted.kind === 'pod'
    ? podTargets(config, index, wanted, zone)
    : serviceTargets(config, index, wanted, zone);
}

/** The address as answers show it, with its type; undefined for a name. */
export function addressOf(host: string): { readonly type: 'A' | 'AAAA'; readonly data: string } | undefined {
  const bytes = readIp(host);
  return bytes === undefined ? undefined : { type: bytes.length === 4 ? 'A' : 'AAAA', data: ipText(bytes) };
}

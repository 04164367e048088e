/**
 * What CoreDNS keeps of Services, EndpointSlices, Namespaces and Pods: the few fields that answers are made of, found by name and by address. Changed object by
 * object. Models plugin/kubernetes/object and controller.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';

export interface Port {
  /** -1 stands for "has none": such a Service has an address and no SRV record. */
  readonly port: number;
  readonly name: string;
  readonly protocol: string;
}

export interface IndexedService {
  readonly name: string;
  readonly namespace: string;
  readonly isExternal: boolean;
  readonly externalName: string;
  readonly isHeadless: boolean;
  readonly clusterIps: readonly string[];
  readonly ports: readonly Port[];
}

export interface Address {
  readonly ip: string;
  readonly hostname: string;
  readonly podName: string;
}

export interface IndexedSlice {
  /** namespace/name of its Service. */
  readonly service: string;
  /** Ready ones only. */
  readonly addresses: readonly Address[];
  readonly ports: readonly Port[];
}

/** Keys are namespace/name. */
export interface ClusterIndex {
  readonly services: SortedMap<IndexedService>;
  readonly servicesByIp: SortedMap<readonly string[]>;
  readonly slices: SortedMap<IndexedSlice>;
  readonly slicesByService: SortedMap<readonly string[]>;
  readonly slicesByIp: SortedMap<readonly string[]>;
  readonly namespaces: SortedMap<true>;
  /** Address of each Pod, and the other way round. */
  readonly pods: SortedMap<string>;
  readonly podsByIp: SortedMap<readonly string[]>;
  /** Unix time of the last change that counts: the serial of the zone. 0 before the first. */
  readonly serial: number;
}

const NO_PORTS: readonly Port[] = [{ port: -1, name: '', protocol: '' }];
const SERVICE_NAME = 'kubernetes.io/service-name';
const LABEL_MAX = 63;

export const EMPTY_INDEX: ClusterIndex = {
  services: SortedMap.empty(),
  servicesByIp: SortedMap.empty(),
  slices: SortedMap.empty(),
  slicesByService: SortedMap.empty(),
  slicesByIp: SortedMap.empty(),
  namespaces: SortedMap.empty(),
  pods: SortedMap.empty(),
  podsByIp: SortedMap.empty(),
  serial: 0,
};

type Lists = SortedMap<readonly string[]>;

/** The lists with `key` taken out of those that `before` names, and put into those that `after` does. */
function relisted(lists: Lists, key: string, before: readonly string[], after: readonly string[]): Lists {
  const old = new Set(before);
  const now = new Set(after);
  let next = lists;
  for (const name of old) {
    if (now.has(name)) continue;
    const left = (next.get(name) ?? []).filter((each) => each !== key);
    next = left.length === 0 ? next.without(name) : next.with(name, left);
  }
  for (const name of now) if (!old.has(name)) next = next.with(name, [...(next.get(name) ?? []), key]);
  return next;
}

const portsText = (ports: readonly Port[]) =>
  ports.map(({ name, port, protocol }) => `${name} ${port} ${protocol}`).join();

function indexedService({ metadata, spec }: Service): IndexedService {
  const clusterIps = spec.clusterIPs?.length ? spec.clusterIPs : [spec.clusterIP ?? ''];
  const ports = (spec.ports ?? []).map(({ name = '', port, protocol = 'TCP' }) => ({ name, port, protocol }));
  return {
    name: metadata.name ?? '',
    namespace: metadata.namespace ?? '',
    isExternal: spec.type === 'ExternalName',
    externalName: spec.externalName ?? '',
    isHeadless: clusterIps[0] === 'None',
    clusterIps,
    ports: ports.length === 0 ? NO_PORTS : ports,
  };
}

/** The index with a Service as it is now; null when it is gone. */
export function withService(
  index: ClusterIndex,
  key: string,
  object: Service | null,
  atInSeconds: number,
): ClusterIndex {
  const old = index.services.get(key);
  const now = object === null ? undefined : indexedService(object);
  const ipsOf = (service: IndexedService | undefined) =>
    service === undefined || service.isHeadless ? [] : service.clusterIps.filter((ip) => ip !== '');
  const isSame =
    old !== undefined &&
    now !== undefined &&
    old.externalName === now.externalName &&
    portsText(old.ports) === portsText(now.ports);
  return {
    ...index,
    services: now === undefined ? index.services.without(key) : index.services.with(key, now),
    servicesByIp: relisted(index.servicesByIp, key, ipsOf(old), ipsOf(now)),
    serial: isSame ? index.serial : atInSeconds,
  };
}

function indexedSlice({ metadata, endpoints, ports }: EndpointSlice): IndexedSlice {
  const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return {
    service: `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME] ?? ''}`,
    addresses: ready.flatMap(({ addresses, hostname = '', targetRef }) => {
      const pod = targetRef?.name ?? '';
      return addresses.map((ip) => ({ ip, hostname, podName: pod.length > LABEL_MAX ? '' : pod }));
    }),
    ports: ports?.length
      ? ports.map(({ port = -1, name = '', protocol = '' }) => ({ port, name, protocol }))
      : NO_PORTS,
  };
}

const sliceText = ({ addresses, ports }: IndexedSlice) =>
  `${addresses.map(({ ip, hostname }) => `${ip} ${hostname}`).join()}|${portsText(ports)}`;

export function withSlice(
  index: ClusterIndex,
  key: string,
  object: EndpointSlice | null,
  atInSeconds: number,
): ClusterIndex {
  const old = index.slices.get(key);
  const now = object === null ? undefined : indexedSlice(object);
  const serviceOf = (slice: IndexedSlice | undefined) => (slice === undefined ? [] : [slice.service]);
  const ipsOf = (slice: IndexedSlice | undefined) => slice?.addresses.map(({ ip }) => ip) ?? [];
  const isSame = old !== undefined && now !== undefined && sliceText(old) === sliceText(now);
  return {
    ...index,
    slices: now === undefined ? index.slices.without(key) : index.slices.with(key, now),
    slicesByService: relisted(index.slicesByService, key, serviceOf(old), serviceOf(now)),
    slicesByIp: relisted(index.slicesByIp, key, ipsOf(old), ipsOf(now)),
    serial: isSame ? index.serial : atInSeconds,
  };
}

export function withNamespace(index: ClusterIndex, name: string, exists: boolean): ClusterIndex {
  const namespaces = exists ? index.namespaces.with(name, true) : index.namespaces.without(name);
  return { ...index, namespaces };
}

/** A Pod that has ended or is on its way out has no name any more. */
export function withPod(
  index: ClusterIndex,
  key: string,
  object: Pod | null,
  atInSeconds: number,
): ClusterIndex {
  const old = index.pods.get(key);
  const isGone = object === null || Boolean(object.metadata.deletionTimestamp);
  const ip = isGone ? undefined : object.status?.podIP;
  const listOf = (address: string | undefined) => (address ? [address] : []);
  return {
    ...index,
    pods: ip === undefined ? index.pods.without(key) : index.pods.with(key, ip),
    podsByIp: relisted(index.podsByIp, key, listOf(old), listOf(ip)),
    serial: atInSeconds,
  };
}

/** The ready addresses of a Service, slice by slice. */
export function slicesOf(index: ClusterIndex, service: string): readonly IndexedSlice[] {
  return (index.slicesByService.get(service) ?? []).map((key) => index.slices.get(key) as IndexedSlice);
}

export function slicesWithIp(index: ClusterIndex, ip: string): readonly IndexedSlice[] {
  return (index.slicesByIp.get(ip) ?? []).map((key) => index.slices.get(key) as IndexedSlice);
}

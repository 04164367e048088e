/** The endpoints that a Service wants, grouped by the ports that their Pods have. Models endpointslice/utils.go. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Endpoint, Service } from '../../../../kube/types/service.ts';
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { identityOf, portsKey } from '../service-endpoints/endpoints.ts';
import {
  addressesOf,
  type AddressType,
  hostnameIn,
  isEndpoint,
  targetPortOf,
} from '../service-endpoints/pods.ts';
import { type EndpointPort, inHashOrder, slicePortText } from '../service-endpoints/port-order.ts';

export const ZONE = 'topology.kubernetes.io/zone';

export interface PortGroup {
  readonly ports: readonly EndpointPort[];
  /** By `identityOf`. */
  readonly endpoints: Map<string, Endpoint>;
}

export interface Desired {
  /** By `portsKey`. */
  readonly groups: ReadonlyMap<string, PortGroup>;
  /** Pods that were left out because their node is not known. */
  readonly skipped: readonly Pod[];
}

/** The addresses that a Service is to have: those of its families, or what its cluster IP tells where it names none. */
export function addressTypesOf({ spec }: Service): readonly AddressType[] {
  const named = (['IPv4', 'IPv6'] as const).filter((family) => spec.ipFamilies?.includes(family));
  if (named.length > 0) return named;
  const { clusterIP } = spec;
  if (clusterIP && clusterIP !== 'None') return [clusterIP.includes(':') ? 'IPv6' : 'IPv4'];
  return ['IPv4', 'IPv6'];
}

function endpointOf(pod: Pod, zone: string | undefined, service: Service, type: AddressType): Endpoint {
  const { namespace, name, uid, deletionTimestamp } = pod.metadata;
  const serving = isPodReady(pod);
  const terminating = Boolean(deletionTimestamp);
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating);
  const hostname = hostnameIn(service, pod);
  const { nodeName } = pod.spec;
  return {
    addresses: addressesOf(pod, type),
    conditions: { ready, serving, terminating },
    ...(hostname === undefined ? {} : { hostname }),
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(nodeName ? { nodeName } : {}),
    ...(zone ? { zone } : {}),
  };
}

/** A Pod as it last was to a Service. Most Pods are the same at the next look, since it was one of them that changed. */
interface Appearance {
  readonly service: Service;
  readonly zone: string | undefined;
  readonly endpoint: Endpoint;
  readonly identity: string;
  /** The port numbers that it has for the ports of the Service, `undefined` for none. */
  readonly targets: string;
}

const appearances: Readonly<Record<AddressType, WeakMap<Pod, Appearance>>> = {
  IPv4: new WeakMap(),
  IPv6: new WeakMap(),
};

function targetsOf(service: Service, pod: Pod): readonly (number | undefined)[] {
  return (service.spec.ports ?? []).map((port) => targetPortOf(pod, port));
}

function appearanceOf(pod: Pod, zone: string | undefined, service: Service, type: AddressType): Appearance {
  const known = appearances[type].get(pod);
  if (known !== undefined && known.service === service && known.zone === zone) return known;
  const endpoint = endpointOf(pod, zone, service, type);
  const targets = String(targetsOf(service, pod));
  const appearance = { service, zone, endpoint, identity: identityOf(endpoint), targets };
  appearances[type].set(pod, appearance);
  return appearance;
}

/** Ports that the Pod has none for are left out. */
function portsOf(service: Service, pod: Pod): readonly EndpointPort[] {
  const targets = targetsOf(service, pod);
  return (service.spec.ports ?? []).flatMap(({ name = '', protocol, appProtocol }, i) => {
    const port = targets[i];
    if (port === undefined) return [];
    return [{ name, port, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) }];
  });
}

/** Finds the group of each Pod; Pods with the same port numbers share one. */
class Groups {
  readonly groups = new Map<string, PortGroup>();
  private readonly byTargets = new Map<string, PortGroup>();
  private readonly service: Service;

  constructor(service: Service) {
    this.service = service;
  }

  groupOf(pod: Pod, targets: string): PortGroup {
    const known = this.byTargets.get(targets);
    if (known !== undefined) return known;
    const ports = inHashOrder(portsOf(this.service, pod), slicePortText);
    const key = portsKey(ports);
    const group = this.groups.get(key) ?? { ports, endpoints: new Map<string, Endpoint>() };
    this.groups.set(key, group);
    this.byTargets.set(targets, group);
    return group;
  }
}

/** What the Pods of a Service come to, for one address type. */
export function desiredEndpointsOf(
  service: Service,
  pods: readonly Pod[],
  nodes: SortedMap<Node>,
  type: AddressType,
): Desired {
  const groups = new Groups(service);
  const skipped: Pod[] = [];
  for (const pod of pods) {
    if (!isEndpoint(pod, true)) continue;
    const node = nodes.get(pod.spec.nodeName ?? '');
    const { endpoint, identity, targets } = appearanceOf(pod, node?.metadata.labels?.[ZONE], service, type);
    const { endpoints } = groups.groupOf(pod, targets);
    if (node === undefined && service.spec.publishNotReadyAddresses !== true) skipped.push(pod);
    else if (endpoint.addresses.length > 0) endpoints.set(identity, endpoint);
  }
  return { groups: groups.groups, skipped };
}

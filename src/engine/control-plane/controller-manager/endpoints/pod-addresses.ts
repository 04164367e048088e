/**
 * The addresses and ports of a Service's Pods, sorted by address and updated incrementally from the Pods that
 * changed. Models podToEndpointAddressForService.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointAddress, EndpointSubset, Service } from '../../../../kube/types/service.ts';
import type { PodsToSync } from '../service-endpoints/changed-pods.ts';
import {
  addressesOf,
  type AddressType,
  hostnameIn,
  isEndpoint,
  targetPortOf,
} from '../service-endpoints/pods.ts';
import { identityOf, type PortAddresses, SubsetPacker } from '../service-endpoints/subsets.ts';

interface PodOffer {
  readonly address: EndpointAddress;
  readonly ready: boolean;
  /** Its port number for each port of the Service. */
  readonly targets: readonly (number | undefined)[];
}

export interface PodAddresses {
  /** By `identityOf` of the address. */
  readonly offers: SortedMap<PodOffer>;
  /** Where the offer of a Pod stands, by the name of the Pod. */
  readonly places: SortedMap<string>;
}

const NOTHING: PodAddresses = { offers: SortedMap.empty(), places: SortedMap.empty() };

/** The one type that the object has addresses of. */
function addressTypeOf({ spec }: Service, { status }: Pod): AddressType {
  const { ipFamilies = [], clusterIP } = spec;
  if (ipFamilies.length > 0) return ipFamilies[0] === 'IPv6' ? 'IPv6' : 'IPv4';
  const example = clusterIP && clusterIP !== 'None' ? clusterIP : (status?.podIP ?? '');
  return example.includes(':') ? 'IPv6' : 'IPv4';
}

function offerOf(service: Service, pod: Pod): PodOffer | undefined {
  const { ports = [], publishNotReadyAddresses = false } = service.spec;
  if (!isEndpoint(pod, publishNotReadyAddresses)) return undefined;
  const [ip] = addressesOf(pod, addressTypeOf(service, pod));
  if (ip === undefined) return undefined;
  const { namespace, name, uid } = pod.metadata;
  const hostname = hostnameIn(service, pod);
  const address = {
    ip,
    ...(hostname === undefined ? {} : { hostname }),
    nodeName: pod.spec.nodeName ?? '',
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
  const ready = publishNotReadyAddresses || isPodReady(pod);
  return { address, ready, targets: ports.map((port) => targetPortOf(pod, port)) };
}

/** What is offered now, given what was and the Pods that have changed since. */
export function updatePodAddresses(
  known: PodAddresses | undefined,
  service: Service,
  { pods, changed }: PodsToSync,
): PodAddresses {
  let { offers, places } = changed === undefined ? NOTHING : (known ?? NOTHING);
  for (const name of changed ?? []) {
    offers = offers.without(places.get(name) ?? '');
    places = places.without(name);
  }
  for (const pod of pods) {
    const offer = offerOf(service, pod);
    if (offer === undefined) continue;
    const place = identityOf(offer.address);
    offers = offers.with(place, offer);
    places = places.with(pod.metadata.name ?? '', place);
  }
  return { offers, places };
}

/** The subsets that the offers come to. */
export function subsetsOf({ spec }: Service, { offers }: PodAddresses): readonly EndpointSubset[] {
  const { ports = [], clusterIP } = spec;
  const packer = new SubsetPacker();
  const itself = ports.length === 0 && clusterIP === 'None' ? packer.offersOf(undefined) : undefined;
  const byTarget = ports.map(() => new Map<number, PortAddresses>());
  for (const [key, { address, ready, targets }] of offers) {
    if (itself !== undefined) packer.add(key, address, itself, ready);
    for (const [i, port] of ports.entries()) {
      const target = targets[i];
      if (target === undefined) continue;
      const known = byTarget[i] as Map<number, PortAddresses>;
      const { name, protocol, appProtocol } = port;
      const place =
        known.get(target) ??
        packer.offersOf({ ...(name ? { name } : {}), port: target, protocol, appProtocol });
      known.set(target, place);
      packer.add(key, address, place, ready);
    }
  }
  return packer.subsets();
}

/** What a Pod is to the Services that select it. Models endpointslice/util/controller_utils.go and FindPort of endpointslice/utils.go. */
import { ipText, parseIp } from '../../../../kube/notation/ip-address.ts';
import { isPodReady, isPodTerminal, isSidecar } from '../../../../kube/pods/pod-status.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { Service, ServicePort } from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { type InformerSet, storeOf } from '../../../client-go/informer.ts';
import type { ObjectChange } from '../owned-objects.ts';
import { type Selections, servicesFor } from './selections.ts';

/** Whether a Pod has an address and has not ended. Those on their way out count only where they are wanted. */
export function isEndpoint(pod: Pod, withTerminating: boolean): boolean {
  if (isPodTerminal(pod) || (!withTerminating && pod.metadata.deletionTimestamp)) return false;
  return Boolean(pod.status?.podIP) || (pod.status?.podIPs?.length ?? 0) > 0;
}

export type AddressType = 'IPv4' | 'IPv6';

/** Addresses are read once for each state of a Pod: a Service with thousands of Pods is looked at whenever one of them changes. */
const knownAddresses = new WeakMap<Pod, readonly string[]>();

/** The addresses of a Pod, in their usual spelling. */
function allAddressesOf(pod: Pod): readonly string[] {
  const known = knownAddresses.get(pod);
  if (known !== undefined) return known;
  const addresses = (pod.status?.podIPs ?? []).flatMap(({ ip }) => {
    const bytes = parseIp(ip);
    return bytes === undefined ? [] : [ipText(bytes)];
  });
  knownAddresses.set(pod, addresses);
  return addresses;
}

/** Those of one type. */
export function addressesOf(pod: Pod, type: AddressType): readonly string[] {
  return allAddressesOf(pod).filter((address) => address.includes(':') === (type === 'IPv6'));
}

/** The name that a Pod has within a Service: it names the Service as its subdomain. */
export function hostnameIn(service: Service, { spec, metadata }: Pod): string | undefined {
  const isIn = spec.subdomain === service.metadata.name && metadata.namespace === service.metadata.namespace;
  return isIn && spec.hostname ? spec.hostname : undefined;
}

function namedPort(
  containers: readonly Container[] | undefined,
  name: string,
  protocol: string | undefined,
): number | undefined {
  for (const { ports } of containers ?? [])
    for (const port of ports ?? [])
      if (port.name === name && port.protocol === protocol) return port.containerPort;
  return undefined;
}

/** The port of a Pod that a port of a Service leads to; undefined when the Pod has none of that name. */
export function targetPortOf({ spec }: Pod, { targetPort, port, protocol }: ServicePort): number | undefined {
  if (typeof targetPort !== 'string') return targetPort ?? port;
  return (
    namedPort(spec.containers, targetPort, protocol) ??
    namedPort(spec.initContainers?.filter(isSidecar), targetPort, protocol)
  );
}

function addressesDiffer(old: Pod, pod: Pod): boolean {
  return !jsonEqual(old.status?.podIPs ?? [], pod.status?.podIPs ?? []);
}

/** Whether a change of a Pod may change what its Services say of it. While it is being deleted every change counts, as upstream's comparison of pointers has it. */
function isChanged(old: Pod, pod: Pod): boolean {
  return (
    Boolean(old.metadata.deletionTimestamp) ||
    Boolean(pod.metadata.deletionTimestamp) ||
    isPodReady(old) !== isPodReady(pod) ||
    addressesDiffer(old, pod)
  );
}

/** Keys of the Services whose endpoints a change of a Pod may change: with other labels alone, those that it joins or leaves. */
export function servicesTouched(
  selections: Selections,
  change: ObjectChange,
  caches: InformerSet,
): readonly string[] {
  const pod = change.object as Pod;
  const { namespace = '', labels } = pod.metadata;
  if (!selections.has(namespace)) return [];
  const services = storeOf<Service>(caches, 'services');
  if (change.type !== 'update') return servicesFor(selections, services, namespace, labels);
  const old = change.old as Pod;
  const changed = isChanged(old, pod);
  const relabelled = !jsonEqual(old.metadata.labels, labels);
  if (!changed && !relabelled) return [];
  const now = servicesFor(selections, services, namespace, labels);
  if (!relabelled) return now;
  const before = servicesFor(selections, services, namespace, old.metadata.labels);
  const left = before.filter((key) => !now.includes(key));
  return [...(changed ? now : now.filter((key) => !before.includes(key))), ...left];
}

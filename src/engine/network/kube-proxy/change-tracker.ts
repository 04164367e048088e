/**
 * Services and EndpointSlices as rules were last written from them, and what has changed since. One tracker a family.
 * Models pkg/proxy: servicechangetracker.go, endpointschangetracker.go.
 */
import { SmallMap } from '../../../base/collections/small-map.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { jsonEqual, keyOf } from '../../../kube/json/value.ts';
import type { IpFamily } from '../../wires/netlink.ts';
import { type EndpointsByPort, endpointsByPort, serviceOfSlice } from './endpoints.ts';
import { type ServicePortInfo, servicePorts } from './service-ports.ts';

/** What rules are made of. A Service may still lack endpoints, and endpoints their Service. */
export interface ProxiedService {
  readonly ports: readonly ServicePortInfo[];
  readonly endpoints: EndpointsByPort;
}

type Slices = SmallMap<string, EndpointSlice>;

export interface ChangeTracker {
  readonly family: IpFamily;
  /** By `namespace/name`, as `takeChanges` left them. */
  readonly services: SortedMap<ProxiedService>;
  readonly slices: SortedMap<Slices>;
  /** Services whose ports have changed, with the new ones. */
  readonly newPorts: SortedMap<readonly ServicePortInfo[]>;
  /** Services of which a slice has changed. */
  readonly newSlices: SortedMap<true>;
}

const ADDRESS_TYPES: Readonly<Record<IpFamily, string>> = { ipv4: 'IPv4', ipv6: 'IPv6' };
const NO_PORTS: readonly ServicePortInfo[] = [];
const NO_ENDPOINTS: EndpointsByPort = new Map();
const NO_SLICES: Slices = SmallMap.empty();

export function createTracker(family: IpFamily): ChangeTracker {
  return {
    family,
    services: SortedMap.empty(),
    slices: SortedMap.empty(),
    newPorts: SortedMap.empty(),
    newSlices: SortedMap.empty(),
  };
}

function withPorts(tracker: ChangeTracker, key: string, ports: readonly ServicePortInfo[]): ChangeTracker {
  const written = tracker.services.get(key)?.ports ?? NO_PORTS;
  // Changed and changed back is no change.
  const newPorts = jsonEqual(written, ports)
    ? tracker.newPorts.without(key)
    : tracker.newPorts.with(key, ports);
  return newPorts === tracker.newPorts ? tracker : { ...tracker, newPorts };
}

/** A Service as it is now. */
export function withService(tracker: ChangeTracker, service: Service): ChangeTracker {
  return withPorts(tracker, keyOf(service), servicePorts(service, tracker.family));
}

export function withoutService(tracker: ChangeTracker, service: Service): ChangeTracker {
  return withPorts(tracker, keyOf(service), NO_PORTS);
}

function changeSlices(
  tracker: ChangeTracker,
  slice: EndpointSlice,
  change: (slices: Slices, name: string) => Slices,
): ChangeTracker {
  const key = serviceOfSlice(slice);
  if (key === undefined || slice.addressType !== ADDRESS_TYPES[tracker.family]) return tracker;
  const known = tracker.slices.get(key) ?? NO_SLICES;
  const next = change(known, slice.metadata.name ?? '');
  if (next === known) return tracker;
  return {
    ...tracker,
    slices: next.size === 0 ? tracker.slices.without(key) : tracker.slices.with(key, next),
    newSlices: tracker.newSlices.with(key, true),
  };
}

/** An EndpointSlice as it is now. The same tracker when it is of the other family, belongs to no Service, or says nothing new. */
export function withSlice(tracker: ChangeTracker, slice: EndpointSlice): ChangeTracker {
  return changeSlices(tracker, slice, (slices, name) =>
    jsonEqual(slices.get(name), slice) ? slices : slices.with(name, slice),
  );
}

export function withoutSlice(tracker: ChangeTracker, slice: EndpointSlice): ChangeTracker {
  return changeSlices(tracker, slice, (slices, name) => slices.without(name));
}

export function hasChanges({ newPorts, newSlices }: ChangeTracker): boolean {
  return newPorts.size > 0 || newSlices.size > 0;
}

function endpointsOf(slices: Slices | undefined): EndpointsByPort {
  return slices === undefined ? NO_ENDPOINTS : endpointsByPort(slices.values());
}

/** Brings `services` up to date. `changed` are the keys of those that differ from the last time, gone ones too. */
export function takeChanges(tracker: ChangeTracker): {
  readonly tracker: ChangeTracker;
  readonly changed: ReadonlySet<string>;
} {
  const { newPorts, newSlices } = tracker;
  const changed = new Set([...newPorts.keys(), ...newSlices.keys()]);
  if (changed.size === 0) return { tracker, changed };
  const drafts = new Map<string, ProxiedService>();
  for (const key of changed) {
    const known = tracker.services.get(key);
    drafts.set(key, {
      ports: newPorts.get(key) ?? known?.ports ?? NO_PORTS,
      endpoints: newSlices.has(key)
        ? endpointsOf(tracker.slices.get(key))
        : (known?.endpoints ?? NO_ENDPOINTS),
    });
  }
  const next: ChangeTracker = {
    ...createTracker(tracker.family),
    slices: tracker.slices,
    services: merged(tracker.services, drafts),
  };
  return { tracker: next, changed };
}

function merged(
  services: SortedMap<ProxiedService>,
  drafts: ReadonlyMap<string, ProxiedService>,
): SortedMap<ProxiedService> {
  let next = services;
  for (const [key, service] of drafts) {
    const isGone = service.ports.length === 0 && service.endpoints.size === 0;
    next = isGone ? next.without(key) : next.with(key, service);
  }
  return next;
}

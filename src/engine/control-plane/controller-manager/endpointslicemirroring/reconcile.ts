/** Makes EndpointSlices say what an Endpoints object says that somebody wrote by hand. Models endpointslicemirroring/reconciler.go and utils.go. */
import { ipText, isMappedV4, parseIp } from '../../../../kube/notation/ip-address.ts';
import { controllerReference } from '../../../../kube/api/owner-references.ts';
import type {
  Endpoint,
  EndpointAddress,
  Endpoints,
  EndpointSlice,
  EndpointSubset,
} from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { identityOf, isSameEndpoint, portsKey, prefixFor } from '../service-endpoints/endpoints.ts';
import { type EndpointPort, inHashOrder, slicePortText } from '../service-endpoints/port-order.ts';
import { MANAGED_BY, SERVICE_NAME } from '../service-endpoints/slice-tracker.ts';
import type { SliceChanges } from '../service-endpoints/slice-writes.ts';
import { repackSubsets } from '../service-endpoints/subsets.ts';
import { TRIGGER_TIME } from '../service-endpoints/trigger-time.ts';

export const MANAGER = 'endpointslicemirroring-controller.k8s.io';
/** One subset goes into one slice of each address type. */
const ENDPOINTS_MAX = 1000;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

type Texts = Readonly<Record<string, string>>;

interface Group {
  readonly addressType: 'IPv4' | 'IPv6';
  readonly ports: readonly EndpointPort[];
  readonly endpoints: Map<string, Endpoint>;
}

export interface Mirroring {
  readonly changes: SliceChanges;
  /** Slices that are as they should be. */
  readonly kept: readonly EndpointSlice[];
  readonly events: readonly EventSpec[];
}

function without(texts: Texts | undefined, ...keys: readonly string[]): Texts {
  return Object.fromEntries(Object.entries(texts ?? {}).filter(([key]) => !keys.includes(key)));
}

function endpointOf(address: EndpointAddress, bytes: readonly number[], ready: boolean): Endpoint {
  const { hostname, nodeName, targetRef } = address;
  return {
    addresses: [ipText(bytes)],
    conditions: { ready },
    ...(hostname ? { hostname } : {}),
    ...(targetRef === undefined ? {} : { targetRef }),
    ...(nodeName === undefined ? {} : { nodeName }),
  };
}

/** What the slices should hold, by address type and ports, and how many addresses were no good or too many. */
class Wanted {
  readonly groups = new Map<string, Group>();
  invalid = 0;
  skipped = 0;

  private groupsFor(ports: readonly EndpointPort[]): Readonly<Record<Group['addressType'], Group>> {
    const ordered = inHashOrder(ports, slicePortText);
    const groupOf = (addressType: Group['addressType']): Group => {
      const key = `${addressType} ${portsKey(ordered)}`;
      const group = this.groups.get(key) ?? { addressType, ports: ordered, endpoints: new Map() };
      this.groups.set(key, group);
      return group;
    };
    return { IPv4: groupOf('IPv4'), IPv6: groupOf('IPv6') };
  }

  add({ addresses = [], notReadyAddresses = [], ports = [] }: EndpointSubset): void {
    const groups = this.groupsFor(
      ports.map(({ name = '', port, protocol, appProtocol }) => ({
        name,
        port,
        protocol,
        ...(appProtocol === undefined ? {} : { appProtocol }),
      })),
    );
    let added = 0;
    for (const [i, address] of [...addresses, ...notReadyAddresses].entries()) {
      if (added >= ENDPOINTS_MAX) break;
      const bytes = parseIp(address.ip ?? '');
      if (bytes === undefined) {
        this.invalid += 1;
        continue;
      }
      const endpoint = endpointOf(address, bytes, i < addresses.length);
      const type = bytes.length === 4 || isMappedV4(bytes) ? 'IPv4' : 'IPv6';
      groups[type].endpoints.set(identityOf(endpoint), endpoint);
      added += 1;
    }
    this.skipped += addresses.length + notReadyAddresses.length - added;
  }
}

function eventsOf(endpoints: Endpoints, { invalid, skipped }: Wanted): readonly EventSpec[] {
  const event = { object: referenceTo(endpoints), type: 'Warning' } as const;
  const events: EventSpec[] = [];
  if (invalid > 0)
    events.push({
      ...event,
      reason: 'InvalidIPAddress',
      message: `Skipped ${invalid} invalid IP addresses when mirroring to EndpointSlices`,
    });
  if (skipped > invalid)
    events.push({
      ...event,
      reason: 'TooManyAddressesToMirror',
      message: `A max of ${ENDPOINTS_MAX} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`,
    });
  return events;
}

function sliceOf(endpoints: Endpoints, { addressType, ports, endpoints: own }: Group): EndpointSlice {
  const { name = '', namespace, labels, annotations } = endpoints.metadata;
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      generateName: prefixFor(name),
      namespace,
      labels: { ...labels, [SERVICE_NAME]: name, [MANAGED_BY]: MANAGER },
      annotations: without(annotations, TRIGGER_TIME, LAST_APPLIED),
      ownerReferences: [controllerReference(endpoints)],
    },
    addressType,
    endpoints: [...own.values()].slice(0, ENDPOINTS_MAX),
    ports,
  };
}

function named(slice: EndpointSlice, name: string | undefined): EndpointSlice {
  const { generateName: _, ...metadata } = slice.metadata;
  return { ...slice, metadata: { ...metadata, name } };
}

/** Whether a slice holds these endpoints, with the labels and annotations of an Endpoints object that is still the same. */
function isRight(slice: EndpointSlice, { endpoints: wanted }: Group, endpoints: Endpoints): boolean {
  const { labels, annotations, ownerReferences = [] } = slice.metadata;
  const standing = slice.endpoints ?? [];
  const { name, uid } = endpoints.metadata;
  return (
    standing.length === wanted.size &&
    standing.every((endpoint) => {
      const now = wanted.get(identityOf(endpoint));
      return now !== undefined && isSameEndpoint(now, endpoint);
    }) &&
    jsonEqual(without(labels, MANAGED_BY, SERVICE_NAME), endpoints.metadata.labels ?? {}) &&
    jsonEqual(annotations ?? {}, without(endpoints.metadata.annotations, TRIGGER_TIME, LAST_APPLIED)) &&
    !ownerReferences.some((owner) => owner.kind === 'Endpoints' && owner.name === name && owner.uid !== uid)
  );
}

/** Slices that would go are written anew instead, as long as others of their type would come. */
function recycled({ create, update, remove }: SliceChanges): SliceChanges {
  const left = [...remove];
  const created: EndpointSlice[] = [];
  const updated = [...update];
  for (const slice of create) {
    const at = left.findIndex(({ addressType }) => addressType === slice.addressType);
    if (at < 0) created.push(slice);
    else
      updated.push({ ...slice, metadata: { ...slice.metadata, name: left.splice(at, 1)[0]?.metadata.name } });
  }
  return { create: created, update: updated, remove: left };
}

/** What has to be written so that the slices mirror an Endpoints object. */
export function mirror(endpoints: Endpoints, existing: readonly EndpointSlice[]): Mirroring {
  const wanted = new Wanted();
  for (const subset of repackSubsets(endpoints.subsets ?? [])) wanted.add(subset);
  const create: EndpointSlice[] = [];
  const update: EndpointSlice[] = [];
  const remove: EndpointSlice[] = [];
  const kept: EndpointSlice[] = [];
  const byKey = new Map<string, EndpointSlice[]>();
  for (const slice of existing) {
    const key = `${slice.addressType} ${portsKey(slice.ports)}`;
    if (wanted.groups.has(key)) byKey.set(key, [...(byKey.get(key) ?? []), slice]);
    else remove.push(slice);
  }
  for (const [key, group] of wanted.groups) {
    const [first, ...others] = byKey.get(key) ?? [];
    remove.push(...others);
    if (group.endpoints.size === 0) {
      if (first !== undefined) remove.push(first);
    } else if (first === undefined) create.push(sliceOf(endpoints, group));
    else if (isRight(first, group, endpoints)) kept.push(first);
    else update.push(named(sliceOf(endpoints, group), first.metadata.name));
  }
  const changes = recycled({ create, update, remove });
  const isLeaving = Boolean(endpoints.metadata.deletionTimestamp);
  return {
    changes: isLeaving ? { ...changes, create: [] } : changes,
    kept,
    events: eventsOf(endpoints, wanted),
  };
}

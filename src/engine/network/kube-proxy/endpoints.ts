/** Endpoints of a Service, merged over its EndpointSlices. Models pkg/proxy: endpoint.go, endpointslicecache.go. */
import { ipText, parseIp } from '../../../kube/notation/ip-address.ts';
import type { Endpoint, EndpointSlice } from '../../../kube/types/service.ts';
import { withPort } from './addresses.ts';
import { endpointsKey } from './service-ports.ts';

export interface EndpointInfo {
  readonly ip: string;
  readonly port: number;
  /** `10.0.0.1:80`, `[fd00::1]:80`: what tells it from others of its port, and what lists are ordered by. */
  readonly address: string;
  /** Empty when nobody knows. */
  readonly nodeName: string;
  /** Takes traffic: ready and not on its way out, or published whatever it is. */
  readonly isReady: boolean;
  /** Ready, whether or not it is on its way out. */
  readonly isServing: boolean;
  readonly isTerminating: boolean;
  /** Zones and nodes it is meant for; empty without a hint. */
  readonly zoneHints: readonly string[];
  readonly nodeHints: readonly string[];
}

/** Endpoints of each port, by `endpointsKey`, ordered by address. */
export type EndpointsByPort = ReadonlyMap<string, readonly EndpointInfo[]>;

export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name';

/** `namespace/name` of the Service that a slice belongs to, or undefined when it names none. */
export function serviceOfSlice({ metadata }: EndpointSlice): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME_LABEL];
  return name === undefined || name === '' ? undefined : `${metadata.namespace}/${name}`;
}

interface Hints {
  readonly forZones?: readonly { readonly name: string }[];
  readonly forNodes?: readonly { readonly name: string }[];
}

const namesOf = (list: readonly { readonly name: string }[] = []): readonly string[] =>
  list.map(({ name }) => name);

function infoOf(endpoint: Endpoint & { readonly hints?: Hints }, port: number): EndpointInfo | undefined {
  const bytes = parseIp(endpoint.addresses[0] ?? '');
  if (bytes === undefined) return undefined;
  const ip = ipText(bytes);
  const { ready = true, serving = true, terminating = false } = endpoint.conditions ?? {};
  return {
    ip,
    port,
    address: withPort(ip, port),
    nodeName: endpoint.nodeName ?? '',
    isReady: ready,
    isServing: serving,
    isTerminating: terminating,
    zoneHints: namesOf(endpoint.hints?.forZones),
    nodeHints: namesOf(endpoint.hints?.forNodes),
  };
}

/** Most Services have one slice, and every node watches the same: what one has read of it serves all. */
const ofOneSlice = new WeakMap<EndpointSlice, EndpointsByPort>();

/**
 * An address may stand in two slices while it moves from one to the other, or belong to a Pod that is going and to one that was given its address since:
 * the one that stays is taken. Ports without a number are passed over. Slices of other address types must not be among them.
 */
export function endpointsByPort(slices: readonly EndpointSlice[]): EndpointsByPort {
  const [only] = slices;
  if (only === undefined || slices.length > 1) return merge(slices);
  const known = ofOneSlice.get(only) ?? merge(slices);
  ofOneSlice.set(only, known);
  return known;
}

function merge(slices: readonly EndpointSlice[]): EndpointsByPort {
  const found = new Map<string, Map<string, EndpointInfo>>();
  for (const slice of slices) {
    for (const { name, protocol = 'TCP', port } of slice.ports ?? []) {
      if (name === undefined || !port) continue;
      const key = endpointsKey(name, protocol);
      const known = found.get(key) ?? new Map<string, EndpointInfo>();
      for (const endpoint of slice.endpoints ?? []) {
        const info = infoOf(endpoint, port);
        if (info !== undefined && (!info.isTerminating || !known.has(info.address)))
          known.set(info.address, info);
      }
      if (known.size > 0) found.set(key, known);
    }
  }
  return new Map([...found].map(([key, known]) => [key, byAddress([...known.values()])]));
}

function byAddress(endpoints: EndpointInfo[]): readonly EndpointInfo[] {
  return endpoints.sort((a, b) => (a.address < b.address ? -1 : 1));
}

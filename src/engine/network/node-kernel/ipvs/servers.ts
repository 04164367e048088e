/** Virtual servers of IPVS as a kernel keeps them: immutable plain data. Models net/netfilter/ipvs/ip_vs_ctl.c. */
import { named } from '../../../../base/graph/named-values.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { RealServer, VirtualServer, VirtualServerKey } from '../../../wires/ipvs.ts';
import type { IpSets } from './ip-sets.ts';

export interface Destination extends RealServer {
  /** Connections that it has. */
  readonly connections: number;
}

/** Whom a client was sent to, and until when that holds. */
export interface Persistence {
  readonly server: string;
  readonly expiresUs: number;
}

export interface Service extends VirtualServer {
  /** By `serverName`. */
  readonly servers: SortedMap<Destination>;
  /** Names of the servers, the newest first, as the kernel keeps them. */
  readonly order: readonly string[];
  /** Place in `order` of the last one that was chosen by turns; -1: begin with the first. */
  readonly turn: number;
  /** By the client's address. */
  readonly clients: SortedMap<Persistence>;
  /** From then on, the next client also throws out whose time is over. */
  readonly sweepUs: number;
}

export interface Ipvs {
  /** By `serviceName`. */
  readonly services: SortedMap<Service>;
  readonly sets: IpSets;
  /** Addresses of interfaces without a cable, by `kube-ipvs0 10.96.0.1`; the interface itself has an entry without an address. */
  readonly links: SortedMap<true>;
}

export const NO_IPVS: Ipvs = named('NO_IPVS', {
  services: SortedMap.empty(),
  sets: SortedMap.empty(),
  links: SortedMap.empty(),
});

/** `10.0.0.1:80`, `[fd00::1]:80`. */
export const serverName = ({ address, port }: Pick<RealServer, 'address' | 'port'>): string =>
  address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;

/** `TCP  10.96.0.1:80`: how it is listed, and how it is found. */
export const serviceName = (key: VirtualServerKey): string =>
  `${key.protocol.toUpperCase().padEnd(4)} ${serverName(key)}`;

export function putService(ipvs: Ipvs, service: Service): Ipvs {
  return { ...ipvs, services: ipvs.services.with(serviceName(service), service) };
}

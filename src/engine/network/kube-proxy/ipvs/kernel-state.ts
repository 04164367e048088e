/**
 * Parses the kernel's listings of virtual servers, addresses and ipset entries. Models what pkg/proxy/ipvs
 * reads by GetVirtualServers, ListEntries and GetLocalAddresses.
 */
import type { VirtualServerKey } from '../../../wires/ipvs.ts';
import type { IpFamily } from '../../../wires/netlink.ts';
import { nameOfSet, SET_NAMES } from './sets.ts';
import { type KernelEntry, kernelEntryKey } from './port-entries.ts';

const SERVICE = /^(TCP|UDP|SCTP) +\[?([0-9a-f:.]+?)\]?:(\d+) (\S+)(?: persistent (\d+))?/u;
const SERVER = /^ +-> \[?([0-9a-f:.]+?)\]?:(\d+) +\S+ +(\d+) +(\d+) +(\d+)/u;

export interface ListedServer {
  readonly thing: KernelEntry & { readonly kind: 'server' };
  readonly connections: number;
}

/** Reads `ipvsadm -Ln`. Virtual servers of the other family are passed over. */
export function readServers(
  lines: readonly string[],
  family: IpFamily,
): { readonly services: readonly KernelEntry[]; readonly servers: readonly ListedServer[] } {
  const services: KernelEntry[] = [];
  const servers: ListedServer[] = [];
  let service: VirtualServerKey | undefined;
  for (const line of lines) {
    const [, protocol, address = '', port, scheduler = '', persistent = 0] = SERVICE.exec(line) ?? [];
    if (protocol !== undefined) {
      const key = { protocol: protocol.toLowerCase() as 'tcp', address, port: Number(port) };
      service = address.includes(':') === (family === 'ipv6') ? key : undefined;
      if (service !== undefined)
        services.push({
          kind: 'service',
          service: { ...service, scheduler, persistenceInSeconds: Number(persistent) },
        });
      continue;
    }
    const [, host = '', number, weight, active, inactive] = SERVER.exec(line) ?? [];
    if (service !== undefined && number !== undefined)
      servers.push({
        thing: {
          kind: 'server',
          service,
          server: { address: host, port: Number(number), weight: Number(weight) },
        },
        connections: Number(active) + Number(inactive),
      });
  }
  return { services, servers };
}

/** Reads `ipset save`: entries of this family's own sets. */
export function readEntries(lines: readonly string[], family: IpFamily): readonly KernelEntry[] {
  const known = new Map(SET_NAMES.map((set) => [nameOfSet(set, family), set]));
  return lines.flatMap((line): readonly KernelEntry[] => {
    const [verb, name = '', entry = ''] = line.split(' ');
    const set = known.get(name);
    return verb === 'add' && set !== undefined ? [{ kind: 'entry', set, entry }] : [];
  });
}

/** Reads `ip address show`. */
export function readAddresses(lines: readonly string[], family: IpFamily): readonly KernelEntry[] {
  return lines.flatMap((line): readonly KernelEntry[] => {
    const [, word, address] = /^ +(inet6?) ([0-9a-f:.]+)\//u.exec(line) ?? [];
    return address !== undefined && (word === 'inet6') === (family === 'ipv6')
      ? [{ kind: 'address', address }]
      : [];
  });
}

export const byKey = (things: readonly KernelEntry[]): ReadonlyMap<string, KernelEntry> =>
  new Map(things.map((thing) => [kernelEntryKey(thing), thing]));

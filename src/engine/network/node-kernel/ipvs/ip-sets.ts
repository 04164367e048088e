/** ipsets: sets of addresses and ports that rules of iptables ask for with `-m set`. Models net/netfilter/ipset. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { contains, parseCidr, parseIp } from '../../../../kube/notation/ip-address.ts';
import type { IpSet, IpSetType } from '../../../wires/ipvs.ts';
import type { PacketHead } from '../netfilter.ts';

export interface KeptSet extends IpSet {
  readonly entries: SortedMap<true>;
}

/** By name. */
export type IpSets = SortedMap<KeptSet>;

const PARTS: Readonly<Record<IpSetType, readonly ('ip' | 'port' | 'net' | 'bare-port')[]>> = {
  'hash:ip': ['ip'],
  'hash:ip,port': ['ip', 'port'],
  'hash:ip,port,ip': ['ip', 'port', 'ip'],
  'hash:ip,port,net': ['ip', 'port', 'net'],
  'bitmap:port': ['bare-port'],
};

const isPort = (text: string): boolean => /^\d{1,5}$/u.test(text) && Number(text) <= 65_535;

function fits(part: 'ip' | 'port' | 'net' | 'bare-port', text: string, bytes: number): boolean {
  switch (part) {
    case 'ip':
      return parseIp(text)?.length === bytes;
    case 'net':
      return parseCidr(text)?.bytes.length === bytes;
    case 'bare-port':
      return isPort(text);
    case 'port': {
      const [protocol = '', port = ''] = text.split(':');
      return ['tcp', 'udp', 'sctp'].includes(protocol) && isPort(port);
    }
  }
}

/** Whether an entry has the parts that sets of this type are made of. */
export function isEntryOf({ type, family }: IpSet, entry: string): boolean {
  const texts = entry.split(',');
  const parts = PARTS[type];
  const bytes = family === 'inet' ? 4 : 16;
  return texts.length === parts.length && parts.every((part, i) => fits(part, texts[i] as string, bytes));
}

/** For each part of the entry, which end of the packet it is held against. */
export type Sides = readonly ('src' | 'dst')[];

function partOf(part: 'ip' | 'port' | 'net' | 'bare-port', side: 'src' | 'dst', head: PacketHead): string {
  const [address, port] =
    side === 'src' ? [head.source, head.sourcePort] : [head.destination, head.destinationPort];
  if (part === 'port') return `${head.protocol}:${port}`;
  return part === 'bare-port' ? String(port) : address;
}

/** Whether a packet is in the set, as `-m set --match-set NAME dst,dst,src` asks; false when there is no such set. */
export function isInSet(sets: IpSets, name: string, sides: Sides, head: PacketHead): boolean {
  const set = sets.get(name);
  if (set === undefined) return false;
  const values = PARTS[set.type].map((part, i) => partOf(part, sides[i] ?? 'dst', head));
  if (set.type !== 'hash:ip,port,net') return set.entries.has(values.join(','));
  const [ip, port, source = ''] = values;
  const begin = `${ip},${port},`;
  const bytes = parseIp(source) ?? [];
  // A comma is followed by a dash in the order of letters: this is the end of all that begins so.
  return set.entries.range(begin, `${ip},${port}-`).some(([entry]) => {
    const range = parseCidr(entry.slice(begin.length));
    return range !== undefined && contains(range, bytes);
  });
}

/** All sets, then their entries, as `ipset save` has them. */
export function saveSets(sets: IpSets): readonly string[] {
  return [...sets.values()].flatMap(({ name, type, family, entries }) => [
    type === 'bitmap:port'
      ? `create ${name} ${type} range 0-65535`
      : `create ${name} ${type} family ${family} hashsize 1024 maxelem 65536`,
    ...Array.from(entries.keys(), (entry) => `add ${name} ${entry}`),
  ]);
}

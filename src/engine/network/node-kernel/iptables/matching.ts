/** Whether a rule matches a packet. Models nft_immediate and xt_match of the kernel as iptables uses them. */
import { parseIp } from '../../../../kube/notation/ip-address.ts';
import type { PacketHead, HookEnv } from '../netfilter.ts';
import { matchRecent } from './recent.ts';
import { addressWords } from './rule-reader.ts';
import type {
  AddressMatch,
  AddressType,
  AddressWords,
  InterfaceMatch,
  Match,
  PortRange,
  Rule,
  SeenAddress,
} from './rules.ts';

/** Whether the ends of a packet that `sides` name are in the ipset `name`. */
export type IpSetLookup = (name: string, sides: readonly ('src' | 'dst')[], head: PacketHead) => boolean;

/** A packet on its way through the rules of one hook; targets change it. */
export interface PacketInTransit {
  protocol: string;
  readonly source: string;
  readonly sourceWords: AddressWords;
  readonly sourcePort: number;
  destination: string;
  destinationWords: AddressWords;
  destinationPort: number;
  mark: number;
  readonly connection: string;
  isDestinationTranslated: boolean;
  readonly from: string;
  readonly to: string;
  readonly around: HookEnv;
  /** What it leaves behind, besides counters of rules. */
  readonly recent: Map<string, readonly SeenAddress[]>;
  readonly listOf: (name: string) => readonly SeenAddress[];
  readonly accounts: string[];
  readonly isInSet: IpSetLookup;
}

const CHANCES = 0x80000000;

/** The words of an address; none when it is no address, which then matches no range. */
export function parseAddressWords(address: string): AddressWords {
  return addressWords(parseIp(address) ?? []);
}

function matchesAddress(match: AddressMatch | null, words: AddressWords): boolean {
  if (match === null) return true;
  const isWithin = match.words.every(
    (word, i) => ((word ^ (words[i] ?? ~word)) & (match.masks[i] as number)) === 0,
  );
  return isWithin !== match.isInverted;
}

function matchesInterface(match: InterfaceMatch | null, name: string): boolean {
  if (match === null) return true;
  return (match.isPrefix ? name.startsWith(match.name) : name === match.name) !== match.isInverted;
}

function isInRange(range: PortRange | null, port: number): boolean {
  return range === null || (port >= range.from && port <= range.to) !== range.isInverted;
}

function typeOf(address: string, words: AddressWords, around: HookEnv): AddressType {
  if (around.isLocal(address)) return 'LOCAL';
  if (address === '255.255.255.255') return 'BROADCAST';
  const first = words[0] ?? 0;
  const isMulticast = words.length === 1 ? first >>> 28 === 0xe : first >>> 24 === 0xff;
  return isMulticast ? 'MULTICAST' : 'UNICAST';
}

function asksType(match: Extract<Match, { readonly kind: 'addrtype' }>, packet: PacketInTransit): boolean {
  const { around, source, sourceWords, destination, destinationWords } = packet;
  const isOf = (types: readonly AddressType[] | null, isInverted: boolean, type: () => AddressType) =>
    types === null || types.includes(type()) !== isInverted;
  return (
    isOf(match.source, match.isSourceInverted, () => typeOf(source, sourceWords, around)) &&
    isOf(match.destination, match.isDestinationInverted, () => typeOf(destination, destinationWords, around))
  );
}

/** As it is by now. */
function headOf({ protocol, source, sourcePort, destination, destinationPort }: PacketInTransit): PacketHead {
  const named = protocol === 'ipv6-icmp' ? 'icmp' : (protocol as PacketHead['protocol']);
  return { protocol: named, source, sourcePort, destination, destinationPort };
}

function asks(match: Match, packet: PacketInTransit): boolean {
  switch (match.kind) {
    case 'ports':
      return (
        isInRange(match.source, packet.sourcePort) && isInRange(match.destination, packet.destinationPort)
      );
    case 'multiport': {
      const { side, ranges, isInverted } = match;
      const isAny = (port: number) => ranges.some((range) => isInRange(range, port));
      const isHit =
        (side !== 'destination' && isAny(packet.sourcePort)) ||
        (side !== 'source' && isAny(packet.destinationPort));
      return isHit !== isInverted;
    }
    case 'mark':
      return ((packet.mark & match.mask) >>> 0 === match.value) !== match.isInverted;
    case 'conntrack': {
      const isOne = match.states.some(
        (state) => state === packet.connection || (state === 'DNAT' && packet.isDestinationTranslated),
      );
      return isOne !== match.isInverted;
    }
    case 'addrtype':
      return asksType(match, packet);
    case 'random':
      return packet.around.chance() * CHANCES < match.threshold !== match.isInverted;
    case 'recent': {
      const address = match.side === 'source' ? packet.source : packet.destination;
      const known = packet.listOf(match.list);
      const { matched, list } = matchRecent(match, known, address, packet.around.nowUs);
      if (list !== known) packet.recent.set(match.list, list);
      return matched;
    }
    case 'nfacct':
      packet.accounts.push(match.name);
      return true;
    case 'set':
      return packet.isInSet(match.name, match.sides, headOf(packet)) !== match.isInverted;
    case 'unknown':
      return match.isInverted;
  }
}

/** Asks one thing after another and stops at the first that does not hold: what stands behind it is neither drawn nor counted. */
export function ruleMatches(rule: Rule, packet: PacketInTransit): boolean {
  return (
    matchesAddress(rule.source, packet.sourceWords) &&
    matchesAddress(rule.destination, packet.destinationWords) &&
    matchesInterface(rule.from, packet.from) &&
    matchesInterface(rule.to, packet.to) &&
    (rule.protocol === '' || (rule.protocol === packet.protocol) !== rule.isProtocolInverted) &&
    rule.matches.every((match) => asks(match, packet))
  );
}

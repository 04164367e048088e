/** Rules of iptables as the kernel keeps them: plain data that a packet can be held against. */
import { SmallMap } from '../../../../base/collections/small-map.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { IpFamily } from '../../../wires/netlink.ts';

export type TableName = 'mangle' | 'nat' | 'filter';

/** An address as 32-bit words: one for IPv4, four for IPv6. */
export type AddressWords = readonly number[];

export interface AddressMatch {
  readonly words: AddressWords;
  readonly masks: AddressWords;
  readonly isInverted: boolean;
}

/** `eth0`, or all that begin so (`veth+`). */
export interface InterfaceMatch {
  readonly name: string;
  readonly isPrefix: boolean;
  readonly isInverted: boolean;
}

/** Both ends included. */
export interface PortRange {
  readonly from: number;
  readonly to: number;
  readonly isInverted: boolean;
}

export type ConnectionState = 'INVALID' | 'NEW' | 'RELATED' | 'ESTABLISHED' | 'UNTRACKED' | 'SNAT' | 'DNAT';

export type AddressType = 'UNICAST' | 'LOCAL' | 'BROADCAST' | 'MULTICAST';

/** What a module of `-m` asks. Comments ask nothing and stand only in the rule's text. */
export type Match =
  | {
      readonly kind: 'ports';
      readonly source: PortRange | null;
      readonly destination: PortRange | null;
    }
  | {
      readonly kind: 'multiport';
      readonly side: 'source' | 'destination' | 'either';
      readonly ranges: readonly PortRange[];
      readonly isInverted: boolean;
    }
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number; readonly isInverted: boolean }
  | {
      readonly kind: 'conntrack';
      readonly states: readonly ConnectionState[];
      readonly isInverted: boolean;
    }
  | {
      readonly kind: 'addrtype';
      readonly source: readonly AddressType[] | null;
      readonly destination: readonly AddressType[] | null;
      readonly isSourceInverted: boolean;
      readonly isDestinationInverted: boolean;
    }
  /** `threshold` of 2³¹ packets. */
  | { readonly kind: 'random'; readonly threshold: number; readonly isInverted: boolean }
  | RecentMatch
  | { readonly kind: 'nfacct'; readonly name: string }
  /** Asks an ipset for the ends of the packet that `sides` name. */
  | {
      readonly kind: 'set';
      readonly name: string;
      readonly sides: readonly ('src' | 'dst')[];
      readonly isInverted: boolean;
    }
  /** Asks for what packets do not carry here: ports of bridges, virtual servers. It is never so. */
  | { readonly kind: 'unknown'; readonly isInverted: boolean };

export interface RecentMatch {
  readonly kind: 'recent';
  readonly action: 'set' | 'rcheck' | 'update' | 'remove';
  readonly list: string;
  readonly side: 'source' | 'destination';
  /** 0: however long ago. */
  readonly seconds: number;
  readonly hitCount: number;
  readonly reap: boolean;
  readonly isInverted: boolean;
}

export type Target =
  /** Counts, and goes on with the next rule. */
  | { readonly kind: 'none' }
  | { readonly kind: 'accept' | 'drop' | 'return' | 'reject' | 'masquerade' }
  /** A chain of the same table; `goto` does not come back to this one. */
  | { readonly kind: 'jump' | 'goto'; readonly chain: string }
  /** mark = (mark & ~mask) ^ value. */
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number }
  /** Port 0: it stays. */
  | { readonly kind: 'dnat'; readonly address: string; readonly port: number };

export interface Rule {
  /** The words behind `-A CHAIN`, as iptables-save lists them. Two rules with the same text are the same. */
  readonly text: string;
  /** Most rules of a long chain are passed over by these four alone: the destination's last word, and its port. */
  readonly quickWord: number;
  readonly quickMask: number;
  readonly portFrom: number;
  readonly portTo: number;
  readonly source: AddressMatch | null;
  readonly destination: AddressMatch | null;
  readonly from: InterfaceMatch | null;
  readonly to: InterfaceMatch | null;
  /** Empty: any. */
  readonly protocol: string;
  readonly isProtocolInverted: boolean;
  readonly matches: readonly Match[];
  readonly target: Target;
}

export interface Chain {
  readonly table: TableName;
  readonly name: string;
  /** What happens at the end; null for chains that only rules lead to. */
  readonly policy: 'ACCEPT' | 'DROP' | null;
  readonly rules: readonly Rule[];
}

/** An address that a `recent` list remembers, with the instants at which it was seen, the newest last. */
export interface SeenAddress {
  readonly address: string;
  readonly seenUs: readonly number[];
}

/** The rules of one family, and what packets left behind. */
export interface RuleSet {
  readonly family: IpFamily;
  readonly tables: Readonly<Record<TableName, SortedMap<Chain>>>;
  /** Packets that a rule matched, by `chainKey` and the rule's text. */
  readonly packets: SortedMap<SmallMap<string, number>>;
  /** Lists of `recent` by name, whoever was seen longest ago first. */
  readonly recent: SortedMap<readonly SeenAddress[]>;
  /** Packets that nfacct counted, by name. */
  readonly accounts: SmallMap<string, number>;
}

export const chainKey = (table: TableName, chain: string): string => `${table} ${chain}`;

/** The kernel's own chains in the order in which they are listed. */
export const BUILT_IN: Readonly<Record<TableName, readonly string[]>> = {
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
};

function emptyTable(table: TableName): SortedMap<Chain> {
  return SortedMap.from(
    BUILT_IN[table].map((name) => [name, { table, name, policy: 'ACCEPT', rules: [] }] as const),
  );
}

export function emptyRuleSet(family: IpFamily): RuleSet {
  return {
    family,
    tables: { mangle: emptyTable('mangle'), nat: emptyTable('nat'), filter: emptyTable('filter') },
    packets: SortedMap.empty(),
    recent: SortedMap.empty(),
    accounts: SmallMap.empty(),
  };
}

/** The tables of nftables as a kernel keeps them: immutable plain data. Models net/netfilter/nf_tables_api.c. */
import { named } from '../../../../base/graph/named-values.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Hook } from '../netfilter.ts';
import type { AddressRange } from './address-ranges.ts';

export type TableFamily = 'ip' | 'ip6';

/** What may stand in a key: of a set, of a map, of a rule that looks something up in them. */
export type KeyType = 'ipv4_addr' | 'ipv6_addr' | 'inet_proto' | 'inet_service';

/** What a rule reads of a packet, written as the tools list it. */
export type Field =
  | 'ip saddr'
  | 'ip daddr'
  | 'ip6 saddr'
  | 'ip6 daddr'
  | 'meta l4proto'
  | 'th sport'
  | 'th dport'
  | 'ct state'
  | 'ct status'
  | 'iifname'
  | 'oifname'
  | 'fib saddr type'
  | 'fib daddr type';

export type Verdict =
  | { readonly kind: 'accept' | 'drop' | 'reject' | 'return' | 'continue' }
  | { readonly kind: 'jump' | 'goto'; readonly chain: string };

export interface AddressPort {
  readonly address: string;
  readonly port: number;
}

/** What a field is held against: words (a last `*` stands for any end), addresses, or the elements of a named set. */
export type Operand =
  | { readonly kind: 'words'; readonly words: readonly string[] }
  | { readonly kind: 'addresses'; readonly ranges: readonly AddressRange[] }
  | { readonly kind: 'set'; readonly name: string };

/** `text` is how the tools list it. */
export type Statement = { readonly text: string } & (
  | {
      readonly kind: 'match';
      readonly fields: readonly Field[];
      readonly isNegated: boolean;
      readonly operand: Operand;
    }
  | {
      readonly kind: 'match-mark';
      readonly mask: number;
      readonly isNegated: boolean;
      readonly value: number;
    }
  | { readonly kind: 'set-mark'; readonly operation: '&' | '|' | '^'; readonly value: number }
  | { readonly kind: 'verdict'; readonly verdict: Verdict }
  /** The verdict that a named map has for the packet's key. */
  | { readonly kind: 'verdict-map'; readonly fields: readonly Field[]; readonly map: string }
  /** One verdict of `modulus` by lot; no verdict where the map has a gap. */
  | {
      readonly kind: 'random-verdict';
      readonly modulus: number;
      readonly verdicts: ReadonlyMap<number, Verdict>;
    }
  /** A new destination: one place, or one of `modulus` by lot. */
  | { readonly kind: 'dnat'; readonly modulus: number; readonly places: ReadonlyMap<number, AddressPort> }
  | { readonly kind: 'masquerade' }
  /** Puts the packet's key into a set, or renews it there. */
  | { readonly kind: 'update'; readonly set: string; readonly fields: readonly Field[] }
  | { readonly kind: 'counter'; readonly packets: number }
);

/** `text`: the whole rule as the tools list it. */
export interface Rule {
  readonly text: string;
  readonly statements: readonly Statement[];
  readonly comment?: string;
}

/** How a chain hangs on a hook. Lower priorities come first. */
export interface BaseHook {
  readonly type: 'filter' | 'nat' | 'route';
  readonly hook: Hook;
  readonly priority: number;
  readonly policy: 'accept' | 'drop';
}

export interface Chain {
  readonly name: string;
  readonly base: BaseHook | null;
  readonly comment?: string;
  readonly rules: readonly Rule[];
  /** How many rules and elements of maps lead here: while there are any, it cannot be deleted. */
  readonly uses: number;
}

export interface SetElement {
  readonly comment?: string;
  /** Only in maps. */
  readonly verdict?: Verdict;
  /** Only in sets with a timeout. */
  readonly expiresUs?: number;
}

/** A set or a verdict map. Keys are written as `10.96.0.1 . tcp . 443`. */
export interface NamedSet {
  readonly name: string;
  readonly kind: 'set' | 'map';
  readonly key: readonly KeyType[];
  readonly flags: readonly string[];
  /** At most so many elements; 0 for no limit. */
  readonly size: number;
  readonly timeoutInS: number;
  readonly comment?: string;
  readonly elements: SortedMap<SetElement>;
  /** How many rules name it. */
  readonly uses: number;
  /** From then on, the next packet that is noted also throws out what has expired. */
  readonly sweepUs: number;
}

export interface Table {
  readonly family: TableFamily;
  readonly name: string;
  readonly comment?: string;
  readonly chains: SortedMap<Chain>;
  readonly sets: SortedMap<NamedSet>;
}

export interface HookedChain {
  readonly family: TableFamily;
  readonly table: string;
  readonly chain: string;
  readonly base: BaseHook;
}

export interface NftRules {
  /** By `ip kube-proxy`. */
  readonly tables: SortedMap<Table>;
  /** All chains that hang on a hook, by priority. */
  readonly hooked: readonly HookedChain[];
}

export const NO_RULES: NftRules = named('nftables/NO_RULES', { tables: SortedMap.empty(), hooked: [] });

export const tableKey = (family: TableFamily, name: string): string => `${family} ${name}`;

export function ruleOf(statements: readonly Statement[], comment: string | undefined): Rule {
  const text = statements.map((statement) => statement.text).join(' ');
  return comment === undefined
    ? { text, statements }
    : { text: `${text} comment "${comment}"`, statements, comment };
}

export function verdictText(verdict: Verdict): string {
  return 'chain' in verdict ? `${verdict.kind} ${verdict.chain}` : verdict.kind;
}

/** What a set of rules (iptables, nftables) sees of a packet, and what it says: the one contract between the rules of a node and the way of a packet through it. */

export type Protocol = 'tcp' | 'udp' | 'sctp' | 'icmp';

/** Where a packet comes from and goes to. Ports are 0 where the protocol has none. */
export interface PacketHead {
  readonly protocol: Protocol;
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly destinationPort: number;
}

/** The five places of netfilter at which rules are asked. */
export type Hook = 'prerouting' | 'input' | 'forward' | 'output' | 'postrouting';

export interface PacketAtHook {
  readonly hook: Hook;
  /** As it is by now: what an earlier hook translated stays translated. */
  readonly head: PacketHead;
  readonly mark: number;
  /** What conntrack says of its connection. Rules that translate addresses are asked for the first packet of a connection only. */
  readonly connection: 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID';
  /** Its destination was translated, by this packet or the connection's first. */
  readonly isDestinationTranslated: boolean;
  /** Interface names; empty where there is none at this hook. */
  readonly from: string;
  readonly to: string;
}

export interface HookEnv {
  readonly nowUs: number;
  /** The next draw in [0, 1) of the node's own stream. */
  chance(): number;
  /** Whether the address is one of the node's own. */
  isLocal(address: string): boolean;
}

/** A rule that was asked, in the order of asking. `text` is the rule as the tools list it. */
export interface EvaluatedRule {
  readonly table: string;
  readonly chain: string;
  /** Position in its chain, from 0. */
  readonly index: number;
  readonly text: string;
  readonly matched: boolean;
}

export interface HookResult<Rules> {
  readonly verdict: 'accept' | 'drop' | 'reject';
  readonly mark: number;
  /** A new destination (DNAT); null when it stays. */
  readonly destination: { readonly address: string; readonly port: number } | null;
  /** The source becomes the address of the interface that it leaves by. */
  readonly isMasqueraded: boolean;
  readonly asked: readonly EvaluatedRule[];
  /** The rules with what this packet left behind: counters, and who was seen where (session affinity). */
  readonly rules: Rules;
}

/** Asks all rules that a hook has, in the kernel's order of tables. */
export type Traverse<Rules> = (rules: Rules, packet: PacketAtHook, around: HookEnv) => HookResult<Rules>;

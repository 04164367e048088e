/** The way of a packet through the rules of a hook. Models nft_do_chain of Linux, with the priorities that iptables gives its tables. */
import { SmallMap } from '../../../../base/collections/small-map.ts';
import type { EvaluatedRule, Hook, PacketAtHook, HookResult, HookEnv, Traverse } from '../netfilter.ts';
import { type PacketInTransit, ruleMatches, type IpSetLookup, parseAddressWords } from './matching.ts';
import type { Iptables } from './iptables.ts';
import { missesOf } from './listing.ts';
import { type Chain, chainKey, type Rule, type RuleSet, type TableName, type Target } from './rules.ts';

/** Tables that a hook asks, in this order, and the chain of each. */
const TABLES: Readonly<Record<Hook, readonly TableName[]>> = {
  prerouting: ['mangle', 'nat'],
  input: ['mangle', 'filter', 'nat'],
  forward: ['mangle', 'filter'],
  output: ['mangle', 'nat', 'filter'],
  postrouting: ['mangle', 'nat'],
};

type Verdict = 'accept' | 'drop' | 'reject';

/** A chain in a form that is quick to run along: numbers side by side, and what is told of each rule that does not match. */
interface Track {
  readonly words: Int32Array;
  readonly masks: Int32Array;
  /** The lowest port in the upper half, the highest in the lower. */
  readonly ports: Uint32Array;
  readonly misses: readonly EvaluatedRule[];
}

/** Made when a packet first comes to a state of a chain; chains that are the same on many nodes share it. */
const tracks = new WeakMap<Chain, Track>();

function trackOf(chain: Chain): Track {
  const known = tracks.get(chain);
  if (known !== undefined) return known;
  const { rules } = chain;
  const track: Track = {
    words: Int32Array.from(rules, ({ quickWord }) => quickWord),
    masks: Int32Array.from(rules, ({ quickMask }) => quickMask),
    ports: Uint32Array.from(rules, ({ portFrom, portTo }) => portFrom * 0x10000 + portTo),
    misses: missesOf(chain),
  };
  tracks.set(chain, track);
  return track;
}

/** What the walk has met so far. */
interface Walk {
  readonly set: RuleSet;
  readonly packet: PacketInTransit;
  /** In pieces, since most are long runs of rules that did not match. */
  readonly asked: (readonly EvaluatedRule[])[];
  /** Rules that matched, by `chainKey` and text. */
  readonly matched: (readonly [key: string, text: string])[];
  destination: HookResult<Iptables>['destination'];
  isMasqueraded: boolean;
}

/** A chain that was left for another, and the rule with which it goes on. */
interface Frame {
  readonly chain: Chain;
  readonly next: number;
}

/** Position of the next rule that matches, or -1 at the end of the chain. Most rules are passed by the comparisons of numbers alone. */
function nextMatch({ packet, asked }: Walk, { rules }: Chain, track: Track, from: number): number {
  const { words, masks, ports, misses } = track;
  const word = packet.destinationWords.at(-1) ?? 0;
  const port = packet.destinationPort;
  for (let i = from; i < words.length; i += 1) {
    if ((((words[i] as number) ^ word) & (masks[i] as number)) !== 0) continue;
    const range = ports[i] as number;
    if (port < range >>> 16 || port > (range & 0xffff) || !ruleMatches(rules[i] as Rule, packet)) continue;
    if (i > from) asked.push(misses.slice(from, i));
    return i;
  }
  if (from < misses.length) asked.push(misses.slice(from));
  return -1;
}

/** What a target does to the packet. A verdict ends the table. */
function apply(walk: Walk, target: Target): Verdict | undefined {
  const { packet } = walk;
  switch (target.kind) {
    case 'accept':
    case 'drop':
    case 'reject':
      return target.kind;
    case 'masquerade':
      walk.isMasqueraded = true;
      return 'accept';
    case 'dnat': {
      const { address } = target;
      const port = target.port === 0 ? packet.destinationPort : target.port;
      packet.destination = address;
      packet.destinationWords = parseAddressWords(address);
      packet.destinationPort = port;
      packet.isDestinationTranslated = true;
      walk.destination = { address, port };
      return 'accept';
    }
    case 'mark':
      packet.mark = ((packet.mark & ~target.mask) ^ target.value) >>> 0;
      return undefined;
    case 'none':
    case 'return':
    case 'jump':
    case 'goto':
      return undefined;
  }
}

function walkTable(walk: Walk, table: TableName, name: string): Verdict {
  const chains = walk.set.tables[table];
  const first = chains.get(name) as Chain;
  const left: Frame[] = [];
  let chain = first;
  let at = 0;
  for (;;) {
    const track = trackOf(chain);
    const hit = nextMatch(walk, chain, track, at);
    const rule = chain.rules[hit];
    at = hit + 1;
    if (rule !== undefined) {
      walk.asked.push([{ ...(track.misses[hit] as EvaluatedRule), matched: true }]);
      walk.matched.push([chainKey(table, chain.name), rule.text]);
      const verdict = apply(walk, rule.target);
      if (verdict !== undefined) return verdict;
    }
    const target = rule?.target;
    if (target?.kind === 'jump' || target?.kind === 'goto') {
      if (target.kind === 'jump') left.push({ chain, next: at });
      chain = chains.get(target.chain) as Chain;
      at = 0;
    } else if (target === undefined || target.kind === 'return') {
      const back = left.pop();
      if (back === undefined) return first.policy === 'DROP' ? 'drop' : 'accept';
      ({ chain, next: at } = back);
    }
  }
}

function passingOf(
  set: RuleSet,
  packet: PacketAtHook,
  around: HookEnv,
  isInSet: IpSetLookup,
): PacketInTransit {
  const { head, mark, connection, isDestinationTranslated, from, to } = packet;
  const recent: PacketInTransit['recent'] = new Map();
  return {
    protocol: head.protocol === 'icmp' && set.family === 'ipv6' ? 'ipv6-icmp' : head.protocol,
    source: head.source,
    sourceWords: parseAddressWords(head.source),
    sourcePort: head.sourcePort,
    destination: head.destination,
    destinationWords: parseAddressWords(head.destination),
    destinationPort: head.destinationPort,
    mark,
    connection,
    isDestinationTranslated,
    from,
    to,
    around,
    recent,
    listOf: (name) => recent.get(name) ?? set.recent.get(name) ?? [],
    accounts: [],
    isInSet,
  };
}

/** The rules with what the packet left behind. */
function counted({ set, packet, matched }: Walk): RuleSet {
  if (matched.length === 0 && packet.recent.size === 0 && packet.accounts.length === 0) return set;
  let { packets, recent, accounts } = set;
  for (const [key, text] of matched) {
    const known = packets.get(key) ?? SmallMap.empty<string, number>();
    packets = packets.with(key, known.with(text, (known.get(text) ?? 0) + 1));
  }
  for (const [name, list] of packet.recent) recent = recent.with(name, list);
  for (const name of packet.accounts) accounts = accounts.with(name, (accounts.get(name) ?? 0) + 1);
  return { ...set, packets, recent, accounts };
}

/** Asks the rules, which may ask for ipsets. */
export function traverseWithSets(
  rules: Iptables,
  packet: PacketAtHook,
  around: HookEnv,
  isInSet: IpSetLookup,
): HookResult<Iptables> {
  const family = packet.head.destination.includes(':') ? 'ipv6' : 'ipv4';
  const set = rules[family];
  const walk: Walk = {
    set,
    packet: passingOf(set, packet, around, isInSet),
    asked: [],
    matched: [],
    destination: null,
    isMasqueraded: false,
  };
  let verdict: Verdict = 'accept';
  for (const table of TABLES[packet.hook]) {
    // What becomes of a connection's addresses is decided with its first packet.
    if (table === 'nat' && packet.connection !== 'NEW') continue;
    verdict = walkTable(walk, table, packet.hook.toUpperCase());
    if (verdict !== 'accept') break;
  }
  const next = counted(walk);
  const { destination, isMasqueraded } = walk;
  return {
    verdict,
    mark: walk.packet.mark,
    destination,
    isMasqueraded,
    asked: ([] as EvaluatedRule[]).concat(...walk.asked),
    rules: next === set ? rules : { ...rules, [family]: next },
  };
}

/** As on a machine without ipsets. */
export const traverseIptables: Traverse<Iptables> = (rules, packet, around) =>
  traverseWithSets(rules, packet, around, () => false);

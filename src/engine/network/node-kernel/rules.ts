/** All that a node's kernel was told to do with packets, in whatever mode its kube-proxy runs: iptables, nftables, IPVS. */
import type { IpvsRequest } from '../../wires/ipvs.ts';
import { POLICY_CHAIN, type RuleAnswer, type RuleRequest } from '../../wires/netlink.ts';
import { answerIptables, createIptables, type Iptables } from './iptables/iptables.ts';
import { traverseWithSets } from './iptables/traverse.ts';
import { isInSet } from './ipvs/ip-sets.ts';
import { addressesOf, answerIpvs } from './ipvs/requests.ts';
import { type Ipvs, NO_IPVS } from './ipvs/servers.ts';
import { endConnection, traverseIpvs } from './ipvs/traverse.ts';
import type { PacketAtHook, PacketHead, HookResult, Traverse } from './netfilter.ts';
import { type NftRules, NO_RULES } from './nftables/rules.ts';
import { runNft } from './nftables/transaction.ts';
import { traverseNftables } from './nftables/traverse.ts';

export interface Rules {
  readonly iptables: Iptables;
  readonly nftables: NftRules;
  readonly ipvs: Ipvs;
}

export const createRules = (): Rules => ({ iptables: createIptables(), nftables: NO_RULES, ipvs: NO_IPVS });

/** Carries out one request on netlink. When it is refused, the rules are the same as before. */
export function answerRules(
  rules: Rules,
  request: RuleRequest | IpvsRequest,
  nowUs: number,
): { readonly rules: Rules; readonly answer: RuleAnswer } {
  switch (request.kind) {
    case 'nft': {
      const { rules: nftables, answer } = runNft(rules.nftables, request.lines, nowUs);
      return { rules: nftables === rules.nftables ? rules : { ...rules, nftables }, answer };
    }
    case 'iptables':
    case 'iptables-save':
    case 'iptables-restore': {
      const { rules: iptables, answer } = answerIptables(rules.iptables, request);
      return { rules: iptables === rules.iptables ? rules : { ...rules, iptables }, answer };
    }
    default: {
      const { ipvs, answer } = answerIpvs(rules.ipvs, request);
      return { rules: ipvs === rules.ipvs ? rules : { ...rules, ipvs }, answer };
    }
  }
}

/** Addresses of Services that the node has as its own: in IPVS mode packets for them come in as if they were for the node. */
export const boundAddresses = ({ ipvs }: Rules): readonly string[] =>
  ipvs === NO_IPVS ? [] : addressesOf(ipvs, 'kube-ipvs0');

export const enforcesPolicies = ({ iptables }: Rules): boolean =>
  iptables.ipv4.tables.filter.has(POLICY_CHAIN);

/** What came of one set of rules, before the next is asked. */
function followed(packet: PacketAtHook, { mark, destination }: HookResult<unknown>): PacketAtHook {
  if (destination === null) return mark === packet.mark ? packet : { ...packet, mark };
  const head = {
    ...packet.head,
    destination: destination.address,
    destinationPort: destination.port,
  };
  return { ...packet, mark, head, isDestinationTranslated: true };
}

/** One after the other, as long as the packet is let pass. */
export const traverseRules: Traverse<Rules> = (rules, packet, around) => {
  const filtered = traverseWithSets(rules.iptables, packet, around, (name, sides, head) =>
    isInSet(rules.ipvs.sets, name, sides, head),
  );
  let now = filtered.rules === rules.iptables ? rules : { ...rules, iptables: filtered.rules };
  let passage: HookResult<unknown> = filtered;
  if (rules.nftables !== NO_RULES && passage.verdict === 'accept') {
    const next = traverseNftables(now.nftables, followed(packet, passage), around);
    if (next.rules !== now.nftables) now = { ...now, nftables: next.rules };
    passage = joined(passage, next);
  }
  if (rules.ipvs !== NO_IPVS && passage.verdict === 'accept') {
    const next = traverseIpvs(now.ipvs, followed(packet, passage), around);
    if (next.rules !== now.ipvs) now = { ...now, ipvs: next.rules };
    passage = joined(passage, next);
  }
  return { ...passage, rules: now };
};

const joined = (before: HookResult<unknown>, next: HookResult<unknown>): HookResult<unknown> => ({
  verdict: next.verdict,
  mark: next.mark,
  destination: next.destination ?? before.destination,
  isMasqueraded: before.isMasqueraded || next.isMasqueraded,
  asked: before.asked.length === 0 ? next.asked : [...before.asked, ...next.asked],
  rules: next.rules,
});

/** A connection is over: IPVS counts those that each server has. `head` is as its client sent it. */
export function endOfConnection(
  rules: Rules,
  head: PacketHead,
  server: { readonly address: string; readonly port: number },
): Rules {
  if (rules.ipvs === NO_IPVS) return rules;
  const ipvs = endConnection(rules.ipvs, head, server);
  return ipvs === rules.ipvs ? rules : { ...rules, ipvs };
}

/** Describes the purpose of a rule and its chain, whichever tool wrote them. */
import type { RuleTraversal } from '../../../protocol/view-state.ts';
import { describeIptablesRule } from './describe-iptables.ts';
import { describeNftablesRule } from './describe-nftables.ts';
import { type RuleDescription, ruleSentence } from './rule-description.ts';

/** `TCP  10.96.0.1:80 rr -> 10.244.1.3:80`: a real server of a virtual one. */
const IPVS = /^(?:TCP|UDP|SCTP) .* (\S+) -> (\S+)$/;

function describeIpvsRule(scheduler: string, endpoint: string): RuleDescription {
  return {
    asks: endpoint,
    about: '',
    endpoint,
    does: ruleSentence(scheduler === 'rr' ? 'turn' : 'server'),
    slices: [],
  };
}

export function describeRule(text: string): RuleDescription {
  const [, scheduler, endpoint] = IPVS.exec(text) ?? [];
  if (scheduler !== undefined && endpoint !== undefined) return describeIpvsRule(scheduler, endpoint);
  return /^(?:! )?-/.test(text) ? describeIptablesRule(text) : describeNftablesRule(text);
}

export type ChainPurpose = 'service' | 'nodePort' | 'outside' | 'allowed' | 'pod' | 'address' | 'source';

/** By the beginning of their names: kube-proxy's chains are called alike on all nodes. */
const PURPOSES: readonly (readonly [prefix: string, purpose: ChainPurpose])[] = [
  ['KUBE-SERVICES', 'service'],
  ['KUBE-NODEPORTS', 'nodePort'],
  ['KUBE-NODE-PORT', 'nodePort'],
  ['KUBE-EXT-', 'outside'],
  ['KUBE-FW-', 'allowed'],
  ['KUBE-SVC-', 'pod'],
  ['KUBE-SVL-', 'pod'],
  ['KUBE-SEP-', 'address'],
  ['KUBE-POSTROUTING', 'source'],
  ['KUBE-FORWARD', 'allowed'],
  ['KUBE-POD-', 'allowed'],
  ['services', 'service'],
  ['external-', 'outside'],
  ['firewall-', 'allowed'],
  ['service-', 'pod'],
  ['endpoint-', 'address'],
  ['masquerading', 'source'],
  ['TCP ', 'pod'],
  ['UDP ', 'pod'],
  ['SCTP ', 'pod'],
];

/** Undefined for chains that only lead on to others. */
export function chainPurposeOf(chain: string): ChainPurpose | undefined {
  return PURPOSES.find(([prefix]) => chain.startsWith(prefix))?.[1];
}

/** The rule that ended a rejected packet. The chain is empty if the rule has been removed since. */
export function rejectingRuleOf({ chains }: RuleTraversal): Record<'table' | 'chain' | 'text', string> {
  const matched = chains.flatMap(({ table, name, rules }) =>
    rules.flatMap(({ outcome, text }) => (outcome === 'matched' ? [{ table, chain: name, text }] : [])),
  );
  return (
    matched.findLast(({ text }) => /-j REJECT|\breject\b/.test(text)) ?? { table: '', chain: '', text: '' }
  );
}

/** Rules as the tools print them. Models iptables/xtables-save.c and nft_rule_list_save in iptables/nft.c. */
import type { EvaluatedRule } from '../netfilter.ts';
import { refuse } from './refusal.ts';
import { BUILT_IN, type Chain, type RuleSet, type TableName } from './rules.ts';

const lineOf = (chain: string, text: string): string => (text === '' ? `-A ${chain}` : `-A ${chain} ${text}`);

/** What a packet is told of the rules that it does not match. */
export function missesOf({ table, name, rules }: Chain): readonly EvaluatedRule[] {
  return rules.map(({ text }, index) => ({
    table,
    chain: name,
    index,
    text: lineOf(name, text),
    matched: false,
  }));
}

/** The kernel's own chains first, in the order in which packets meet them. */
function chainsOf({ tables }: RuleSet, table: TableName): readonly Chain[] {
  const builtIn = BUILT_IN[table].map((name) => tables[table].get(name) as Chain);
  return [...builtIn, ...[...tables[table].values()].filter(({ policy }) => policy === null)];
}

/** `iptables-save -t TABLE`, without its two comments that tell the time. */
export function saveTable(set: RuleSet, table: TableName): readonly string[] {
  const chains = chainsOf(set, table);
  const lines = [`*${table}`, ...chains.map(({ name, policy }) => `:${name} ${policy ?? '-'} [0:0]`)];
  for (const { name, rules } of chains) for (const { text } of rules) lines.push(lineOf(name, text));
  lines.push('COMMIT');
  return lines;
}

/** `iptables -S`, of one chain when it is named. */
export function listRules(set: RuleSet, table: TableName, name: string): readonly string[] {
  const chains =
    name === ''
      ? chainsOf(set, table)
      : [set.tables[table].get(name) ?? refuse('tool', 'No chain/target/match by that name')];
  return [
    ...chains.map((chain) =>
      chain.policy === null ? `-N ${chain.name}` : `-P ${chain.name} ${chain.policy}`,
    ),
    ...chains.flatMap((chain) => chain.rules.map(({ text }) => lineOf(chain.name, text))),
  ];
}

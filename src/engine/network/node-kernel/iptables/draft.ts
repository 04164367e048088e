/**
 * Changes to the tables of one family, gathered until they take effect together. Models nft_prepare and nft_action in iptables/nft.c, and the kernel's
 * search for rules that would go round in circles.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { refuse } from './refusal.ts';
import { type Chain, chainKey, type Rule, type RuleSet, type SeenAddress, type TableName } from './rules.ts';

/** A chain as it will be. `isFlushed`: what it had counted is gone. */
interface DraftChain {
  policy: Chain['policy'];
  readonly rules: Rule[];
  isFlushed: boolean;
}

export interface Draft {
  readonly set: RuleSet;
  /** Changed chains by name; null where one is removed. */
  readonly chains: Readonly<Record<TableName, Map<string, DraftChain | null>>>;
}

export function openDraft(set: RuleSet): Draft {
  return { set, chains: { mangle: new Map(), nat: new Map(), filter: new Map() } };
}

const NOT_FOUND = 'No chain/target/match by that name';
const NO_RULE = 'Bad rule (does a matching rule exist in that chain?)';

export function hasChain({ set, chains }: Draft, table: TableName, name: string): boolean {
  const drafted = chains[table].get(name);
  return drafted === undefined ? set.tables[table].has(name) : drafted !== null;
}

/** The rules of a chain as they are by now. */
export function rulesOf({ set, chains }: Draft, table: TableName, name: string): readonly Rule[] {
  const drafted = chains[table].get(name);
  const rules = drafted === undefined ? set.tables[table].get(name)?.rules : drafted?.rules;
  return rules ?? refuse('tool', NOT_FOUND);
}

/** The chain to be changed; its rules are copied the first time. */
function chainOf(draft: Draft, table: TableName, name: string): DraftChain {
  const drafted = draft.chains[table].get(name);
  if (drafted !== undefined) return drafted ?? refuse('tool', NOT_FOUND);
  const known = draft.set.tables[table].get(name) ?? refuse('tool', NOT_FOUND);
  const chain = { policy: known.policy, rules: [...known.rules], isFlushed: false };
  draft.chains[table].set(name, chain);
  return chain;
}

/** `:CHAIN - [0:0]` of iptables-restore: the chain is there and empty. */
export function restoreChain(draft: Draft, table: TableName, name: string): void {
  const policy = draft.set.tables[table].get(name)?.policy ?? null;
  draft.chains[table].set(name, { policy, rules: [], isFlushed: true });
}

export function newChain(draft: Draft, table: TableName, name: string): void {
  if (hasChain(draft, table, name)) refuse('tool', 'Chain already exists');
  restoreChain(draft, table, name);
}

export function setPolicy(draft: Draft, table: TableName, name: string, policy: string): void {
  if (policy !== 'ACCEPT' && policy !== 'DROP') refuse('tool', 'Bad policy name');
  const chain = chainOf(draft, table, name);
  if (chain.policy === null) refuse('tool', 'Bad built-in chain name');
  chain.policy = policy as 'ACCEPT' | 'DROP';
}

export function flushChain(draft: Draft, table: TableName, name: string): void {
  const chain = chainOf(draft, table, name);
  chain.rules.length = 0;
  chain.isFlushed = true;
}

export function deleteChain(draft: Draft, table: TableName, name: string): void {
  const { policy, rules } = chainOf(draft, table, name);
  if (policy !== null || rules.length > 0) refuse('kernel', 'Device or resource busy');
  draft.chains[table].set(name, null);
}

/** The chain that a rule leads to, or undefined. */
export function chainBehind({ target }: Rule): string | undefined {
  return target.kind === 'jump' || target.kind === 'goto' ? target.chain : undefined;
}

function checkTarget(draft: Draft, table: TableName, rule: Rule): void {
  const chain = chainBehind(rule);
  if (chain !== undefined && !hasChain(draft, table, chain))
    refuse('misuse', `Chain '${chain}' does not exist`);
}

export function appendRule(draft: Draft, table: TableName, name: string, rule: Rule): void {
  checkTarget(draft, table, rule);
  chainOf(draft, table, name).rules.push(rule);
}

/** `position` counts from 1. */
export function insertRule(draft: Draft, table: TableName, name: string, rule: Rule, position: number): void {
  checkTarget(draft, table, rule);
  const { rules } = chainOf(draft, table, name);
  if (position > rules.length + 1) refuse('tool', 'Index of insertion too big');
  rules.splice(position - 1, 0, rule);
}

/** Throws when the chain has no such rule. */
export function checkRule(draft: Draft, table: TableName, name: string, rule: Rule): number {
  checkTarget(draft, table, rule);
  const at = rulesOf(draft, table, name).findIndex(({ text }) => text === rule.text);
  return at < 0 ? refuse('tool', NO_RULE) : at;
}

export function deleteRule(draft: Draft, table: TableName, name: string, rule: Rule): void {
  const at = checkRule(draft, table, name, rule);
  chainOf(draft, table, name).rules.splice(at, 1);
}

export function deleteRuleAt(draft: Draft, table: TableName, name: string, position: number): void {
  const { rules } = chainOf(draft, table, name);
  if (position > rules.length) refuse('tool', 'Index of deletion too big');
  rules.splice(position - 1, 1);
}

/** Rules that were not in the chain before: unchanged ones at both ends are passed over. */
function newRules(before: readonly Rule[], after: readonly Rule[]): readonly Rule[] {
  let from = 0;
  while (from < after.length && after[from] === before[from]) from += 1;
  let end = after.length;
  while (end > from && after[end - 1] === before[before.length - after.length + end - 1]) end -= 1;
  return after.slice(from, end);
}

/** Whether rules lead from `chain` to `wanted`. */
function leadsTo(draft: Draft, table: TableName, from: string, wanted: string): boolean {
  const seen = new Set([from]);
  for (const name of seen) {
    if (name === wanted) return true;
    for (const rule of rulesOf(draft, table, name)) {
      const next = chainBehind(rule);
      if (next !== undefined) seen.add(next);
    }
  }
  return false;
}

const TABLES: readonly TableName[] = ['mangle', 'nat', 'filter'];

/** A chain that a rule of another still leads to cannot go. */
function checkRemoved(draft: Draft, table: TableName): void {
  const drafted = draft.chains[table];
  const removed = new Set<string>();
  for (const [name, chain] of drafted) if (chain === null) removed.add(name);
  if (removed.size === 0) return;
  const check = (rules: readonly Rule[]): void => {
    for (const rule of rules) {
      const chain = chainBehind(rule);
      if (chain !== undefined && removed.has(chain))
        refuse('kernel', 'Device or resource busy', { operation: 'CHAIN_DEL', chain });
    }
  };
  for (const chain of drafted.values()) if (chain !== null) check(chain.rules);
  for (const { name, rules } of draft.set.tables[table].values()) if (!drafted.has(name)) check(rules);
}

/** No packet may come round in a circle. Only rules that were not there before can close one; the last of them is blamed. */
function checkCircles(draft: Draft, table: TableName): void {
  let closing: string | undefined;
  for (const [name, chain] of draft.chains[table]) {
    const before = draft.set.tables[table].get(name)?.rules ?? [];
    for (const rule of newRules(before, chain?.rules ?? [])) {
      const next = chainBehind(rule);
      if (next !== undefined && leadsTo(draft, table, next, name)) closing = name;
    }
  }
  if (closing !== undefined) refuse('kernel', 'Too many links', { operation: 'RULE_APPEND', chain: closing });
}

/** Names of `recent` lists that a rule still speaks of. */
function usedLists(tables: RuleSet['tables']): ReadonlySet<string> {
  const used = new Set<string>();
  for (const table of TABLES)
    for (const { rules } of tables[table].values())
      for (const { matches } of rules)
        for (const match of matches) if (match.kind === 'recent') used.add(match.list);
  return used;
}

/** A list lives as long as a rule that asks it. */
function keptLists(set: RuleSet, tables: RuleSet['tables']): SortedMap<readonly SeenAddress[]> {
  let { recent } = set;
  if (recent.size === 0) return recent;
  const used = usedLists(tables);
  for (const name of set.recent.keys()) if (!used.has(name)) recent = recent.without(name);
  return recent;
}

const isSame = (a: readonly Rule[], b: readonly Rule[]): boolean =>
  a.length === b.length && a.every((rule, i) => rule === b[i]);

/** Chains by their last rule: on every node the same rules make the same chains, which are then kept once. */
const knownChains = new WeakMap<Rule, Chain>();

function chainFrom(table: TableName, name: string, { policy, rules }: DraftChain): Chain {
  const last = rules.at(-1);
  const known = last === undefined ? undefined : knownChains.get(last);
  if (
    known !== undefined &&
    known.name === name &&
    known.table === table &&
    known.policy === policy &&
    isSame(known.rules, rules)
  )
    return known;
  const chain: Chain = { table, name, policy, rules };
  if (last !== undefined) knownChains.set(last, chain);
  return chain;
}

function committedTable(draft: Draft, table: TableName): SortedMap<Chain> {
  const before = draft.set.tables[table];
  const changes = new Map<string, Chain | null>();
  for (const [name, chain] of draft.chains[table]) {
    const next = chain === null ? null : chainFrom(table, name, chain);
    if (next !== before.get(name)) changes.set(name, next);
  }
  let next = before;
  if (changes.size <= before.size)
    for (const [name, chain] of changes) next = chain === null ? next.without(name) : next.with(name, chain);
  else {
    // More than there was: a new map is made sooner than an old one is changed so often.
    for (const [name, chain] of before) if (!changes.has(name)) changes.set(name, chain);
    next = SortedMap.from([...changes].filter((change): change is [string, Chain] => change[1] !== null));
  }
  return next;
}

/** Everything takes effect at once. Throws when the whole makes no sense; then nothing has changed. */
export function commit(draft: Draft): RuleSet {
  const { set, chains } = draft;
  const tables = { ...set.tables };
  let { packets } = set;
  for (const table of TABLES) {
    if (chains[table].size === 0) continue;
    checkRemoved(draft, table);
    checkCircles(draft, table);
    tables[table] = committedTable(draft, table);
    if (packets.size > 0)
      for (const [name, chain] of chains[table])
        if (chain === null || chain.isFlushed) packets = packets.without(chainKey(table, name));
  }
  return { ...set, tables, packets, recent: keptLists(set, tables) };
}

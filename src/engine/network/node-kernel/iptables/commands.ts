/** One call of iptables, or one line of iptables-restore behind its table. Models do_parse in iptables/xshared.c and do_commandx in iptables/xtables.c. */
import { isAllDigits } from '../../../../base/go/digits.ts';
import type { IpFamily } from '../../../wires/netlink.ts';
import {
  appendRule,
  checkRule,
  deleteChain,
  deleteRule,
  deleteRuleAt,
  type Draft,
  flushChain,
  insertRule,
  newChain,
  setPolicy,
} from './draft.ts';
import { misuse } from './refusal.ts';
import { readRule } from './rule-reader.ts';
import { BUILT_IN, type Rule, type TableName } from './rules.ts';
import { TARGET_MODULES } from './target-modules.ts';

export type Operation = '-A' | '-I' | '-D' | '-C' | '-N' | '-X' | '-F' | '-P' | '-S';

export interface Command {
  readonly operation: Operation;
  readonly table: TableName;
  /** Empty: all of the table. */
  readonly chain: string;
  /** Null for operations on chains, and for a rule that is named by its position. */
  readonly rule: Rule | null;
  /** From 1. */
  readonly position: number;
  readonly policy: string;
}

const OPERATIONS: ReadonlyMap<string, Operation> = new Map([
  ['-A', '-A'],
  ['--append', '-A'],
  ['-I', '-I'],
  ['--insert', '-I'],
  ['-D', '-D'],
  ['--delete', '-D'],
  ['-C', '-C'],
  ['--check', '-C'],
  ['-N', '-N'],
  ['--new-chain', '-N'],
  ['-X', '-X'],
  ['--delete-chain', '-X'],
  ['-F', '-F'],
  ['--flush', '-F'],
  ['-P', '-P'],
  ['--policy', '-P'],
  ['-S', '-S'],
  ['--list-rules', '-S'],
]);
const WITH_RULE: readonly Operation[] = ['-A', '-I', '-D', '-C'];
/** These may be said of a whole table. */
const WITHOUT_CHAIN: readonly Operation[] = ['-X', '-F', '-S'];
/** Chain names have fewer letters than this. */
const NAME_MAX = 29;

export function isTable(name: string): name is TableName {
  return Object.hasOwn(BUILT_IN, name);
}

/** Checks the name of a chain that is to be made. */
export function checkChainName(name: string): void {
  if (name.length >= NAME_MAX) misuse(`chain name \`${name}' too long (must be under ${NAME_MAX} chars)`);
  if (name.startsWith('-') || name.startsWith('!'))
    misuse(`chain name not allowed to start with \`${name[0]}'`);
  if (TARGET_MODULES.has(name)) misuse('chain name may not clash with target name');
  if (/\s/.test(name)) misuse(`Invalid chain name \`${name}'`);
}

function checkPlace({ chain, table }: Pick<Command, 'chain' | 'table'>, rule: Rule): void {
  if (rule.to !== null && (chain === 'PREROUTING' || chain === 'INPUT')) misuse(`Can't use -o with ${chain}`);
  if (rule.from !== null && (chain === 'POSTROUTING' || chain === 'OUTPUT'))
    misuse(`Can't use -i with ${chain}`);
  if (table === 'nat' && rule.target.kind === 'drop')
    misuse('\nThe "nat" table is not intended for filtering, the use of DROP is therefore inhibited.\n\n');
}

/** A rule that is already read joins its chain. */
export function ruleCommand(
  operation: Operation,
  table: TableName,
  chain: string,
  rule: Rule,
  position = 1,
): Command {
  checkPlace({ chain, table }, rule);
  return { operation, table, chain, rule, position, policy: '' };
}

/** Takes `-t TABLE` and `-w [SECONDS]` out of the words, wherever they stand. */
function withoutCommon(words: readonly string[], table: string): { table: string; rest: readonly string[] } {
  const rest: string[] = [];
  let named = table;
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] as string;
    const next = words[i + 1];
    if (word === '-t' || word === '--table') {
      named = next ?? misuse(`option "${word}" requires an argument`);
      i += 1;
    } else if (word === '-w' || word === '--wait') {
      if (next !== undefined && isAllDigits(next)) i += 1;
    } else rest.push(word);
  }
  return { table: named, rest };
}

const isNumber = (word: string | undefined): word is string =>
  word !== undefined && word !== '' && isAllDigits(word);

/** The operation, its chain, and what stands around them. */
function splitWords(words: readonly string[]): {
  readonly operation: Operation;
  readonly chain: string;
  readonly others: readonly string[];
} {
  const at = words.findIndex((word) => OPERATIONS.has(word));
  const operation = OPERATIONS.get(words[at] ?? '') ?? misuse('no command specified');
  const next = words[at + 1] ?? '';
  const hasChain = next !== '' && !next.startsWith('-');
  if (!hasChain && !WITHOUT_CHAIN.includes(operation)) misuse(`option "${words[at]}" requires an argument`);
  const others = [...words.slice(0, at), ...words.slice(at + (hasChain ? 2 : 1))];
  return { operation, chain: hasChain ? next : '', others };
}

/** Words as the program gets them. Throws a Refusal when they make no command. */
export function readCommand(words: readonly string[], family: IpFamily, named = 'filter'): Command {
  const { table, rest } = withoutCommon(words, named);
  if (!isTable(table)) return misuse(`table '${table}' does not exist`);
  const { operation, chain, others } = splitWords(rest);
  const [first] = others;
  const position = isNumber(first) ? Number(first) : 1;
  if (WITH_RULE.includes(operation) && !(operation === '-D' && isNumber(first))) {
    const rule = readRule(isNumber(first) ? others.slice(1) : others, family, chain);
    return ruleCommand(operation, table, chain, rule, position);
  }
  if (operation === '-N') checkChainName(chain);
  if (operation === '-P' && first === undefined) misuse('-P requires a chain and a policy');
  return { operation, table, chain, rule: null, position, policy: first ?? '' };
}

/** Does what a command says; `-S` changes nothing. */
export function executeCommand(draft: Draft, command: Command): void {
  const { operation, table, chain, rule, position, policy } = command;
  const chains = chain === '' ? [...draft.set.tables[table].keys()] : [chain];
  switch (operation) {
    case '-A':
      return appendRule(draft, table, chain, rule as Rule);
    case '-I':
      return insertRule(draft, table, chain, rule as Rule, position);
    case '-C':
      return void checkRule(draft, table, chain, rule as Rule);
    case '-D':
      return rule === null
        ? deleteRuleAt(draft, table, chain, position)
        : deleteRule(draft, table, chain, rule);
    case '-N':
      return newChain(draft, table, chain);
    case '-P':
      return setPolicy(draft, table, chain, policy);
    case '-F':
      return chains.forEach((name) => flushChain(draft, table, name));
    case '-X':
      return chains
        .filter((name) => chain !== '' || !BUILT_IN[table].includes(name))
        .forEach((name) => deleteChain(draft, table, name));
    case '-S':
      return;
  }
}

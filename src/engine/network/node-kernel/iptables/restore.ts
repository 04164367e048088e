/** `iptables-restore --noflush --counters`. Models iptables/xtables-restore.c. */
import type { IpFamily } from '../../../wires/netlink.ts';
import {
  executeCommand,
  checkChainName,
  type Command,
  isTable,
  readCommand,
  ruleCommand,
} from './commands.ts';
import { commit, type Draft, openDraft, restoreChain, setPolicy } from './draft.ts';
import { misuse, Refusal } from './refusal.ts';
import { readRule } from './rule-reader.ts';
import { BUILT_IN, type Rule, type RuleSet, type TableName } from './rules.ts';
import { splitArgv } from './argv.ts';

/** A line `-A CHAIN …`, read. */
interface ReadLine {
  readonly chain: string;
  readonly rule: Rule;
}

/**
 * The same lines come again and again, on every node: each is read once. Two generations, so that what nobody writes any more is forgotten.
 */
const GENERATION_MAX = 200_000;
type Generation = Readonly<Record<IpFamily, Map<string, ReadLine>>>;
const newGeneration = (): Generation => ({ ipv4: new Map(), ipv6: new Map() });
let young = newGeneration();
let old = newGeneration();

function readAppend(line: string, family: IpFamily): ReadLine {
  const known = young[family].get(line);
  if (known !== undefined) return known;
  const read = old[family].get(line) ?? readUncached(line, family);
  if (young[family].size >= GENERATION_MAX) {
    old = young;
    young = newGeneration();
  }
  young[family].set(line, read);
  return read;
}

function readUncached(line: string, family: IpFamily): ReadLine {
  const end = line.indexOf(' ', 3);
  const chain = end < 0 ? line.slice(3) : line.slice(3, end);
  return { chain, rule: readRule(end < 0 ? [] : splitArgv(line.slice(end + 1)), family, chain) };
}

/** What could not be carried out, and in which line it was asked for. */
interface Failure {
  readonly refusal: Refusal;
  readonly line: number;
  readonly operation: string;
  readonly chain: string;
}

/** Where reading stands: lines count from 1. */
interface Reading {
  readonly family: IpFamily;
  table: TableName | null;
  draft: Draft;
  line: number;
  /** The first; the real tool carries out nothing before it has read COMMIT, and finds what is written wrong before. */
  failure: Failure | null;
  /** Lines in which a chain was last added to or removed. */
  readonly lines: Map<string, number>;
}

const PROGRAMS: Readonly<Record<IpFamily, string>> = {
  ipv4: 'iptables-restore',
  ipv6: 'ip6tables-restore',
};

function readTable({ line, family }: Reading, text: string): TableName {
  const name = text.slice(1).trim();
  return isTable(name) ? name : misuse(`${PROGRAMS[family]}: line ${line} table name '${name}' invalid`);
}

function readChain({ line, family, draft }: Reading, table: TableName, text: string): void {
  const [name = '', policy] = text.slice(1).split(/\s+/);
  if (name === '') misuse(`${PROGRAMS[family]}: line ${line} chain name invalid`);
  checkChainName(name);
  if (policy === undefined) misuse(`${PROGRAMS[family]}: line ${line} policy invalid`);
  if (BUILT_IN[table].includes(name)) setPolicy(draft, table, name, policy ?? '');
  else restoreChain(draft, table, name);
}

function readLine({ family }: Reading, table: TableName, text: string): Command {
  // Counters that are to be set; nobody sets any but zero.
  const bare = text.startsWith('[') ? text.slice(text.indexOf(']') + 1).trimStart() : text;
  if (!bare.startsWith('-A ')) return readCommand(splitArgv(bare), family, table);
  const { chain, rule } = readAppend(bare, family);
  return ruleCommand('-A', table, chain, rule);
}

/** Carries a command out in the draft; what fails is told at COMMIT. */
function attempt(reading: Reading, command: Command): void {
  const { line, lines, draft, failure } = reading;
  if (failure !== null) return;
  const { operation, chain } = command;
  lines.set(chain, line);
  try {
    executeCommand(draft, command);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    reading.failure = { refusal: error, line, operation, chain };
  }
}

/** What the tool prints when it refuses. */
function explain(refusal: Refusal, reading: Reading): string {
  const { family, line, failure, lines } = reading;
  const program = PROGRAMS[family];
  const version = `${program} v1.8.9 (nf_tables): `;
  switch (refusal.by) {
    // Chains that rules lead to are looked for when COMMIT has been read, so that is the line that is named.
    case 'misuse':
      return `${version}${refusal.message}\nError occurred at line: ${line}\nTry \`${program} -h' or '${program} --help' for more information.`;
    case 'tool':
      return `${program}: line ${failure?.line ?? line} failed: ${refusal.message}.`;
    case 'kernel': {
      const isRemoval = refusal.refused?.operation === 'CHAIN_DEL' || failure?.operation === '-X';
      const chain = refusal.refused?.chain ?? failure?.chain ?? '';
      const what = isRemoval
        ? `CHAIN_DEL failed (${refusal.message}): chain`
        : `RULE_APPEND failed (${refusal.message}): rule in chain`;
      return `${version}\nline ${failure?.line ?? lines.get(chain) ?? line}: ${what} ${chain}`;
    }
  }
}

/** Takes in one line; only COMMIT gives other rules. */
function take(reading: Reading, set: RuleSet, text: string): RuleSet {
  const { table } = reading;
  if (text === '' || text.startsWith('#')) return set;
  if (table === null) {
    if (!text.startsWith('*')) misuse(`${PROGRAMS[set.family]}: line ${reading.line} failed`);
    reading.table = readTable(reading, text);
    reading.draft = openDraft(set);
    reading.lines.clear();
  } else if (text.startsWith(':')) readChain(reading, table, text);
  else if (text !== 'COMMIT') attempt(reading, readLine(reading, table, text));
  else {
    if (reading.failure !== null) throw reading.failure.refusal;
    reading.table = null;
    return commit(reading.draft);
  }
  return set;
}

export type Restored =
  { readonly ok: true; readonly set: RuleSet } | { readonly ok: false; readonly message: string };

/** The lines take effect together, or none of them does. */
export function restore(set: RuleSet, lines: readonly string[]): Restored {
  const reading: Reading = {
    family: set.family,
    table: null,
    draft: openDraft(set),
    line: 0,
    failure: null,
    lines: new Map(),
  };
  let next = set;
  try {
    for (const text of lines) {
      reading.line += 1;
      next = take(reading, next, text);
    }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { ok: false, message: explain(error, reading) };
  }
  return reading.table === null
    ? { ok: true, set: next }
    : { ok: false, message: `${PROGRAMS[set.family]}: COMMIT expected at line ${reading.line + 1}` };
}

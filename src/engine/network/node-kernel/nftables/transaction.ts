/** `nft -f -`: the lines are one transaction, whole or not at all. Models src/libnftables.c of nftables and nf_tables_commit of the kernel. */
import type { RuleAnswer } from '../../../wires/netlink.ts';
import {
  changeChain,
  changeElements,
  changeRule,
  changeSet,
  EXISTS,
  NOT_FOUND,
  repeat,
  type Change,
  type Verb,
} from './commands.ts';
import { cachedLine } from './line-cache.ts';
import { LineReader, Refusal, refusalText } from './line-reader.ts';
import { listTable } from './listing.ts';
import { readTableComment } from './properties.ts';
import { tableKey, type HookedChain, type NftRules, type TableFamily } from './rules.ts';
import { emptyTable, TableDraft } from './table-draft.ts';

const VERBS: readonly Verb[] = ['add', 'create', 'delete', 'destroy', 'flush'];
const OBJECTS = ['table', 'chain', 'rule', 'set', 'map', 'element'] as const;
const FAMILIES: readonly TableFamily[] = ['ip', 'ip6'];

/** The tables that a transaction has touched; null: deleted. */
type Drafts = Map<string, TableDraft | null>;

interface Transaction {
  readonly rules: NftRules;
  readonly drafts: Drafts;
  readonly nowUs: number;
}

function draftOf({ rules, drafts }: Transaction, key: string): TableDraft | null {
  const known = drafts.get(key);
  if (known !== undefined) return known;
  const table = rules.tables.get(key);
  const draft = table === undefined ? null : new TableDraft(table);
  drafts.set(key, draft);
  return draft;
}

function changeTable(transaction: Transaction, verb: Verb, reader: LineReader): void {
  const family = reader.takeOf(FAMILIES);
  const name = reader.take();
  const at = reader.position - 1;
  const key = tableKey(family, name);
  const draft = draftOf(transaction, key);
  if (verb === 'add' || verb === 'create') {
    if (draft !== null && verb === 'create') reader.refuse(EXISTS, at);
    const comment = readTableComment(reader);
    if (draft !== null) return;
    const fresh = new TableDraft({ ...emptyTable(family, name), comment });
    // One of the same name may have been deleted a line before, and its chains hung on hooks.
    fresh.hasOtherBases = true;
    transaction.drafts.set(key, fresh);
  } else if (draft === null) {
    if (verb !== 'destroy') reader.refuse(NOT_FOUND, at);
  } else if (verb === 'flush') for (const chain of draft.allChains()) draft.flushChain(chain);
  else transaction.drafts.set(key, null);
}

function run(transaction: Transaction, reader: LineReader): void {
  const verb = reader.takeOf(VERBS);
  const object = reader.takeOf(OBJECTS);
  if (object === 'table') {
    changeTable(transaction, verb, reader);
    return;
  }
  const table = tableKey(reader.takeOf(FAMILIES), reader.take());
  const draft = draftOf(transaction, table) ?? reader.refuse(NOT_FOUND, reader.position - 1);
  const change: Change = { verb, table, draft, reader, nowUs: transaction.nowUs };
  if (object === 'chain') changeChain(change);
  else if (object === 'rule') changeRule(change);
  else if (object === 'element') changeElements(change);
  else changeSet(change, object);
}

/** `list table ip kube-proxy`: shows the table as it was before the transaction. */
function list({ rules, nowUs }: Transaction, reader: LineReader): readonly string[] {
  reader.expect('table');
  const family = reader.takeOf(FAMILIES);
  const table =
    rules.tables.get(tableKey(family, reader.take())) ?? reader.refuse(NOT_FOUND, reader.position - 1);
  const comment = table.comment === undefined ? [] : [`\tcomment "${table.comment}"`];
  const body = listTable(table, nowUs).map((line) => `\t${line}`);
  return [`table ${family} ${table.name} {`, ...comment, ...body, '}'];
}

/** Of two chains with the same priority the later one comes first, as in nf_hook_entries_grow. */
function withHooked(hooked: readonly HookedChain[], added: HookedChain): readonly HookedChain[] {
  const at = hooked.findIndex(({ base }) => base.priority >= added.base.priority);
  return at < 0 ? [...hooked, added] : hooked.toSpliced(at, 0, added);
}

function committed({ rules, drafts }: Transaction): NftRules {
  let { tables, hooked } = rules;
  for (const [key, draft] of drafts) {
    const table = draft?.done();
    const isOther = (chain: HookedChain) => tableKey(chain.family, chain.table) !== key;
    if (table === undefined) {
      tables = tables.without(key);
      hooked = hooked.filter(isOther);
      continue;
    }
    tables = tables.with(key, table);
    if (draft?.hasOtherBases !== true) continue;
    hooked = hooked.filter((chain) => isOther(chain) || table.chains.get(chain.chain)?.base === chain.base);
    for (const { name, base } of table.chains.values())
      if (base !== null && !hooked.some((chain) => chain.base === base))
        hooked = withHooked(hooked, { family: table.family, table: table.name, chain: name, base });
  }
  return { tables, hooked };
}

/** Whether the line was read before and could be carried out at once. */
function repeated(transaction: Transaction, line: string): boolean {
  const known = cachedLine(line);
  const draft = known === undefined ? null : draftOf(transaction, known.table);
  return known !== undefined && draft !== null && repeat(known, draft);
}

const isBlank = (line: string): boolean => /^\s*(#.*)?$/u.test(line);

/** Names the last line that leads to a chain from which the way is too long. */
function checkDepth({ drafts }: Transaction, lines: readonly string[]): string | undefined {
  for (const draft of drafts.values()) {
    const chain = draft?.tooDeepFrom();
    if (chain === undefined) continue;
    const at = lines.findLastIndex((line) => line.includes(` ${chain}`));
    const line = lines[at] ?? '';
    const from = line.lastIndexOf(` ${chain}`) + 1;
    const refusal = new Refusal('Could not process rule: Too many links', from, from + chain.length - 1);
    return refusalText(refusal, line, at + 1);
  }
  return undefined;
}

/** The rules stay as they are when a line is refused; the answer names the first such line. */
export function runNft(
  rules: NftRules,
  lines: readonly string[],
  nowUs: number,
): { readonly rules: NftRules; readonly answer: RuleAnswer } {
  const transaction: Transaction = { rules, drafts: new Map(), nowUs };
  let printed: readonly string[] = [];
  for (const [i, line] of lines.entries()) {
    if (repeated(transaction, line) || isBlank(line)) continue;
    try {
      const reader = new LineReader(line);
      if (reader.skip('list')) printed = [...printed, ...list(transaction, reader)];
      else run(transaction, reader);
      if (!reader.isAtEnd) reader.unexpected();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return { rules, answer: { ok: false, message: refusalText(error, line, i + 1) } };
    }
  }
  const message = checkDepth(transaction, lines);
  if (message !== undefined) return { rules, answer: { ok: false, message } };
  return {
    rules: transaction.drafts.size === 0 ? rules : committed(transaction),
    answer: { ok: true, lines: printed },
  };
}

/** The way of a packet through the chains of one hook. Models nft_do_chain (net/netfilter/nf_tables_core.c) and how nf_nat_core.c asks chains of type nat. */
import { parseIp } from '../../../../kube/notation/ip-address.ts';
import type { EvaluatedRule, PacketAtHook, PacketHead, HookResult, HookEnv, Traverse } from '../netfilter.ts';
import { isInRange } from './address-ranges.ts';
import {
  ruleOf,
  tableKey,
  type Chain,
  type Field,
  type HookedChain,
  type NamedSet,
  type NftRules,
  type Operand,
  type AddressPort,
  type Rule,
  type Statement,
  type Table,
  type Verdict,
} from './rules.ts';
import { counterOf } from './rule-parser.ts';
import { JUMP_DEPTH_MAX, emptyTable } from './table-draft.ts';

/** What has become of the packet so far. */
interface Way {
  readonly packet: PacketAtHook;
  readonly around: HookEnv;
  head: PacketHead;
  mark: number;
  destination: AddressPort | null;
  isMasqueraded: boolean;
  /** The table whose chains are asked, with what the packet left in it. */
  table: Table;
  readonly asked: EvaluatedRule[];
}

type Ending = 'accept' | 'drop' | 'reject';

function fieldOf(field: Field, { head, packet, around, destination }: Way): string {
  switch (field) {
    case 'ip saddr':
    case 'ip6 saddr':
      return head.source;
    case 'ip daddr':
    case 'ip6 daddr':
      return head.destination;
    case 'meta l4proto':
      return head.protocol;
    case 'th sport':
      return String(head.sourcePort);
    case 'th dport':
      return String(head.destinationPort);
    case 'ct state':
      return packet.connection.toLowerCase();
    case 'ct status':
      return packet.isDestinationTranslated || destination !== null ? 'dnat' : '';
    case 'iifname':
      return packet.from;
    case 'oifname':
      return packet.to;
    case 'fib saddr type':
      return around.isLocal(head.source) ? 'local' : '';
    case 'fib daddr type':
      return around.isLocal(head.destination) ? 'local' : '';
  }
}

const keyOf = (fields: readonly Field[], way: Way): string =>
  fields.length === 1
    ? fieldOf(fields[0] as Field, way)
    : fields.map((field) => fieldOf(field, way)).join(' . ');

/** An element of a named set that has not expired. */
function elementOf(way: Way, name: string, key: string) {
  const element = way.table.sets.get(name)?.elements.get(key);
  return element?.expiresUs !== undefined && element.expiresUs <= way.around.nowUs ? undefined : element;
}

const fitsWord = (word: string, value: string): boolean =>
  word.endsWith('*') ? value.startsWith(word.slice(0, -1)) : value === word;

function isAmong(operand: Operand, fields: readonly Field[], way: Way): boolean {
  const key = keyOf(fields, way);
  switch (operand.kind) {
    case 'set':
      return elementOf(way, operand.name, key) !== undefined;
    case 'words':
      return operand.words.some((word) => fitsWord(word, key));
    case 'addresses': {
      const address = parseIp(key) ?? [];
      return operand.ranges.some((range) => isInRange(range, address));
    }
  }
}

function changedMark(mark: number, operation: '&' | '|' | '^', value: number): number {
  if (operation === '&') return (mark & value) >>> 0;
  return (operation === '|' ? mark | value : mark ^ value) >>> 0;
}

function putSet(way: Way, set: NamedSet): void {
  way.table = { ...way.table, sets: way.table.sets.with(set.name, set) };
}

function withoutExpired({ elements }: NamedSet, nowUs: number): NamedSet['elements'] {
  let living = elements;
  for (const [key, { expiresUs }] of elements)
    if (expiresUs !== undefined && expiresUs <= nowUs) living = living.without(key);
  return living;
}

/** False when the set is full. Whoever has expired is thrown out once a timeout, so that it costs no more than putting them in did. */
function note(way: Way, name: string, fields: readonly Field[]): boolean {
  const set = way.table.sets.get(name);
  if (set === undefined) return false;
  const { nowUs } = way.around;
  const timeoutInUs = set.timeoutInS * 1_000_000;
  const isSweeping = timeoutInUs > 0 && nowUs >= set.sweepUs;
  const elements = isSweeping ? withoutExpired(set, nowUs) : set.elements;
  const sweepUs = isSweeping ? nowUs + timeoutInUs : set.sweepUs;
  const key = keyOf(fields, way);
  if (set.size > 0 && elements.size >= set.size && !elements.has(key)) return false;
  const element = timeoutInUs === 0 ? {} : { expiresUs: nowUs + timeoutInUs };
  putSet(way, { ...set, sweepUs, elements: elements.with(key, element) });
  return true;
}

const draw = (modulus: number, { around }: Way): number => Math.floor(around.chance() * modulus);

const ACCEPT: Verdict = { kind: 'accept' };
/** The rule goes on with its next statement. */
const GO_ON = 'go on';
/** The rule does not apply: the next one is asked. */
const BREAK = 'break';

function translate(way: Way, place: AddressPort | undefined): Verdict | typeof BREAK {
  if (place === undefined) return BREAK;
  way.destination = place;
  way.head = { ...way.head, destination: place.address, destinationPort: place.port };
  return ACCEPT;
}

function execute(statement: Statement, way: Way): Verdict | typeof GO_ON | typeof BREAK {
  switch (statement.kind) {
    case 'match':
      return isAmong(statement.operand, statement.fields, way) === statement.isNegated ? BREAK : GO_ON;
    case 'match-mark': {
      const isEqual = (way.mark & statement.mask) >>> 0 === statement.value;
      return isEqual === statement.isNegated ? BREAK : GO_ON;
    }
    case 'set-mark':
      way.mark = changedMark(way.mark, statement.operation, statement.value);
      return GO_ON;
    case 'verdict':
      return statement.verdict;
    case 'verdict-map':
      return elementOf(way, statement.map, keyOf(statement.fields, way))?.verdict ?? BREAK;
    case 'random-verdict':
      return statement.verdicts.get(draw(statement.modulus, way)) ?? BREAK;
    case 'dnat':
      return translate(way, statement.places.get(draw(statement.modulus, way)));
    case 'masquerade':
      way.isMasqueraded = true;
      return ACCEPT;
    case 'update':
      return note(way, statement.set, statement.fields) ? GO_ON : BREAK;
    case 'counter':
      return GO_ON;
  }
}

/** Counts the packet at the counters of a rule that it has come to. */
function count(way: Way, chain: Chain, index: number, rule: Rule, reached: number): void {
  if (!rule.statements.some(({ kind }, i) => kind === 'counter' && i <= reached)) return;
  const statements = rule.statements.map((statement, i) =>
    statement.kind === 'counter' && i <= reached ? counterOf(statement.packets + 1) : statement,
  );
  const current = way.table.chains.get(chain.name) ?? chain;
  const rules = current.rules.with(index, ruleOf(statements, rule.comment));
  way.table = { ...way.table, chains: way.table.chains.with(chain.name, { ...current, rules }) };
}

/** What a rule says of the packet; undefined: nothing, the next one is asked. */
function ask(way: Way, chain: Chain, index: number): Verdict | undefined {
  const rule = chain.rules[index] as Rule;
  let said: ReturnType<typeof execute> = GO_ON;
  let reached = 0;
  for (const statement of rule.statements) {
    said = execute(statement, way);
    if (said !== GO_ON) break;
    reached += 1;
  }
  count(way, chain, index, rule, reached);
  way.asked.push({
    table: way.table.name,
    chain: chain.name,
    index,
    text: rule.text,
    matched: said !== BREAK,
  });
  return typeof said === 'string' || said.kind === 'continue' ? undefined : said;
}

/** Undefined: the chain has said nothing, or sent the packet back to where it came from. */
function walk(way: Way, name: string, depth: number): Ending | undefined {
  const chain = way.table.chains.get(name);
  if (chain === undefined) return undefined;
  for (let index = 0; index < chain.rules.length; index += 1) {
    const verdict = ask(way, chain, index);
    if (verdict === undefined) continue;
    if (!('chain' in verdict))
      return verdict.kind === 'return' || verdict.kind === 'continue' ? undefined : verdict.kind;
    if (depth >= JUMP_DEPTH_MAX) return 'drop';
    const ending = walk(way, verdict.chain, depth + 1);
    if (ending !== undefined || verdict.kind === 'goto') return ending;
  }
  return undefined;
}

/** Chains of type nat are asked once a connection, and no more when one of them has translated. */
function isAsked({ family, base }: HookedChain, way: Way): boolean {
  if (base.hook !== way.packet.hook || (family === 'ip6') !== way.head.source.includes(':')) return false;
  return (
    base.type !== 'nat' || (way.packet.connection === 'NEW' && way.destination === null && !way.isMasqueraded)
  );
}

/** Stands there until the first table is asked. */
const NO_TABLE = emptyTable('ip', '');

export const traverseNftables: Traverse<NftRules> = (rules, packet, around): HookResult<NftRules> => {
  let { tables } = rules;
  let verdict: Ending = 'accept';
  const { head, mark } = packet;
  const way: Way = {
    packet,
    around,
    head,
    mark,
    destination: null,
    isMasqueraded: false,
    table: NO_TABLE,
    asked: [],
  };
  for (const hooked of rules.hooked) {
    if (!isAsked(hooked, way)) continue;
    const key = tableKey(hooked.family, hooked.table);
    const table = tables.get(key);
    if (table === undefined) continue;
    way.table = table;
    verdict = walk(way, hooked.chain, 0) ?? hooked.base.policy;
    if (way.table !== table) tables = tables.with(key, way.table);
    if (verdict !== 'accept') break;
  }
  return {
    verdict,
    mark: way.mark,
    destination: way.destination,
    isMasqueraded: way.isMasqueraded,
    asked: way.asked,
    rules: tables === rules.tables ? rules : { ...rules, tables },
  };
};

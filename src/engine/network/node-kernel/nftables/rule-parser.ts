/** Reads a rule, in the subset of nft's language that kube-proxy writes (README.md). Models src/parser_bison.y and src/evaluate.c of nftables. */
import { lookupTable } from '../../../../base/lookup.ts';
import { joinedRanges, parseRange, rangeText, sortedRanges, type AddressRange } from './address-ranges.ts';
import { parseKeyPart } from './key-parser.ts';
import type { LineReader } from './line-reader.ts';
import {
  ruleOf,
  verdictText,
  type Field,
  type Operand,
  type AddressPort,
  type Rule,
  type Statement,
  type Verdict,
} from './rules.ts';

const hex = (value: number): string => `0x${value.toString(16).padStart(8, '0')}`;

const BIT_OPERATIONS = { and: '&', or: '|', xor: '^', '&': '&', '|': '|', '^': '^' } as const;
type BitWord = keyof typeof BIT_OPERATIONS;
const BIT_WORDS = Object.keys(BIT_OPERATIONS) as readonly BitWord[];

/** The words of a field behind its first one. */
const FIELDS: Readonly<Record<string, readonly Field[]>> = lookupTable({
  ip: ['ip saddr', 'ip daddr'],
  ip6: ['ip6 saddr', 'ip6 daddr'],
  th: ['th sport', 'th dport'],
  ct: ['ct state', 'ct status'],
  fib: ['fib saddr type', 'fib daddr type'],
  iifname: ['iifname'],
  oifname: ['oifname'],
  meta: ['meta l4proto', 'iifname', 'oifname'],
});

const VALUES: Readonly<Partial<Record<Field, readonly string[]>>> = {
  'ct state': ['invalid', 'established', 'related', 'new'],
  'ct status': ['dnat'],
  'fib saddr type': ['local'],
  'fib daddr type': ['local'],
};

const isAddressField = (field: Field) => /^ip6? /u.test(field);
const isInterfaceField = (field: Field) => field === 'iifname' || field === 'oifname';

function readField(reader: LineReader): Field {
  const first = reader.take();
  const fields = FIELDS[first] ?? reader.refuse(`syntax error, unexpected "${first}"`, reader.position - 1);
  if (first === 'iifname' || first === 'oifname') return first;
  const names = fields.map((field) => field.split(' ')[1] ?? field);
  const field = fields[names.indexOf(reader.takeOf(names))] as Field;
  if (first === 'fib') reader.expect('type');
  return field;
}

/** Fields joined by dots, as `ip daddr . meta l4proto . th dport`. */
function readFields(reader: LineReader): readonly Field[] {
  const fields = [readField(reader)];
  while (reader.skip('.')) fields.push(readField(reader));
  return fields;
}

function readName(reader: LineReader): string {
  const word = reader.take();
  return word.length > 1 && word.startsWith('@')
    ? word.slice(1)
    : reader.refuse(`syntax error, unexpected "${word}"`, reader.position - 1);
}

/** What stands between braces and commas, or one thing alone. */
function readList<T>(reader: LineReader, readOne: () => T): readonly T[] {
  if (!reader.skip('{')) {
    const items = [readOne()];
    while (reader.skip(',')) items.push(readOne());
    return items;
  }
  const items: T[] = [];
  while (!reader.skip('}')) {
    items.push(readOne());
    if (reader.peek() !== '}') reader.expect(',');
  }
  return items;
}

/** Several values as the tools list them; what was written alone has no braces. */
const listText = (texts: readonly string[], written: number): string =>
  written === 1 ? texts.join(', ') : `{ ${texts.join(', ')} }`;

/** A set of single addresses stays what it is; with a range among them, neighbours become one. */
function readAddresses(reader: LineReader, field: Field): readonly [Operand, string] {
  const bytes = field.startsWith('ip6') ? 16 : 4;
  let hasRanges = false;
  const written = readList(reader, (): AddressRange => {
    const text = reader.take();
    hasRanges ||= /[/-]/u.test(text);
    const range = parseRange(text);
    return range?.low.length === bytes
      ? range
      : reader.refuse('Could not resolve hostname: Name or service not known', reader.position - 1);
  });
  const ranges = hasRanges ? joinedRanges(written) : sortedRanges(written);
  return [{ kind: 'addresses', ranges }, listText(ranges.map(rangeText), written.length)];
}

function readWords(reader: LineReader, field: Field): readonly string[] {
  if (isInterfaceField(field)) return readList(reader, () => reader.takeText());
  const allowed = VALUES[field];
  return readList(reader, () =>
    allowed === undefined
      ? parseKeyPart(reader, field === 'meta l4proto' ? 'inet_proto' : 'inet_service')
      : reader.takeOf(allowed),
  );
}

function readOperand(reader: LineReader, fields: readonly Field[]): readonly [Operand, string] {
  const field = fields[0] as Field;
  if (fields.length > 1 || reader.peek().startsWith('@')) {
    const name = readName(reader);
    return [{ kind: 'set', name }, `@${name}`];
  }
  if (isAddressField(field)) return readAddresses(reader, field);
  const words = readWords(reader, field);
  const shown = isInterfaceField(field) ? words.map((word) => `"${word}"`) : words;
  const isBitSet = field === 'ct state' || field === 'ct status';
  return [{ kind: 'words', words }, isBitSet ? shown.join(',') : listText(shown, shown.length)];
}

function readNegation(reader: LineReader): boolean {
  if (reader.skip('!=')) return true;
  reader.skip('==');
  return false;
}

/** A rule that begins with a field looks something up by it, or holds it against something. */
function readLookup(reader: LineReader): Statement {
  const fields = readFields(reader);
  const key = fields.join(' . ');
  if (reader.skip('vmap')) {
    const map = readName(reader);
    return { kind: 'verdict-map', fields, map, text: `${key} vmap @${map}` };
  }
  const isNegated = readNegation(reader);
  const [operand, shown] = readOperand(reader, fields);
  return { kind: 'match', fields, isNegated, operand, text: `${key} ${isNegated ? '!= ' : ''}${shown}` };
}

/** Behind `mark` or `meta mark`. */
function readMark(reader: LineReader): Statement {
  if (reader.skip('set')) {
    reader.skip('meta');
    reader.expect('mark');
    const operation = BIT_OPERATIONS[reader.takeOf(BIT_WORDS)];
    const value = reader.takeNumber();
    return { kind: 'set-mark', operation, value, text: `meta mark set meta mark ${operation} ${hex(value)}` };
  }
  reader.takeOf(['and', '&']);
  const mask = reader.takeNumber();
  const isNegated = readNegation(reader);
  const value = reader.takeNumber();
  const sign = isNegated ? '!=' : '==';
  return {
    kind: 'match-mark',
    mask,
    isNegated,
    value,
    text: `meta mark & ${hex(mask)} ${sign} ${hex(value)}`,
  };
}

const PLAIN_VERDICTS = ['accept', 'drop', 'reject', 'return', 'continue'] as const;

export function readVerdict(reader: LineReader): Verdict {
  const kind = reader.takeOf([...PLAIN_VERDICTS, 'jump', 'goto'] as const);
  return kind === 'jump' || kind === 'goto' ? { kind, chain: reader.take() } : { kind };
}

/** `numgen random mod 3 KEYWORD { 0 : …, 1 : … }`: the modulus and what each number stands for. */
function readDraw<T>(
  reader: LineReader,
  keyword: 'map' | 'vmap',
  readOne: () => T,
): readonly [number, ReadonlyMap<number, T>] {
  for (const word of ['numgen', 'random', 'mod']) reader.expect(word);
  const modulus = reader.takeNumber();
  if (modulus < 1)
    reader.refuse('Could not process rule: Numerical result out of range', reader.position - 1);
  reader.expect(keyword);
  const entries = readList(reader, (): [number, T] => {
    const number = reader.takeNumber();
    reader.expect(':');
    return [number, readOne()];
  });
  return [modulus, new Map(entries.toSorted(([a], [b]) => a - b))];
}

const drawText = (modulus: number, keyword: string, shown: readonly string[]): string =>
  `numgen random mod ${modulus} ${keyword} { ${shown.join(', ')} }`;

function readRandomVerdict(reader: LineReader): Statement {
  const [modulus, verdicts] = readDraw(reader, 'vmap', () => readVerdict(reader));
  const shown = Array.from(verdicts, ([number, verdict]) => `${number} : ${verdictText(verdict)}`);
  return { kind: 'random-verdict', modulus, verdicts, text: drawText(modulus, 'vmap', shown) };
}

const ADDRESS_AND_PORT = /^(?:\[([0-9a-f:.]+)\]|([\d.]+)):(\d+)$/iu;

function readPlace(reader: LineReader, family: 'ip' | 'ip6'): AddressPort {
  const address = parseKeyPart(reader, family === 'ip' ? 'ipv4_addr' : 'ipv6_addr');
  reader.expect('.');
  return { address, port: Number(parseKeyPart(reader, 'inet_service')) };
}

/** Behind `dnat`: `to 10.0.0.1:80`, or `ip addr . port to numgen random mod …`. */
function readDnat(reader: LineReader): Statement {
  if (!reader.skip('to')) {
    const family = reader.takeOf(['ip', 'ip6']);
    if (reader.skip('addr')) for (const word of ['.', 'port']) reader.expect(word);
    reader.expect('to');
    const [modulus, places] = readDraw(reader, 'map', () => readPlace(reader, family));
    const shown = Array.from(places, ([number, { address, port }]) => `${number} : ${address} . ${port}`);
    return { kind: 'dnat', modulus, places, text: `dnat ${family} to ${drawText(modulus, 'map', shown)}` };
  }
  const text = reader.take();
  const [, v6, v4, port] =
    ADDRESS_AND_PORT.exec(text) ?? reader.refuse(`syntax error, unexpected "${text}"`, reader.position - 1);
  const place = { address: (v6 ?? v4) as string, port: Number(port) };
  return { kind: 'dnat', modulus: 1, places: new Map([[0, place]]), text: `dnat to ${text}` };
}

function readUpdate(reader: LineReader): Statement {
  const set = readName(reader);
  reader.expect('{');
  const fields = readFields(reader);
  reader.expect('}');
  return { kind: 'update', set, fields, text: `update @${set} { ${fields.join(' . ')} }` };
}

export function counterOf(packets: number): Statement {
  return { kind: 'counter', packets, text: `counter packets ${packets} bytes 0` };
}

/** Statements that begin with a word of their own. */
const READERS: Readonly<Record<string, (reader: LineReader) => Statement>> = lookupTable({
  mark: readMark,
  dnat: readDnat,
  update: readUpdate,
  masquerade: (reader) => {
    const isFullyRandom = reader.skip('fully-random');
    return { kind: 'masquerade', text: isFullyRandom ? 'masquerade fully-random' : 'masquerade' };
  },
  counter: () => counterOf(0),
});

const VERDICT_WORDS: ReadonlySet<string> = new Set([...PLAIN_VERDICTS, 'jump', 'goto']);

function readStatement(reader: LineReader): Statement {
  if (reader.peek() === 'meta' && reader.peek(1) === 'mark') reader.take();
  const word = reader.peek();
  if (VERDICT_WORDS.has(word)) {
    const verdict = readVerdict(reader);
    return { kind: 'verdict', verdict, text: verdictText(verdict) };
  }
  if (word === 'numgen') return readRandomVerdict(reader);
  const read = Object.hasOwn(READERS, word) ? READERS[word] : undefined;
  if (read === undefined) return readLookup(reader);
  reader.take();
  return read(reader);
}

/** All that is left of the line. */
export function readRule(reader: LineReader): Rule {
  const statements: Statement[] = [];
  let comment: string | undefined;
  while (!reader.isAtEnd) {
    if (reader.skip('comment')) comment = reader.takeText();
    else statements.push(readStatement(reader));
  }
  if (statements.length === 0) reader.unexpected();
  return ruleOf(statements, comment);
}

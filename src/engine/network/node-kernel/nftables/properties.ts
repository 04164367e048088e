/** What stands in braces behind the name of a new table, chain, set or map. */
import { lookupTable } from '../../../../base/lookup.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Hook } from '../netfilter.ts';
import type { LineReader } from './line-reader.ts';
import { priorityOf } from './priority.ts';
import type { BaseHook, Chain, KeyType, NamedSet } from './rules.ts';

const KEY_TYPES: readonly KeyType[] = ['ipv4_addr', 'ipv6_addr', 'inet_proto', 'inet_service'];
const HOOKS: readonly Hook[] = ['prerouting', 'input', 'forward', 'output', 'postrouting'];
/** In the order in which they are listed. */
const SET_FLAGS = ['constant', 'dynamic', 'interval', 'timeout'] as const;
/** How many elements packets may put into a set that names no size. */
const DYNAMIC_SIZE = 65_535;
const SECONDS: Readonly<Record<string, number>> = lookupTable({ d: 86_400, h: 3600, m: 60, s: 1 });

/** `{ type … ; comment "…" ; }`: each property is read by its own function. Without braces there are none. */
function readProperties(reader: LineReader, readers: Readonly<Record<string, () => void>>): void {
  if (!reader.skip('{')) return;
  while (!reader.skip('}')) {
    const word = reader.take();
    const read = Object.hasOwn(readers, word) ? readers[word] : undefined;
    if (read === undefined) reader.refuse(`syntax error, unexpected "${word}"`, reader.position - 1);
    else read();
    if (reader.peek() !== '}') reader.expect(';');
  }
}

export function readTableComment(reader: LineReader): string | undefined {
  let comment: string | undefined;
  readProperties(reader, { comment: () => (comment = reader.takeText()) });
  return comment;
}

function readBase(reader: LineReader): Omit<BaseHook, 'policy'> {
  const type = reader.takeOf(['filter', 'nat', 'route']);
  reader.expect('hook');
  const hook = reader.takeOf(HOOKS);
  reader.expect('priority');
  const priority = priorityOf(reader.peek()) ?? reader.unexpected();
  reader.take();
  return { type, hook, priority };
}

export function readChain(reader: LineReader, name: string): Chain {
  const found: { base?: Omit<BaseHook, 'policy'>; policy?: BaseHook['policy']; comment?: string } = {};
  readProperties(reader, {
    type: () => (found.base = readBase(reader)),
    policy: () => (found.policy = reader.takeOf(['accept', 'drop'] as const)),
    comment: () => (found.comment = reader.takeText()),
  });
  const { base, policy = 'accept', comment } = found;
  return { name, base: base === undefined ? null : { ...base, policy }, comment, rules: [], uses: 0 };
}

function readSeconds(reader: LineReader): number {
  const text = reader.take();
  if (!/^(\d+[dhms])+$/u.test(text)) reader.refuse('unable to parse time', reader.position - 1);
  return Array.from(text.matchAll(/(\d+)([dhms])/gu)).reduce(
    (sum, [, count, unit]) => sum + Number(count) * (SECONDS[unit as string] as number),
    0,
  );
}

function readFlags(reader: LineReader): readonly string[] {
  const flags = [reader.takeOf(SET_FLAGS)];
  while (reader.skip(',')) flags.push(reader.takeOf(SET_FLAGS));
  return SET_FLAGS.filter((flag) => flags.includes(flag));
}

function readKeyTypes(reader: LineReader, kind: NamedSet['kind']): readonly KeyType[] {
  const key = [reader.takeOf(KEY_TYPES)];
  while (reader.skip('.')) key.push(reader.takeOf(KEY_TYPES));
  if (kind === 'map') for (const word of [':', 'verdict']) reader.expect(word);
  return key;
}

export function readSet(reader: LineReader, kind: NamedSet['kind'], name: string): NamedSet {
  const found = { key: [] as readonly KeyType[], flags: [] as readonly string[], size: 0, timeoutInS: 0 };
  let comment: string | undefined;
  readProperties(reader, {
    type: () => (found.key = readKeyTypes(reader, kind)),
    flags: () => (found.flags = readFlags(reader)),
    size: () => (found.size = reader.takeNumber()),
    timeout: () => (found.timeoutInS = readSeconds(reader)),
    comment: () => (comment = reader.takeText()),
  });
  const { key, flags, timeoutInS } = found;
  if (key.length === 0) reader.refuse('set definition does not specify key', reader.position - 1);
  const size = found.size === 0 && flags.includes('dynamic') ? DYNAMIC_SIZE : found.size;
  return {
    name,
    kind,
    key,
    flags,
    size,
    timeoutInS,
    comment,
    elements: SortedMap.empty(),
    uses: 0,
    sweepUs: 0,
  };
}

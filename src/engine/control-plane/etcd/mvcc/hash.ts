/**
 * The hash by which members compare their history (`etcdctl endpoint hashkv`): CRC-32C over every revision that is kept, as bbolt has it. Models etcd
 * server/storage/mvcc/hash.go, revision.go and api/mvccpb.
 */
import { utf8Bytes } from '../../../../base/encoding/utf8.ts';
import { type EtcdEvent, type EtcdKv, valueText } from '../../../wires/etcd.ts';
import { COMPACTED, FUTURE, range, type Store } from './store.ts';

const POLYNOMIAL = 0x82f63b78;

const TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? POLYNOMIAL : 0);
  return value;
});

/** Goes on with a CRC that was begun with all bits set. */
function add(crc: number, bytes: Iterable<number>): number {
  let value = crc;
  for (const byte of bytes) value = (TABLE[(value ^ byte) & 255] as number) ^ (value >>> 8);
  return value;
}

function varint(value: number): readonly number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push((rest % 128) | 128);
  return [...bytes, rest];
}

const number = (tag: number, value: number) => (value === 0 ? [] : [tag, ...varint(value)]);
const text = (tag: number, value: string) => {
  const bytes = utf8Bytes(value);
  return bytes.length === 0 ? [] : [tag, ...varint(bytes.length), ...bytes];
};

/** A key with its value in protobuf; of a deleted key nothing but its name is kept. */
function keyValue({ type, kv }: Pick<EtcdEvent, 'type' | 'kv'>): readonly number[] {
  if (type === 'DELETE') return text(0x0a, kv.key);
  return [
    ...text(0x0a, kv.key),
    ...number(0x10, kv.createRevision),
    ...number(0x18, kv.modRevision),
    ...number(0x20, kv.version),
    ...text(0x2a, valueText(kv.value)),
    ...number(0x30, kv.lease),
  ];
}

const eightBytes = (value: number) =>
  Array.from({ length: 8 }, (_, i) => Math.floor(value / 256 ** (7 - i)) % 256);

/** The key of a revision in bbolt: main, sub, and a mark where it deletes. */
const revisionKey = (main: number, sub: number, type: EtcdEvent['type']) => [
  ...eightBytes(main),
  0x5f,
  ...eightBytes(sub),
  ...(type === 'DELETE' ? [0x74] : []),
];

interface Hashed {
  readonly hash: number;
  readonly revision: number;
  readonly compacted: number;
}

/** What was left of the time before the last compaction: the newest version of each key then. */
function keptThen(store: Store): readonly EtcdKv[] {
  if (store.compacted === 0) return [];
  const found = range(store, '', '\0', 0, store.compacted);
  return typeof found === 'string' ? [] : [...found.kvs].sort((a, b) => a.modRevision - b.modRevision);
}

/** The hash up to a revision, 0 = the newest; etcd's words when it is not to be had. */
export function hashOf(store: Store, asked: number): Hashed | string {
  if (asked > store.revision) return FUTURE;
  if (asked > 0 && asked < store.compacted) return COMPACTED;
  const revision = asked === 0 ? store.revision : asked;
  let crc = add(0xffffffff, utf8Bytes('key'));
  let [main, sub] = [0, 0];
  const take = (event: Pick<EtcdEvent, 'type' | 'kv'>) => {
    const { modRevision } = event.kv;
    sub = modRevision === main ? sub + 1 : 0;
    main = modRevision;
    crc = add(add(crc, revisionKey(main, sub, event.type)), keyValue(event));
  };
  for (const kv of keptThen(store)) take({ type: 'PUT', kv });
  for (const event of store.events) if (event.kv.modRevision <= revision) take(event);
  return { hash: ~crc >>> 0, revision, compacted: store.compacted };
}

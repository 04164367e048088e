/** The file that `etcdctl snapshot save` writes. It is text with one key per line, in place of a bbolt database. */
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import { sha256Hex } from '../../../base/hashing/sha256.ts';
import type { EtcdKv, EtcdSnapshot } from '../../wires/etcd.ts';

const MAGIC = 'etcd-snapshot ';
const CHECKSUM = 'sha256 ';

const checksumOf = (text: string): string => sha256Hex(utf8Bytes(text));

export function encodeSnapshot({ kvs, ...header }: EtcdSnapshot): string {
  const body = `${MAGIC}${[header, ...kvs].map((line) => JSON.stringify(line)).join('\n')}\n`;
  return `${body}${CHECKSUM}${checksumOf(body)}\n`;
}

export const looksLikeSnapshot = (text: string): boolean => text.startsWith(MAGIC);

export interface SnapshotFile extends EtcdSnapshot {
  readonly checksum: string;
}

const isKv = (line: unknown): line is EtcdKv =>
  typeof (line as Partial<EtcdKv> | null)?.key === 'string' && Number.isInteger((line as EtcdKv).modRevision);

/** Undefined for any other file, and for a snapshot that was cut short or changed. */
export function decodeSnapshot(text: string): SnapshotFile | undefined {
  const end = text.lastIndexOf(`\n${CHECKSUM}`) + 1;
  if (!looksLikeSnapshot(text) || end === 0) return undefined;
  const checksum = checksumOf(text.slice(0, end));
  if (text.slice(end + CHECKSUM.length).trim() !== checksum) return undefined;
  const lines = text.slice(MAGIC.length, end - 1).replaceAll('\n', ',');
  try {
    const [{ revision, leases }, ...kvs] = JSON.parse(`[${lines}]`) as [EtcdSnapshot, ...unknown[]];
    const isValid = Number.isSafeInteger(revision) && Array.isArray(leases) && kvs.every(isKv);
    return isValid ? { revision, leases, kvs, checksum } : undefined;
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof TypeError) return undefined;
    throw error;
  }
}

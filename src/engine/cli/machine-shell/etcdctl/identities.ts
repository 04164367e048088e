/**
 * The numbers by which etcd's tools call members, clusters and leases. Members are known to the model by their places; the ids follow from their peer URLs, as in a real
 * cluster. Models etcd server/etcdserver/api/membership (member.go computeMemberId, cluster.go genID).
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { utf8Bytes } from '../../../../base/encoding/utf8.ts';
import type { EtcdEndpoint } from '../program.ts';

const TOKEN = 'etcd-cluster';

const firstEight = (bytes: Uint8Array): bigint =>
  bytes.slice(0, 8).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);

export const memberId = ({ peerUrl }: EtcdEndpoint): bigint =>
  firstEight(sha1(utf8Bytes(`${peerUrl}${TOKEN}`)));

const ascending = (a: bigint, b: bigint): number => (a < b ? -1 : a > b ? 1 : 0);

export function clusterId(members: readonly EtcdEndpoint[]): bigint {
  const ids = members.map(memberId).sort(ascending);
  const bytes = ids.flatMap((id) =>
    Array.from({ length: 8 }, (_, i) => Number((id >> BigInt(56 - 8 * i)) & 255n)),
  );
  return firstEight(sha1(Uint8Array.from(bytes)));
}

/** Members in the order of their ids, as lists have them. */
export const inOrder = (members: readonly EtcdEndpoint[]): readonly EtcdEndpoint[] =>
  [...members].sort((a, b) => ascending(memberId(a), memberId(b)));

/** Leases begin with the member that granted them and a time: the model counts them from here on. */
const FIRST_LEASE = 0x694d_98a1_0000_0000n;

export const leaseId = (lease: number): bigint => (lease === 0 ? 0n : FIRST_LEASE + BigInt(lease));

/** What the model calls a lease; one that it never granted gets a number that none has. */
export const leaseOf = (id: bigint): number => (id > FIRST_LEASE ? Number(id - FIRST_LEASE) : -Number(id));

export const hex = (id: bigint): string => id.toString(16);
/** Leases are padded. */
export const leaseHex = (lease: number): string => leaseId(lease).toString(16).padStart(16, '0');

/** A number in hexadecimal as Go reads it, or its words for why it is none. */
export function readHex(text: string, kind: 'ParseInt' | 'ParseUint'): bigint | { readonly error: string } {
  if (/^[+-]?[0-9a-f]{1,16}$/i.test(text)) return BigInt(`0x${text.replace(/^[+-]/, '')}`);
  return { error: `strconv.${kind}: parsing ${JSON.stringify(text)}: invalid syntax` };
}

/** The same for a decimal number. */
export function readNumber(text: string): number | { readonly error: string } {
  if (/^[+-]?\d{1,19}$/.test(text)) return Number(text);
  return { error: `strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax` };
}

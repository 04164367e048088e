/**
 * What people ask a member with etcdctl about itself and its cluster, and mistakes that only people make in what they write. Models etcd server/etcdserver/api/v3rpc
 * (maintenance.go, key.go), server/storage/mvcc/hash.go and server/lease.
 */
import type { Context } from '../../sim/part.ts';
import type { EtcdAdminResponse, EtcdOp, EtcdAdminRequest, EtcdRequest } from '../../wires/etcd.ts';
import { answer, refuse } from './response.ts';
import { hashOf } from './mvcc/hash.ts';
import { isIn, keysOfLease } from './mvcc/store.ts';
import { stepOn } from './raft/raft.ts';
import { messageOf, NO_MEMBER } from './raft/types.ts';
import type { Client, Draft } from './types.ts';

/** A database begins with a few pages; a key with its value takes about so much on average. */
const EMPTY_IN_BYTES = 20_480;
const KEY_IN_BYTES = 1_600;

const sizeOf = ({ store }: Draft): number => EMPTY_IN_BYTES + store.keys.size * KEY_IN_BYTES;

/** A member that joins reports the previous version until its periodic check has upgraded the new database. */
const VERSION_CHECK_IN_US = 4_000_000;

function storageVersionOf({ process: { identity, run, startedAtUs } }: Draft, nowUs: number): string {
  const isNew = identity.source === 'joined' && identity.origin === run;
  return isNew && nowUs - startedAtUs < VERSION_CHECK_IN_US ? '3.5.0' : '3.6.0';
}

function leaseFacts({ store }: Draft, lease: number, nowUs: number): EtcdAdminResponse {
  const known = store.leases.get(lease);
  if (known === undefined) return { about: 'lease', ttlInSeconds: 0, remainingInSeconds: 0, keys: [] };
  const { ttlInSeconds, renewedAtUs } = known;
  return {
    about: 'lease',
    ttlInSeconds,
    remainingInSeconds: Math.floor(ttlInSeconds - (nowUs - renewedAtUs) / 1_000_000),
    keys: keysOfLease(store, lease).map(({ key }) => key),
  };
}

/** The facts, or etcd's words for why there are none. */
function factsOf(draft: Draft, question: EtcdAdminRequest, context: Context): EtcdAdminResponse | string {
  const { raft, store, storedIndex, cluster, process } = draft;
  switch (question.about) {
    case 'status':
      return {
        about: 'status',
        cluster: cluster.id,
        member: process.identity.memberId,
        leader: cluster.members.find(({ raftId }) => raftId === raft.lead)?.id ?? '',
        isLearner: raft.learner,
        storageVersion: storageVersionOf(draft, context.nowUs),
        term: raft.term,
        index: raft.log.committed,
        applied: storedIndex,
        sizeInBytes: sizeOf(draft),
      };
    case 'members':
      return { about: 'members', cluster };
    case 'leases':
      return { about: 'leases', leases: [...store.leases.keys()] };
    case 'lease':
      return leaseFacts(draft, question.lease, context.nowUs);
    case 'hash': {
      const found = hashOf(store, question.revision);
      return typeof found === 'string' ? found : { about: 'hash', ...found };
    }
    case 'snapshot': {
      const leases = [...store.leases].map(([lease, { ttlInSeconds }]) => [lease, ttlInSeconds] as const);
      return {
        about: 'snapshot',
        snapshot: { revision: store.revision, leases, kvs: [...store.keys.values()] },
      };
    }
    case 'move-leader':
      return moveLeader(draft, question.to, context);
    default:
      return { about: 'defragment' };
  }
}

function moveLeader({ raft, cluster }: Draft, member: string, context: Context): EtcdAdminResponse | string {
  if (raft.role !== 'Leader') return 'etcdserver: not leader';
  const to = cluster.members.find(({ id, isLearner }) => id === member && !isLearner)?.raftId;
  if (to === undefined) return 'etcdserver: bad leader transferee';
  if (to !== raft.config.id)
    stepOn(raft, messageOf('MsgTransferLeader', NO_MEMBER, { from: to }), context.random);
  return { about: 'move-leader' };
}

export function handleMaintenanceRequest(
  draft: Draft,
  { id, question }: Extract<EtcdRequest, { kind: 'maintenance' }>,
  client: Client,
  context: Context,
): void {
  const facts = factsOf(draft, question, context);
  if (typeof facts === 'string') return refuse(context, client, id, facts);
  const { revision } = draft.store;
  answer(context, client, { kind: 'maintenance', id, revision, facts }, question.about);
}

const OPERATIONS_MAX = 128;

/** A key may be written once in a transaction, and not be among those that it deletes. */
function writesTwice(ops: readonly EtcdOp[]): boolean {
  const written = ops.flatMap((op) => (op.op === 'put' ? [op.key] : []));
  return (
    new Set(written).size < written.length ||
    // Everything at once is no range that could be compared.
    ops.some(
      (op) => op.op === 'delete' && op.end !== '\0' && written.some((key) => isIn(key, op.key, op.end)),
    )
  );
}

/** What is wrong with a transaction, in etcd's words. Most have one operation. */
export function txnErrorOf(request: EtcdRequest): string | undefined {
  if (request.kind !== 'txn') return undefined;
  const { success, failure } = request;
  for (const ops of [success, failure]) {
    if (ops.length > OPERATIONS_MAX) return 'etcdserver: too many operations in txn request';
    if (ops.some(({ key }) => key === '')) return 'etcdserver: key is not provided';
    if (ops.length > 1 && writesTwice(ops)) return 'etcdserver: duplicate key given in txn request';
  }
  return undefined;
}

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
  const { raft, store, storedIndex } = draft;
  switch (question.about) {
    case 'status':
      return {
        about: 'status',
        member: raft.config.id,
        leader: raft.lead,
        term: raft.term,
        index: raft.log.committed,
        applied: storedIndex,
        sizeInBytes: sizeOf(draft),
      };
    case 'members':
      return {
        about: 'members',
        members: raft.progress.map(({ id, learner }) => ({ member: id, isLearner: learner })),
      };
    case 'leases':
      return { about: 'leases', leases: [...store.leases.keys()] };
    case 'lease':
      return leaseFacts(draft, question.lease, context.nowUs);
    case 'hash': {
      const found = hashOf(store, question.revision);
      return typeof found === 'string' ? found : { about: 'hash', ...found };
    }
    case 'snapshot': {
      const found = hashOf(store, 0);
      if (typeof found === 'string') return found;
      return { about: 'snapshot', hash: found.hash, keys: store.keys.size, sizeInBytes: sizeOf(draft) };
    }
    case 'move-leader':
      return moveLeader(draft, question.to, context);
    default:
      return { about: 'defragment' };
  }
}

function moveLeader({ raft }: Draft, to: number, context: Context): EtcdAdminResponse | string {
  if (raft.role !== 'Leader') return 'etcdserver: not leader';
  if (!raft.progress.some(({ id, learner }) => id === to && !learner))
    return 'etcdserver: bad leader transferee';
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

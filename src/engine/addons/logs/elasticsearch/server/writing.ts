/** Writes to shards: the primary first, then its replicas; and the queue in front of it. Models action/bulk/TransportShardBulkAction. */
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { shardKey } from '../cluster/types.ts';
import { countOf, type Doc, docOf, refresh, type ShardStore, write } from '../documents/segment.ts';
import type { TransportResponse, WriteOp, WriteResult } from './messages.ts';
import { refreshSoon } from './shards.ts';
import { problemOf } from './problem.ts';
import { addressOfMember, sendTransportRequest, sendToMaster, reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { Continuation, WriteJob } from './types.ts';

export const WRITE_TIMER = 'write';
const JOB_IN_US = 800;
const DOC_IN_US = 25;

/** Takes a bulk request for a shard, or refuses it when too many wait: the sender is to slow down. */
export function enqueue(turn: Dispatch, job: WriteJob): void {
  const { queue, rejected } = turn.state;
  const { writeQueue } = turn.options.settings;
  // The first of the queue is the one under way.
  if (queue.length > writeQueue) {
    turn.set({ rejected: rejected + 1 });
    const reason = `rejected execution of coordinating operation [bulk] on [${turn.name}/write]: queue capacity [${writeQueue}], queued tasks [${queue.length - 1}]`;
    reply(turn, job.replyTo, { problem: problemOf(429, 'es_rejected_execution_exception', reason) });
    return;
  }
  turn.set({ queue: [...queue, job] });
  if (queue.length === 0) startJob(turn, job);
}

function startJob({ context }: Dispatch, { ops }: WriteJob): void {
  context.timer({ name: WRITE_TIMER, afterInUs: context.work(JOB_IN_US + ops.length * DOC_IN_US) });
}

/** What an operation makes of a shard. */
function writeOne(
  store: ShardStore,
  { id, source, sizeInBytes, isCreate, isNew }: WriteOp,
): { readonly doc: Doc | null; readonly result: WriteResult } {
  const old = isNew ? null : docOf(store, id);
  const version = (old?.version ?? 0) + 1;
  if (isCreate && old !== null)
    return { doc: null, result: { result: 'conflict', seqNo: old.seqNo, version: old.version } };
  const seqNo = store.seqNo + 1;
  const doc: Doc = { id, seqNo, version, source, sizeInBytes, replaces: old !== null };
  const result =
    source === null ? (old === null ? 'not_found' : 'deleted') : old === null ? 'created' : 'updated';
  return { doc, result: { result, seqNo, version } };
}

/** The first job's time is over: it is written, and goes to the replicas. */
export function onWritten(turn: Dispatch): void {
  const [job, next] = turn.state.queue;
  if (job === undefined) return;
  turn.set({ queue: turn.state.queue.slice(1) });
  if (next !== undefined) startJob(turn, next);
  carryOut(turn, job);
}

function carryOut(turn: Dispatch, { index, shard, ops, refreshes, replyTo }: WriteJob): void {
  const { shards, applied, written, lastWork } = turn.state;
  const key = shardKey(index, shard);
  const own = shards.get(key);
  const copies = applied?.indices.get(index)?.shards[shard]?.copies ?? [];
  if (own === undefined || own.isRecovering || copies[0]?.member !== turn.name) {
    reply(turn, replyTo, {
      problem: problemOf(
        503,
        'shard_not_in_primary_mode_exception',
        `[${index}][${shard}] is not the primary`,
        index,
      ),
    });
    return;
  }
  let { store } = own;
  if (countOf(store) >= LIMITS.documentsPerShard && ops.some(({ source }) => source !== null)) {
    const limit = describeLimit(LIMITS.documentsPerShard, 'documents per shard');
    const reason = `index [${index}] blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark (${limit})];`;
    reply(turn, replyTo, { problem: problemOf(429, 'cluster_block_exception', reason, index) });
    return;
  }
  const docs: Doc[] = [];
  const results = ops.map((op) => {
    const { doc, result } = writeOne(store, op);
    if (doc !== null) {
      store = write(store, doc);
      docs.push(doc);
    }
    return result;
  });
  const shown = refreshes ? refresh(store) : store;
  turn.set({ shards: shards.with(key, { ...own, store: shown }), written: written + docs.length });
  if (!refreshes) refreshSoon(turn, key);
  const replicas = copies.flatMap(({ isPrimary, state, member, allocation }) => {
    const address = isPrimary || state === 'UNASSIGNED' ? undefined : addressOfMember(turn, member);
    return address === undefined ? [] : [{ address, allocation }];
  });
  if (replicas.length === 0 || docs.length === 0) {
    reply(turn, replyTo, { body: results });
    return;
  }
  const id = lastWork + 1;
  const entry = { replyTo, results, waitingFor: replicas.length };
  turn.set({ lastWork: id, replicating: turn.state.replicating.with(id, entry) });
  for (const { address, allocation } of replicas)
    sendTransportRequest(
      turn,
      address,
      { do: 'replicate', key, docs, refreshes },
      { for: 'replica', write: id, index, shard, allocation },
    );
}

/** A replica has it, or is lost: then the master takes it out, and the client need not wait. */
export function onReplicated(
  turn: Dispatch,
  { write: id, index, shard, allocation }: Extract<Continuation, { for: 'replica' }>,
  answer: TransportResponse,
): void {
  if ('problem' in answer) sendToMaster(turn, { do: 'failed', index, shard, allocation }, { for: 'nothing' });
  const entry = turn.state.replicating.get(id);
  if (entry === undefined) return;
  if (entry.waitingFor > 1) {
    const next = { ...entry, waitingFor: entry.waitingFor - 1 };
    turn.set({ replicating: turn.state.replicating.with(id, next) });
    return;
  }
  turn.set({ replicating: turn.state.replicating.without(id) });
  reply(turn, entry.replyTo, { body: entry.results });
}

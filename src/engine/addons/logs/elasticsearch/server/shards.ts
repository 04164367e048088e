/** The copies of shards on this member's disk: they come, get their documents, and go, as the cluster's state says. */
import { type ClusterState, type Index, shardKey, type ShardCopy } from '../cluster/types.ts';
import type { Doc, ShardStore } from '../documents/segment.ts';
import { countOf, EMPTY_SHARD, refresh, write } from '../documents/segment.ts';
import type { TransportResponse, ShardStats } from './messages.ts';
import { problemOf } from './problem.ts';
import { addressOfMember, sendTransportRequest, sendToMaster, reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { OwnShard, ReplyTo, Continuation } from './types.ts';

export const REFRESH_TIMER = 'refresh/';
export const OPEN_TIMER = 'open/';
/** Opening a copy that has its documents on this disk. */
const OPEN_IN_US = 60_000;
/** `indices.recovery.max_bytes_per_sec` */
const RECOVERY_IN_BYTES_PER_US = 40;
const RECOVERY_START_IN_US = 80_000;

/** Of a copy that has not heard of itself yet. */
const NO_SHARD: OwnShard = { allocation: '', store: EMPTY_SHARD, isRecovering: true, late: [] };

export const splitKey = (key: string): readonly [index: string, shard: number] => {
  const at = key.lastIndexOf('/');
  return [key.slice(0, at), Number(key.slice(at + 1))];
};

export const indexOf = ({ applied }: Dispatch['state'], name: string): Index | undefined =>
  applied?.indices.get(name);

function keep(turn: Dispatch, key: string, shard: OwnShard): void {
  turn.set({ shards: turn.state.shards.with(key, shard) });
}

/** Tells the master that a copy has all that it needs. */
function reportShardStarted(turn: Dispatch, key: string, allocation: string): void {
  const [index, shard] = splitKey(key);
  sendToMaster(turn, { do: 'started', index, shard, allocation }, { for: 'nothing' });
}

/** A copy with nothing to fetch is there as soon as it is open. */
function open(turn: Dispatch, key: string): void {
  turn.context.timer({ name: OPEN_TIMER + key, afterInUs: turn.context.work(OPEN_IN_US) });
}

function begin(turn: Dispatch, key: string, copy: ShardCopy, copies: readonly ShardCopy[]): void {
  const { allocation, isPrimary } = copy;
  const own = turn.state.shards.get(key);
  if (own?.allocation === allocation) {
    if (!own.isRecovering) open(turn, key);
  } else if (isPrimary) {
    keep(turn, key, { allocation, store: EMPTY_SHARD, isRecovering: false, late: [] });
    open(turn, key);
  } else fetchDocuments(turn, key, allocation, copies[0]?.member ?? '');
}

/** A replica gets what it lacks from its primary. */
function fetchDocuments(turn: Dispatch, key: string, allocation: string, primary: string): void {
  const address = addressOfMember(turn, primary);
  if (address === undefined) return;
  const { store, allocation: former, late } = turn.state.shards.get(key) ?? NO_SHARD;
  keep(turn, key, { allocation, store, isRecovering: true, late: former === '' ? late : [] });
  const { seqNo } = store;
  sendTransportRequest(turn, address, { do: 'recover', key, seqNo }, { for: 'recovery', key, allocation });
}

export function onOpened(turn: Dispatch, key: string): void {
  const own = turn.state.shards.get(key);
  if (own !== undefined) reportShardStarted(turn, key, own.allocation);
}

/** Whether a copy on this disk is of no use any more: its index is gone, or all its copies are elsewhere. */
function isLeftover(state: ClusterState, name: string, key: string): boolean {
  const [index, number] = splitKey(key);
  const copies = state.indices.get(index)?.shards[number]?.copies;
  return copies === undefined || copies.every((copy) => copy.state === 'STARTED' && copy.member !== name);
}

/** The cluster's state has changed. */
export function followState(turn: Dispatch, before: ClusterState | null, state: ClusterState): void {
  const isNewMaster = before?.master !== state.master;
  if (before?.indices === state.indices && !isNewMaster) return;
  for (const key of turn.state.shards.keys())
    if (isLeftover(state, turn.name, key)) turn.set({ shards: turn.state.shards.without(key) });
  for (const [name, index] of state.indices)
    index.shards.forEach(({ copies }, number) => {
      const own = copies.find((copy) => copy.member === turn.name && copy.state === 'INITIALIZING');
      const former = before?.indices.get(name)?.shards[number]?.copies;
      const isKnown = former?.some(
        ({ allocation, state: was }) => allocation === own?.allocation && was === 'INITIALIZING',
      );
      // A new master may not have heard that a copy is ready.
      if (own !== undefined && (isNewMaster || isKnown !== true))
        begin(turn, shardKey(name, number), own, copies);
    });
}

/** Another copy wants all documents. What it has already need not travel. */
export function sendDocuments(turn: Dispatch, key: string, seqNo: number, replyTo: ReplyTo): void {
  const own = turn.state.shards.get(key);
  if (own === undefined || own.isRecovering) {
    reply(turn, replyTo, { problem: problemOf(503, 'recovery_failed_exception', `no source for [${key}]`) });
    return;
  }
  const { store } = own;
  const missing = store.seqNo < 0 ? 0 : Math.max(0, store.seqNo - seqNo) / (store.seqNo + 1);
  const inUs = RECOVERY_START_IN_US + (store.sizeInBytes * missing) / RECOVERY_IN_BYTES_PER_US;
  reply(turn, replyTo, { body: store }, turn.context.work(Math.round(inUs)));
}

export function onRecovered(
  turn: Dispatch,
  { key, allocation }: Extract<Continuation, { for: 'recovery' }>,
  answer: TransportResponse,
): void {
  const own = turn.state.shards.get(key);
  if (own?.allocation !== allocation || !own.isRecovering) return;
  if ('problem' in answer) {
    const [index, shard] = splitKey(key);
    turn.set({ shards: turn.state.shards.without(key) });
    sendToMaster(turn, { do: 'failed', index, shard, allocation }, { for: 'nothing' });
    return;
  }
  const source = answer.body as ShardStore;
  const store = own.late.filter(({ seqNo }) => seqNo > source.seqNo).reduce(write, source);
  keep(turn, key, { allocation, store, isRecovering: false, late: [] });
  refreshSoon(turn, key);
  reportShardStarted(turn, key, allocation);
}

/** Documents come from the primary. A copy that has heard of them before it heard of itself keeps them. */
export function takeCopies(turn: Dispatch, key: string, docs: readonly Doc[], refreshes: boolean): void {
  const own = turn.state.shards.get(key) ?? NO_SHARD;
  if (own.isRecovering) {
    keep(turn, key, { ...own, late: [...own.late, ...docs] });
    return;
  }
  const store = docs.filter(({ seqNo }) => seqNo > own.store.seqNo).reduce(write, own.store);
  keep(turn, key, { ...own, store: refreshes ? refresh(store) : store });
  if (!refreshes) refreshSoon(turn, key);
}

/** What was written is found from the next refresh on. */
export function refreshSoon(turn: Dispatch, key: string): void {
  const { shards } = turn.state;
  const buffered = shards.get(key)?.store.buffer.size ?? 0;
  const refreshInMs = indexOf(turn.state, splitKey(key)[0])?.refreshInMs ?? -1;
  if (buffered === 0 || refreshInMs < 0) return;
  const everyUs = Math.max(1, refreshInMs) * 1000;
  // The same beat for all that comes within it: setting the timer again does not put it off.
  const afterInUs = everyUs - (turn.context.nowUs % everyUs);
  turn.context.timer({ name: REFRESH_TIMER + key, afterInUs, background: true });
}

export function refreshNow(turn: Dispatch, keys: readonly string[]): void {
  for (const key of keys) {
    const own = turn.state.shards.get(key);
    if (own !== undefined && !own.isRecovering) keep(turn, key, { ...own, store: refresh(own.store) });
  }
}

export function statsOf({ state }: Dispatch): Readonly<Record<string, ShardStats>> {
  return Object.fromEntries(
    Array.from(state.shards, ([key, { store }]) => {
      const deleted = store.segments.reduce((sum, { gone }) => sum + gone.length, 0);
      return [key, { docs: countOf(store), deleted, sizeInBytes: store.sizeInBytes }];
    }),
  );
}

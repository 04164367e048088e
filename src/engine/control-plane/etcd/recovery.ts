/**
 * What a member has on disk to begin again from, and how it gets back to where the others are: the last snapshot, the records of the WAL behind it, then what the
 * leader sends. Models server/etcdserver/server.go (snapshotIfNeededAndCompactRaftLog) and server/storage (wal ReadAll, Release).
 */
import { appendAll, emptyList } from './raft/entry-list.ts';
import { lastIndex } from './raft/log.ts';
import { storageWith, applySnapshot, EMPTY_STORAGE, lastStored, withHardState } from './raft/storage.ts';
import type { Message, Snapshot, Storage } from './raft/types.ts';
import type { Disk, Draft, EtcdState, MemberData, Recovery, SavedSnapshot } from './types.ts';

export function savedOf(snapshot: Snapshot, atUs: number, from: SavedSnapshot['from']): SavedSnapshot {
  return { snapshot, atUs, from, released: emptyList(snapshot.index + 1) };
}

/** Raft forgets entries up to `index`; the WAL keeps those that the snapshot on disk does not hold. */
export function withReleased(
  saved: SavedSnapshot,
  { baseIndex, entries }: Storage,
  index: number,
): SavedSnapshot {
  const from = Math.max(baseIndex, saved.snapshot.index) + 1;
  if (index < from) return saved;
  const released = appendAll(saved.released, entries.slice(from, index + 1));
  return { snapshot: saved.snapshot, atUs: saved.atUs, from: saved.from, released };
}

/** What a process leaves behind: the snapshot, and every record of the WAL behind it. */
export function diskOf({ raft, saved, wal, cluster, process }: EtcdState): Disk {
  const { storage } = raft.log;
  const { snapshot, released } = saved;
  const held = storage.entries.dropBefore(snapshot.index + 1);
  const bare = withHardState(applySnapshot(EMPTY_STORAGE, snapshot), storage.hardState);
  const entries = released.size === 0 ? held : appendAll(released, held.slice(held.first));
  const { identity, run, startedAtUs, earlier } = process;
  const log = storageWith(bare, { entries });
  const data = { identity, cluster, storage: log, wal, savedAtUs: saved.atUs, savedFrom: saved.from };
  return { data, run, startedAtUs, earlier };
}

/** A process begins on a disk that another one left. */
export function recoveryFrom({ storage }: MemberData, nowUs: number): Recovery {
  return {
    sinceUs: nowUs,
    snapshotIndex: storage.snapshot.index,
    readIndex: lastStored(storage),
    sentSnapshot: 0,
    aimIndex: 0,
    doneAtUs: 0,
  };
}

/** What the leader sends first tells how much was missed. */
export function noteLeaderSent(draft: Draft, { type, commit, snapshot }: Message): void {
  const { recovery } = draft;
  if (recovery === null || recovery.doneAtUs > 0) return;
  if (type === 'MsgSnap' && snapshot) draft.recovery = { ...recovery, sentSnapshot: snapshot.index };
  else if (type === 'MsgApp' && recovery.aimIndex === 0) draft.recovery = { ...recovery, aimIndex: commit };
}

/** It is over once everything is applied that the cluster had committed when the member came back. */
export function noteCaughtUp(draft: Draft, nowUs: number): void {
  const { recovery, raft } = draft;
  if (recovery === null || recovery.doneAtUs > 0) return;
  const aimIndex =
    recovery.aimIndex === 0 && raft.role === 'Leader' ? lastIndex(raft.log) : recovery.aimIndex;
  const isDone = aimIndex > 0 && draft.storedIndex >= aimIndex;
  if (isDone || aimIndex !== recovery.aimIndex)
    draft.recovery = { ...recovery, aimIndex, doneAtUs: isDone ? nowUs : 0 };
}

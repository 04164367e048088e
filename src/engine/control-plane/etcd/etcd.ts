/**
 * A member of the etcd cluster as a part: gRPC from kube-apiserver on wire `etcd`, Raft between members on wire `raft`. Models etcd
 * server/etcdserver (server.go, raft.go, v3_server.go).
 */
import type { Context, Delivery, Part } from '../../sim/part.ts';
import {
  catchUp,
  ELECTION_TICKS,
  handleElectionTimer,
  handleHeartbeatTimer,
  LEASE_CHECK_IN_US,
  TICK_IN_US,
} from './clock.ts';
import { noteContact } from './contact.ts';
import { roleChart } from './etcd.chart.ts';
import { etcdViewState } from './view-state.ts';
import { createStore, type Store } from './mvcc/store.ts';
import { newRaft, passTicksOn, stepOn } from './raft/raft.ts';
import { applySnapshot, EMPTY_STORAGE, withHardState } from './raft/storage.ts';
import { type Message, messageOf, NO_CONF, NO_MEMBER, type RaftConfig, type Storage } from './raft/types.ts';
import { exitOnDiskFull, finishWrite, headOf, processReady } from './ready-loop.ts';
import { diskOf, noteCaughtUp, noteLeaderSent, recoveryFrom, savedOf } from './recovery.ts';
import { endOverdue, forgetClient, handleRequest, proposeCommand, retryReads } from './requests.ts';
import { type Disk, type Draft, draftOf, type EtcdConfig, type EtcdState } from './types.ts';

/** etcd's settings of Raft (server/etcdserver/bootstrap.go raftConfig); pre-vote and check-quorum are on by default. */
const raftConfigOf = (id: number): RaftConfig => ({
  id,
  electionTick: ELECTION_TICKS,
  heartbeatTick: 1,
  preVote: true,
  checkQuorum: true,
  asyncStorageWrites: false,
  maxSizePerMessageInBytes: 1024 * 1024,
  maxInflightMessages: 512,
  maxCommittedSizePerReadyInBytes: 1024 * 1024,
  leaseBasedReads: false,
  disableConfChangeValidation: false,
  stepDownOnRemoval: false,
});

/** Ticks that a starting member skips once its peers are connected, so that the first election need not be awaited (server.go). */
const FIRST_TICKS = ELECTION_TICKS - 2;

/** Log and term that the members' common past left: the snapshot that every one starts from. */
const PAST = { term: 2, entriesBesideObjects: 6 } as const;

const started = new WeakMap<EtcdConfig['initial'], Store>();

/** All members start from one and the same store, as from a snapshot that was copied to each. */
function initialStore(initial: EtcdConfig['initial']): Store {
  const known = started.get(initial) ?? createStore(initial);
  started.set(initial, known);
  return known;
}

export function createEtcd(config: EtcdConfig): Part<EtcdState> {
  return {
    id: config.id,
    kind: 'etcd',
    title: config.id,
    machine: config.machine,
    start: (disk, context) => start(config, disk as Disk | undefined, context),
    handle: (state, delivery, context) => handle(state, delivery, config, context),
    retire: (state, context) => retire(state, config, context),
    hasRetired: ({ raft }) => raft.role !== 'Leader' || raft.leadTransferee === NO_MEMBER,
    survive: diskOf,
    viewState: (state, nowUs) => etcdViewState(config, state, nowUs),
    charts: [roleChart.picture],
  };
}

function firstDisk(config: EtcdConfig): Disk {
  const index = config.initial.length + PAST.entriesBesideObjects;
  const conf = { ...NO_CONF, voters: config.members.map((_, i) => i + 1) };
  const storage: Storage = applySnapshot(EMPTY_STORAGE, {
    index,
    term: PAST.term,
    conf,
    data: initialStore(config.initial),
  });
  return {
    storage: withHardState(storage, { term: PAST.term, vote: NO_MEMBER, commit: index }),
    wal: { segment: 0, usedInBytes: 0 },
    savedAtUs: 0,
    savedFrom: 'self',
  };
}

/** Starts from the disk: the newest snapshot's store, and behind it what the log is known to have committed. */
function start(config: EtcdConfig, disk: Disk | undefined, context: Context): EtcdState {
  const { storage, wal, savedAtUs, savedFrom } = disk ?? firstDisk(config);
  const { snapshot } = storage;
  const id = config.members.indexOf(config.id) + 1;
  const raft = newRaft(raftConfigOf(id), storage, snapshot.index, context.random);
  passTicksOn(raft, FIRST_TICKS);
  const draft: Draft = {
    raft,
    role: roleChart.step(roleChart.initial.to, 'start').to as EtcdState['role'],
    store: snapshot.data as Store,
    storedIndex: snapshot.index,
    wal,
    saved: savedOf(snapshot, savedAtUs, savedFrom),
    recovery: disk === undefined ? null : recoveryFrom(disk, context.nowUs),
    writing: null,
    held: null,
    waiting: [],
    watches: new Map(),
    reads: { gathered: [], round: null, confirmed: [] },
    nextSeq: context.nowUs + 1,
    // Members' clocks do not tick in step.
    tickedAtUs: context.nowUs - context.random.between(0, TICK_IN_US - 1),
    electionTimerAtUs: 0,
    timeoutArmed: false,
    leasesArmed: null,
    contact: { heardUs: context.nowUs, leader: NO_MEMBER, leaderHeardUs: 0, connectedUs: 0 },
  };
  context.phase({
    chart: roleChart.id,
    subject: '',
    from: roleChart.initial.to,
    to: draft.role,
    data: { term: raft.term, event: 'start' },
  });
  // It tries its data directory before anything else.
  if (context.isDiskFull) exitOnDiskFull(context);
  else processReady(headOf(draft.raft), draft, config, context);
  return draft;
}

function handle(state: EtcdState, delivery: Delivery, config: EtcdConfig, context: Context): EtcdState {
  const draft = draftOf(state);
  if (delivery.kind === 'timer') handleTimer(draft, delivery.name, config, context);
  else if (delivery.kind === 'message') handleMessage(draft, delivery, config, context);
  else if (delivery.kind !== 'reset') return state;
  else if (delivery.wire === 'raft') noteUnreachable(draft, delivery.peer, config, context);
  else forgetClient(draft, delivery.peer);
  noteCaughtUp(draft, context.nowUs);
  return draft;
}

function handleMessage(
  draft: Draft,
  delivery: Extract<Delivery, { kind: 'message' }>,
  config: EtcdConfig,
  context: Context,
): void {
  catchUp(draft, context.nowUs);
  const before = headOf(draft.raft);
  if (delivery.wire === 'raft') {
    stepOn(draft.raft, delivery.body as Message, context.random);
    noteContact(draft, (delivery.body as Message).from, context.nowUs);
    noteLeaderSent(draft, delivery.body as Message);
  } else handleRequest(draft, delivery, context);
  processReady(before, draft, config, context);
  armLeaseCheck(draft, context);
}

function handleTimer(draft: Draft, name: string, config: EtcdConfig, context: Context): void {
  if (name === 'fsync') {
    catchUp(draft, context.nowUs);
    return finishWrite(draft, config, context);
  }
  const before = headOf(draft.raft);
  if (name === 'heartbeat') handleHeartbeatTimer(draft, context);
  else if (name === 'election') handleElectionTimer(draft, context);
  else if (name === 'request timeout') endOverdue(draft, context);
  else if (name === 'read retry') retryReads(draft, context);
  else if (name === 'leases') checkLeases(draft, context);
  else if (name.startsWith('snapshot '))
    reportSnapshot(draft, Number(name.slice('snapshot '.length)), context);
  processReady(before, draft, config, context);
}

/** A leader hands its office to the member it has heard longest before it ends (server.go TryTransferLeadershipOnShutdown). */
function retire(state: EtcdState, config: EtcdConfig, context: Context): EtcdState {
  if (state.raft.role !== 'Leader') return state;
  const draft = draftOf(state);
  catchUp(draft, context.nowUs);
  const { raft } = draft;
  const before = headOf(raft);
  const heir = raft.progress.find(({ id, recentActive }) => id !== raft.config.id && recentActive);
  if (heir === undefined) return state;
  stepOn(raft, messageOf('MsgTransferLeader', NO_MEMBER, { from: heir.id }), context.random);
  processReady(before, draft, config, context);
  return draft;
}

/** The stream to a member broke: the leader goes back to probing it (raft.go ReportUnreachable). */
function noteUnreachable(draft: Draft, peer: string, config: EtcdConfig, context: Context): void {
  const from = config.members.indexOf(peer) + 1;
  const before = headOf(draft.raft);
  if (from === 0 || draft.raft.role !== 'Leader') return;
  stepOn(draft.raft, messageOf('MsgUnreachable', NO_MEMBER, { from }), context.random);
  processReady(before, draft, config, context);
}

/** A member that has not answered to its snapshot by now did not get it (raft.go ReportSnapshot). */
function reportSnapshot(draft: Draft, from: number, context: Context): void {
  if (draft.raft.role !== 'Leader') return;
  stepOn(draft.raft, messageOf('MsgSnapStatus', NO_MEMBER, { from, reject: true }), context.random);
}

/** Leases are looked at every so often; rounds in which none could be over are left out. */
function armLeaseCheck(draft: Draft, context: Context): void {
  const { leases } = draft.store;
  if (leases === draft.leasesArmed) return;
  draft.leasesArmed = leases;
  if (leases.size === 0) return context.cancel('leases');
  let endsAtUs = Number.POSITIVE_INFINITY;
  for (const { renewedAtUs, ttlInSeconds } of leases.values())
    endsAtUs = Math.min(endsAtUs, renewedAtUs + ttlInSeconds * 1_000_000);
  const rounds = Math.max(1, Math.ceil((endsAtUs - context.nowUs) / LEASE_CHECK_IN_US));
  context.timer({
    name: 'leases',
    afterInUs: rounds * LEASE_CHECK_IN_US,
    periodic: true,
    background: true,
  });
}

/** The leader alone decides that a lease is over, and says so through the log (server.go revokeExpiredLeases). */
function checkLeases(draft: Draft, context: Context): void {
  draft.leasesArmed = null;
  armLeaseCheck(draft, context);
  if (draft.raft.role !== 'Leader') return;
  for (const [lease, { renewedAtUs, ttlInSeconds }] of draft.store.leases) {
    if (context.nowUs < renewedAtUs + ttlInSeconds * 1_000_000) continue;
    proposeCommand(
      draft,
      {
        member: NO_MEMBER,
        seq: 0,
        request: { kind: 'lease-revoke', id: 0, lease },
        atUs: context.nowUs,
        background: true,
        subject: '',
      },
      context,
    );
  }
}

/**
 * What Raft wants done, carried out in its own time: the log is written and synced before a promise leaves, a leader sends its entries while
 * its own disk still writes, and what arrives during an fsync makes up the next batch. Models server/etcdserver/raft.go raftNode.start.
 */
import { Memo } from '../../../base/collections/memo.ts';
import type { Context } from '../../sim/part.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { Traced } from '../../wires/etcd.ts';
import { applyCommitted, notifyWatchers } from './apply.ts';
import { tracedMessage } from './causes.ts';
import { armElection, armHeartbeat } from './clock.ts';
import { partOf } from './cluster.ts';
import { labelOfMessage, entryRangeLabel, subjectOfMessage } from './command.ts';
import { roleChart, roleEventOf } from './etcd.chart.ts';
import { entriesSize } from './raft/entry-list.ts';
import { termAt } from './raft/log.ts';
import { advanceOn, hasReady, storeOn, takeReadyOn } from './raft/ready.ts';
import { appendEntries, applySnapshot, compact, withHardState, withSnapshot } from './raft/storage.ts';
import { confStateOf } from './raft/conf-change.ts';
import { type Message, NO_MEMBER, type RaftState, type Ready } from './raft/types.ts';
import { withClusterId } from './peers.ts';
import { savedOf, withReleased } from './recovery.ts';
import { noteReadStates, resubmit, serveReads } from './requests.ts';
import type { Draft, EtcdConfig, EtcdState, StateMachine, Wal } from './types.ts';

/** fsync of a healthy SSD; etcd asks for a 99th percentile below 10 ms. */
const FSYNC_IN_US = [1000, 4000] as const;
/** Copying a record of the log to the page cache: 1 µs a record and as much for every 2 KiB. */
const APPEND_IN_US = 1;
const APPEND_BYTES_PER_US = 2048;
/** Writing a received database file and opening it. */
const RESTORE_IN_US = 30_000;
/** A file of the log is full at 64 MB (server/storage/wal/wal.go SegmentSizeBytes). */
export const SEGMENT_IN_BYTES = 64_000_000;
/** rafthttp's time-out of a connection on which nothing moves. */
const SNAPSHOT_TIMEOUT_IN_US = 5_000_000;
/** Entries between two snapshots on disk, and how many Raft keeps for members that lag (--snapshot-count, --snapshot-catchup-entries). */
export const SNAPSHOT_COUNT = 10_000;
const CATCH_UP_ENTRIES = 5_000;
/** So often Raft's log is cut, and what a member would get that lags further is made anew (server.go memorySnapshotCount). */
const CUT_EVERY = 100;

/** Cause and importance of what a Ready leads to, where they are not those of the event at hand. */
interface Origin extends Traced {
  readonly cause?: EventId;
  readonly background?: boolean;
}

/** Term and leader as they were before something happened to the draft. */
type Head = Pick<RaftState, 'term' | 'lead'>;

export function headOf({ term, lead }: RaftState): Head {
  return { term, lead };
}

/** Sees to all that follows from what Raft took in: roles, leaders lost and found, Readys, timers. `before` is Raft as it was. */
export function processReady(
  before: Head,
  draft: Draft,
  config: EtcdConfig,
  context: Context,
  origin: Origin = {},
): void {
  noteRole(draft, before.term, context, origin);
  const { lead, term } = draft.raft;
  if (lead !== NO_MEMBER && (before.lead !== lead || before.term !== term)) resubmit(draft, context);
  runReady(draft, config, context, origin);
  armElection(draft, context);
}

/** Lets the chart follow Raft's role, tells of it, and changes from one clock to the other. */
function noteRole(draft: Draft, termBefore: number, context: Context, origin: Origin): void {
  const { raft, role } = draft;
  const event = roleEventOf(role, raft, termBefore);
  if (event === '') return;
  const to = roleChart.step(role, event).to as EtcdState['role'];
  context.phase({
    chart: roleChart.id,
    subject: '',
    from: role,
    to,
    data: { term: raft.term, event },
    cause: origin.cause ?? context.cause,
  });
  draft.role = to;
  if (to === 'Leader') {
    context.cancel('election');
    armHeartbeat(context);
    draft.electionTimerAtUs = 0;
    draft.tickedAtUs = context.nowUs;
  } else if (role === 'Leader') {
    context.cancel('heartbeat');
    draft.tickedAtUs = context.nowUs;
  }
  if (to !== role) noteRole(draft, termBefore, context, origin);
}

/** Takes Readys as long as the disk is free. */
function runReady(draft: Draft, config: EtcdConfig, context: Context, origin: Origin): void {
  while (hasReady(draft.raft)) {
    if (draft.writing) return hold(draft, context);
    carryOut(draft, takeReadyOn(draft.raft), config, context, origin);
  }
}

/** The disk is busy: what is to be done waits, and remembers who wanted it. */
function hold(draft: Draft, context: Context): void {
  const { held } = draft;
  if (held && (!held.background || context.background)) return;
  draft.held = { cause: context.cause, background: context.background, tracedRequest: draft.tracedRequest };
}

function carryOut(draft: Draft, ready: Ready, config: EtcdConfig, context: Context, origin: Origin): void {
  const leads = draft.raft.role === 'Leader';
  // A leader's entries may travel while its own disk writes them (thesis 10.2.1); all others promise only what is on disk.
  if (leads) sendAll(ready.messages, draft, context, origin);
  if (ready.committedEntries.length > 0) applyCommitted(draft, ready.committedEntries, config, context);
  if (ready.readStates.length > 0) noteReadStates(draft, ready.readStates, context);
  if (draft.reads.confirmed.length > 0) serveReads(draft, context);
  if (ready.mustSync || ready.snapshot) return startWrite(draft, ready, config, context, origin);
  if (!leads) sendAll(ready.messages, draft, context, origin);
  finish(draft, ready, config, context);
}

/** etcd takes a log that it cannot write for fatal (raft.go: "failed to save Raft hard state and entries"). Answers the note that says so. */
export function exitOnDiskFull(context: Context): EventId {
  context.comeForward();
  const note = context.note('etcd.no-space', {});
  context.exit(1);
  return note;
}

function startWrite(draft: Draft, ready: Ready, config: EtcdConfig, context: Context, origin: Origin): void {
  if (context.isDiskFull) {
    // A write that never ends: nothing of it is promised to anybody.
    draft.writing = {
      ready,
      sinceUs: context.nowUs,
      untilUs: context.nowUs,
      cause: exitOnDiskFull(context),
    };
    return;
  }
  const [shortest, longest] = config.fsyncInUs ?? FSYNC_IN_US;
  const bytes = entriesSize(ready.entries);
  const copyInUs =
    ready.entries.length * APPEND_IN_US + bytes / APPEND_BYTES_PER_US + (ready.snapshot ? RESTORE_IN_US : 0);
  // Most syncs are near the shortest, a few take long.
  const chance = context.random.next();
  const tookInUs = Math.max(
    1,
    Math.round(context.work(shortest + (longest - shortest) * chance * chance + copyInUs)),
  );
  const untilUs = context.nowUs + tookInUs;
  const subject =
    entryRangeLabel(ready.entries) ||
    (ready.snapshot ? `snapshot ${ready.snapshot.index}` : `term ${draft.raft.term}`);
  const data = { entries: ready.entries.length, bytes };
  const cause = context.phase({
    chart: 'wal',
    subject,
    from: 'idle',
    to: 'fsync',
    untilUs,
    data,
    cause: origin.cause ?? context.cause,
  });
  context.timer({
    name: 'fsync',
    afterInUs: tookInUs,
    data: draft.tracedRequest,
    background: origin.background ?? context.background,
  });
  const { tracedRequest = draft.tracedRequest } = origin;
  draft.writing = { ready, sinceUs: context.nowUs, untilUs, cause, tracedRequest };
}

/** The disk is done: promises may leave, the member's own counts, and the next batch begins. */
export function finishWrite(draft: Draft, config: EtcdConfig, context: Context): void {
  const { writing, held } = draft;
  if (!writing) return;
  const before = headOf(draft.raft);
  const { ready, cause, tracedRequest } = writing;
  const done: Origin = { cause, tracedRequest };
  draft.writing = null;
  draft.held = null;
  if (draft.raft.role !== 'Leader') sendAll(ready.messages, draft, context, done);
  finish(draft, ready, config, context);
  processReady(before, draft, config, context, held ?? done);
}

/** Writes a Ready into the disk's image and tells Raft that all of it was done. */
function finish(draft: Draft, ready: Ready, config: EtcdConfig, context: Context): void {
  const { snapshot, hard, entries } = ready;
  let { storage } = draft.raft.log;
  if (snapshot) {
    storage = applySnapshot(storage, snapshot);
    draft.saved = savedOf(snapshot, context.nowUs, 'leader');
    restoreStore(draft, snapshot.data as StateMachine, snapshot.index, context);
  }
  if (hard) storage = withHardState(storage, hard);
  if (entries.length > 0) storage = appendEntries(storage, entries);
  if (entries.length > 0 || hard) draft.wal = appended(draft.wal, entriesSize(entries) + (hard ? 40 : 0));
  storeOn(draft.raft, storage);
  advanceOn(draft.raft, context.random);
  maybeSnapshot(draft, config, context);
}

function appended(wal: Wal, bytes: number): Wal {
  const usedInBytes = wal.usedInBytes + bytes;
  return usedInBytes > SEGMENT_IN_BYTES
    ? { segment: wal.segment + 1, usedInBytes: bytes }
    : { segment: wal.segment, usedInBytes };
}

/** The leader's store replaces the own one; watchers are told what they missed. */
function restoreStore(draft: Draft, { store, cluster }: StateMachine, index: number, context: Context): void {
  if (index <= draft.storedIndex) return;
  notifyWatchers(draft, store, draft.store.revision + 1, context.background, context);
  draft.store = store;
  draft.cluster = cluster;
  draft.storedIndex = index;
}

/** Every so many entries the store goes to disk whole. The log is cut more often: Raft holds no more of it than a member that lags may need. */
function maybeSnapshot(draft: Draft, config: EtcdConfig, context: Context): void {
  const { raft, storedIndex, saved } = draft;
  const { storage } = raft.log;
  const isDue = storedIndex - saved.snapshot.index > (config.snapshotEvery ?? SNAPSHOT_COUNT);
  // A new member accepts only a snapshot that lists it.
  const isCurrent = (storage.snapshot.data as StateMachine).cluster === draft.cluster;
  const isRecent = isCurrent && storedIndex <= storage.snapshot.index + CUT_EVERY;
  if ((!isDue && isRecent) || raft.log.applied < storedIndex) return;
  const snapshot = {
    index: storedIndex,
    term: termAt(raft.log, storedIndex),
    conf: confStateOf(raft.members),
    data: { store: draft.store, cluster: draft.cluster },
  };
  const cutIndex = storedIndex - (config.keepBehind ?? CATCH_UP_ENTRIES);
  draft.saved = isDue ? savedOf(snapshot, context.nowUs, 'self') : withReleased(saved, storage, cutIndex);
  storeOn(raft, compact(withSnapshot(storage, snapshot), cutIndex));
}

const beats = new Memo<Message>(256);

/** Most of what an idle cluster sends is a heartbeat or its answer just like the one before, and the trace keeps them all. */
function sharedBeat(message: Message): Message {
  const { type, from, to, term, commit } = message;
  const place = beats.start().at(type).at(from).at(to).at(term).at(commit);
  return place.value ?? beats.keep(place, message);
}

function sendAll(messages: readonly Message[], draft: Draft, context: Context, origin: Origin): void {
  const { tracedRequest = draft.tracedRequest } = origin;
  // Of several acknowledgements to one member the last says all (raft.go processMessages).
  const lastAck = messages.findLastIndex(({ type }) => type === 'MsgAppResp');
  for (let i = 0; i < messages.length; i += 1) {
    const message = messages[i] as Message;
    const { type } = message;
    const to = partOf(draft, message.to);
    if (to === '' || (type === 'MsgAppResp' && i < lastAck && !message.reject)) continue;
    // A snapshot that got lost would leave the member waiting for ever: see to it after a while.
    if (type === 'MsgSnap')
      context.timer({ name: `snapshot ${message.to}`, afterInUs: SNAPSHOT_TIMEOUT_IN_US });
    const beat = (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') && message.context === '';
    context.post({
      to,
      wire: 'raft',
      verb: type,
      label: labelOfMessage,
      body: withClusterId(draft, beat ? sharedBeat(message) : tracedMessage(message, tracedRequest)),
      role: 'event',
      exchange: undefined,
      subject: subjectOfMessage(message),
      afterInUs: undefined,
      mayBeLost: undefined,
      background: beat || (origin.background ?? context.background),
      cause: origin.cause ?? context.cause,
    });
  }
}

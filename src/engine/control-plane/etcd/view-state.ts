/** An etcd member's view state. */
import { memoizeRecent } from '../../../base/collections/memo.ts';
import type { EtcdDetail, ViewState } from '../../../protocol/view-state.ts';
import type { Text } from '../../../protocol/text.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { EtcdCluster, EtcdEvent } from '../../wires/etcd.ts';
import { electionDueUs, TICK_IN_US } from './clock.ts';
import { partOf } from './cluster.ts';
import { commandOf, requestLabelOf } from './command.ts';
import type { Store } from './mvcc/store.ts';
import { firstIndex, lastIndex, slice } from './raft/log.ts';
import { lastStored } from './raft/storage.ts';
import { NO_MEMBER } from './raft/types.ts';
import type { Entry } from './raft/entry.ts';
import { SEGMENT_IN_BYTES, SNAPSHOT_COUNT } from './ready-loop.ts';
import type { EtcdConfig, EtcdState } from './types.ts';

const LOG_SHOWN = 8;
const RECENT_SHOWN = 24;
const REQUESTS_SHOWN = 8;
const NO_REQUESTS: EtcdDetail['requests'] = [];

/** A member that was restored with the default peer URL has no address, but it knows itself. */
const partShown = (config: EtcdConfig, state: EtcdState, raftId: number): PartId =>
  raftId === state.raft.config.id ? config.id : partOf(state, raftId);

const membersShown = memoizeRecent(8, ({ members }: EtcdCluster): EtcdDetail['members'] =>
  members.map(({ id, part, peerUrl, isLearner }) => ({ id, part, peerUrl, isLearner })),
);

/** A process that is about to exit because it could not open its data directory. */
export const failedViewState = ({ id, machine }: EtcdConfig): ViewState => ({
  id,
  kind: 'etcd',
  title: id,
  place: machine,
  status: 'stopped',
  waitingFor: null,
  badges: [],
  gauges: [],
  rows: [],
  charts: [],
  timers: [],
  detail: { kind: 'none' },
});

/** The member as the page sees it. */
export function etcdViewState(config: EtcdConfig, state: EtcdState, nowUs: number): ViewState {
  const { raft } = state;
  const leader = partShown(config, state, raft.lead);
  const detail = detailOf(config, state, leader);
  return {
    id: config.id,
    kind: 'etcd',
    title: config.id,
    place: config.machine,
    status: leader === '' ? 'pending' : 'ready',
    waitingFor: waitsFor(state),
    badges: raft.role === 'Leader' ? [{ code: 'badge.leader' }] : [],
    gauges: [],
    rows: [
      { name: 'term', value: String(raft.term) },
      { name: 'leader', value: leader === '' ? '–' : leader },
      { name: 'revision', value: String(state.store.revision) },
      { name: 'committed', value: String(raft.log.committed) },
      { name: 'applied', value: String(state.storedIndex) },
    ],
    charts: [{ chart: 'raft-role', subject: '', value: state.role }],
    timers: detail.timer
      ? [
          {
            name: detail.timer.name,
            sinceUs: Math.min(nowUs, detail.timer.sinceUs),
            dueAtUs: detail.timer.dueAtUs,
          },
        ]
      : [],
    detail,
  };
}

function waitsFor({ raft, writing, waiting }: EtcdState): Text | null {
  if (raft.lead === NO_MEMBER) return { code: 'waiting.leader' };
  if (writing) return { code: 'waiting.fsync' };
  return waiting.length > 0 ? { code: 'waiting.commit', params: { count: waiting.length } } : null;
}

function timerOf(state: EtcdState): NonNullable<EtcdDetail['timer']> {
  const { raft, tickedAtUs } = state;
  if (raft.role === 'Leader')
    return { name: 'heartbeat', sinceUs: tickedAtUs, dueAtUs: tickedAtUs + TICK_IN_US };
  return {
    name: 'election',
    sinceUs: tickedAtUs - raft.electionElapsed * TICK_IN_US,
    dueAtUs: electionDueUs(state),
  };
}

function aboutOf(entry: Entry): string {
  if (entry.type !== 'EntryNormal') return 'membership';
  const command = commandOf(entry);
  return command ? requestLabelOf(command.request) : 'empty';
}

/** Clients that wait, and which of the entries shown is theirs. */
function requestsOf({ waiting, raft }: EtcdState, shown: readonly Entry[]): EtcdDetail['requests'] {
  if (waiting.length === 0) return NO_REQUESTS;
  return waiting.slice(-REQUESTS_SHOWN).map(({ exchange, seq }) => {
    const entry = shown.find((one) => {
      const command = commandOf(one);
      return command?.member === raft.config.id && command.seq === seq;
    });
    return { exchange, index: entry?.index ?? 0 };
  });
}

/** A member is drawn a dozen times for each write, and members share their stores. */
const recentOf = memoizeRecent(4, (events: Store['events']): EtcdDetail['recent'] =>
  events.slice(events.end - RECENT_SHOWN).map(revisionRowOf),
);

/** Rows that stay are the same rows, so that nobody compares them. */
const revisionRowOf = memoizeRecent(2 * RECENT_SHOWN, ({ type, kv }: EtcdEvent) => ({
  revision: kv.modRevision,
  key: kv.key,
  version: kv.version,
  deleted: type === 'DELETE',
}));

const logRowOf = (onDisk: boolean) =>
  memoizeRecent(2 * LOG_SHOWN, (entry: Entry) => ({
    index: entry.index,
    term: entry.term,
    onDisk,
    about: aboutOf(entry),
  }));
const storedRowOf = logRowOf(true);
const unstoredRowOf = logRowOf(false);

function detailOf(config: EtcdConfig, state: EtcdState, leader: string): EtcdDetail {
  const { raft, store, writing } = state;
  const { log } = raft;
  const last = lastIndex(log);
  const first = firstIndex(log);
  // Entries that replace others on disk are not there yet, whatever the old ones' indices.
  const onDiskIndex = Math.min(lastStored(log.storage), log.offset - 1);
  const shown = slice(log, Math.max(first, last - LOG_SHOWN + 1), last + 1, Number.POSITIVE_INFINITY);
  return {
    kind: 'etcd',
    clusterId: state.cluster.id,
    memberId: state.process.identity.memberId,
    members: membersShown(state.cluster),
    source: state.process.identity.source,
    role: raft.role,
    term: raft.term,
    leader,
    log: shown.map((entry) => (entry.index <= onDiskIndex ? storedRowOf(entry) : unstoredRowOf(entry))),
    firstIndex: first,
    lastIndex: last,
    onDiskIndex,
    committed: log.committed,
    applied: state.storedIndex,
    fsync: writing
      ? { sinceUs: writing.sinceUs, untilUs: writing.untilUs, entries: writing.ready.entries.length }
      : null,
    timer: timerOf(state),
    progress:
      raft.role !== 'Leader'
        ? []
        : raft.progress.map(({ id, match, next, state: pace, recentActive }) => ({
            member: partShown(config, state, id),
            match,
            next,
            state: pace,
            active: recentActive,
          })),
    wal: { segment: state.wal.segment, usedInBytes: state.wal.usedInBytes, segmentInBytes: SEGMENT_IN_BYTES },
    snapshotIndex: state.saved.snapshot.index,
    snapshotAtUs: state.saved.atUs,
    snapshotFrom: state.saved.from,
    snapshotEvery: config.snapshotEvery ?? SNAPSHOT_COUNT,
    requests: requestsOf(state, shown),
    recovery: state.recovery,
    revision: store.revision,
    compactedRevision: store.compacted,
    keys: store.keys.size,
    watchers: state.watches.size,
    recent: recentOf(store.events),
  };
}

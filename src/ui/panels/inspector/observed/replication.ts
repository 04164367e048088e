/** How one Raft entry reached the members' logs. Messages are matched by log index: their cause may be another request's. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../../protocol/trace.ts';
import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import { writePathStateOf } from '../../../trace/etcd-write-path.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

export interface MemberWrite {
  readonly member: PartId;
  /** The leader has none. */
  readonly append: HopEvent | undefined;
  readonly fsync: PhaseEvent | undefined;
  /** The last entry of an earlier fsync that was still running when this one arrived. */
  readonly busyWith: number | undefined;
  readonly ack: HopEvent | undefined;
  /** When the leader knew that this member has the entry on disk. */
  readonly knownAtUs: number | undefined;
}

export const isInMajority = ({ knownAtUs }: MemberWrite, { committedAtUs }: Replication): boolean =>
  knownAtUs !== undefined && knownAtUs <= (committedAtUs ?? Number.POSITIVE_INFINITY);

export interface Replication {
  readonly index: number;
  readonly leader: PartId;
  /** The voting members. */
  readonly members: readonly MemberWrite[];
  readonly quorum: number;
  readonly startUs: number;
  /** Undefined without a majority. */
  readonly committedAtUs: number | undefined;
  /** Appends, acknowledgements and the first news of the commit. */
  readonly messages: readonly HopEvent[];
}

/** Longer than a request to etcd may take. */
const SEARCH_IN_US = 8_000_000;
/** How long after the commit a slow member is still looked for. */
const LAG_IN_US = 1_000_000;

/** The trace has indexes only in labels, which `engine/control-plane/etcd/command.ts` writes. */
function entriesIn(label: string): readonly [first: number, last: number] | undefined {
  const [, first, last = first] = /entr(?:y|ies) (\d+)(?:–(\d+))?$/.exec(label) ?? [];
  return first === undefined ? undefined : [Number(first), Number(last)];
}

const INDEXES = { has: /has (\d+)$/, commit: /commit (\d+)$/ } as const;

const indexAfter = (word: keyof typeof INDEXES, { label }: HopEvent): number =>
  Number(INDEXES[word].exec(label)?.[1] ?? 0);

function includes(label: string, index: number): boolean {
  const [first, last] = entriesIn(label) ?? [1, 0];
  return first <= index && index <= last;
}

export function etcdAt(trace: TraceWindow, member: PartId, us: number): EtcdDetail | undefined {
  const detail = trace.viewStateAt(member, us)?.detail;
  return detail?.kind === 'etcd' ? detail : undefined;
}

const isFsync = (event: TraceEvent): event is PhaseEvent =>
  event.kind === 'phase' && event.chart === 'wal' && event.untilUs !== undefined;

function replicationOf(
  trace: TraceWindow,
  index: number,
  fromUs: number,
  toUs: number,
): Replication | undefined {
  const events = trace.eventsBetween(fromUs - 1, toUs);
  const fsyncs = events.filter(isFsync);
  // The leader starts to write before any follower can have the entry.
  const first = fsyncs.find(({ subject }) => includes(subject, index));
  if (first === undefined) return undefined;
  const leader = first.part;
  const hops = events.filter((event): event is HopEvent => event.kind === 'hop' && event.wire === 'raft');
  const voters = etcdAt(trace, leader, first.atUs)?.members.filter(({ isLearner }) => !isLearner) ?? [];
  const members = voters.map(({ part, id }): MemberWrite => {
    const own = fsyncs.filter((phase) => phase.part === part);
    const fsync = own.find(({ subject }) => includes(subject, index));
    const append = hops.find(
      ({ verb, to, label }) => verb === 'MsgApp' && to === part && includes(label, index),
    );
    const ack = hops.find(
      (hop) => hop.verb === 'MsgAppResp' && hop.from === part && indexAfter('has', hop) >= index,
    );
    const earlier = trace.phasesOf(part).findLast((phase) => isFsync(phase) && phase.id < (fsync?.id ?? 0));
    const wasBusy = append !== undefined && (earlier?.untilUs ?? 0) > append.dueAtUs;
    const isLost =
      ack && trace.effectsOf(ack.id).some((note) => note.kind === 'note' && note.code === 'fault.lost');
    return {
      member: part || id,
      append,
      fsync,
      busyWith: wasBusy ? entriesIn(earlier?.subject ?? '')?.[1] : undefined,
      ack,
      knownAtUs: part === leader ? fsync?.untilUs : isLost ? undefined : ack?.dueAtUs,
    };
  });
  const quorum = Math.floor(members.length / 2) + 1;
  const committedAtUs = members.flatMap(({ knownAtUs }) => knownAtUs ?? []).sort((a, b) => a - b)[quorum - 1];
  const commits = members.map(({ member }) =>
    hops.find((hop) => hop.verb === 'MsgApp' && hop.to === member && indexAfter('commit', hop) >= index),
  );
  const messages = [...members.flatMap(({ append, ack }) => [append, ack]), ...commits];
  return {
    index,
    leader,
    members,
    quorum,
    startUs: first.atUs,
    committedAtUs,
    messages: messages.filter((hop) => hop !== undefined),
  };
}

/** Undefined if the transaction never became an entry, as without a leader. */
export function replicationOfTxn(trace: TraceWindow, txn: HopEvent): Replication | undefined {
  const endUs = trace.answerOf(txn.exchange)?.atUs ?? Math.min(trace.frontierUs, txn.atUs + SEARCH_IN_US);
  const { index } = writePathStateOf(trace, txn, endUs);
  return index === 0 ? undefined : replicationOf(trace, index, txn.atUs, endUs + LAG_IN_US);
}

/** A member passes a proposal on, or appends it, only when its running fsync has ended. */
export function busyMembersOf(
  trace: TraceWindow,
  txn: HopEvent,
  { leader, startUs }: Replication,
): readonly PartId[] {
  const wasBusy = (member: PartId) =>
    trace.phasesOf(member).some((phase) => {
      if (!isFsync(phase) || phase.atUs >= startUs) return false;
      const { atUs, untilUs = atUs } = phase;
      return member === leader
        ? untilUs === startUs && txn.dueAtUs < startUs
        : atUs < txn.dueAtUs && txn.dueAtUs < untilUs;
    });
  return [...new Set([txn.to, leader])].filter(wasBusy);
}

function indexOf(event: TraceEvent): number {
  if (isFsync(event)) return entriesIn(event.subject)?.[0] ?? 0;
  if (event.kind !== 'hop' || event.wire !== 'raft') return 0;
  if (event.verb === 'MsgAppResp') return indexAfter('has', event);
  return event.verb === 'MsgApp' ? (entriesIn(event.label)?.[0] ?? indexAfter('commit', event)) : 0;
}

/** The entry that a transaction, a Raft message or an fsync is about. */
export function replicationAround(trace: TraceWindow, event: TraceEvent): Replication | undefined {
  const request = event.kind === 'hop' && event.wire === 'etcd' ? trace.hopById(event.exchange) : undefined;
  if (request?.verb === 'Txn') return replicationOfTxn(trace, request);
  const index = indexOf(event);
  if (index === 0) return undefined;
  const found = replicationOf(trace, index, event.atUs - SEARCH_IN_US, event.atUs + LAG_IN_US);
  // A member that catches up writes old entries, whose replication is long over.
  return found && etcdAt(trace, found.leader, found.startUs)?.role === 'Leader' ? found : undefined;
}

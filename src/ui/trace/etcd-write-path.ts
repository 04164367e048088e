/** Computes from the trace how far a request is along etcd's write path. */
import type { EtcdDetail } from '../../protocol/view-state.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { HopEvent, PhaseEvent } from '../../protocol/trace.ts';
import { countUpTo } from './sorted-index.ts';
import type { TraceWindow } from './trace-window.ts';

/** The stations of the textbook's picture, from the client's side to the data. */
export const WRITE_PATH_STAGES = ['server', 'raft', 'wal', 'store'] as const;
export type WritePathStage = (typeof WRITE_PATH_STAGES)[number];
/** `skipped`: a read goes past the log. */
type Progress = 'ahead' | 'now' | 'done' | 'skipped';

/** One member's disk and the entry: when it began to write it, and when it was safe. */
interface DiskWrite {
  readonly member: PartId;
  readonly fromUs: number;
  readonly untilUs: number;
}

/** One request to etcd as it stands at an instant. */
export interface WritePathState {
  readonly exchange: number;
  readonly verb: string;
  readonly what: string;
  readonly from: PartId;
  /** The member that was asked, and answers. */
  readonly asked: PartId;
  readonly leader: PartId;
  readonly sentAtUs: number;
  readonly answeredAtUs: number | null;
  /** Index of its entry in the log; 0 = it has none, or not yet. */
  readonly index: number;
  readonly term: number;
  readonly isCommitted: boolean;
  readonly disks: readonly DiskWrite[];
  /** The store's revision at the member that was asked, as it answered. */
  readonly revision: number;
  readonly stations: Readonly<Record<WritePathStage, Progress>>;
}

const LOOK_BACK = 5000;
const atOf = ({ atUs }: { readonly atUs: number }) => atUs;

const isRequest = (hop: HopEvent, members: readonly PartId[]): boolean =>
  hop.wire === 'etcd' && hop.role === 'request' && members.includes(hop.to);

/**
 * The request that is told at an instant: the newest write that somebody waits for or waited for, as long as there is one; else the newest write, such as a node's
 * lease. With `about`, an object key, only writes of that object count.
 */
export function requestAt(
  trace: TraceWindow,
  members: readonly PartId[],
  us: number,
  about = '',
): HopEvent | undefined {
  let other: HopEvent | undefined;
  const end = countUpTo(trace.hops, us, atOf);
  for (let i = end - 1; i >= Math.max(0, end - LOOK_BACK); i -= 1) {
    const hop = trace.hops[i] as HopEvent;
    if (hop.verb !== 'Txn' || !isRequest(hop, members)) continue;
    if (about !== '' && hop.subject !== about && !hop.label.endsWith(`/${about}`)) continue;
    if (!hop.background) return hop;
    other ??= hop;
  }
  return other;
}

/** The request that a chosen message belongs to. */
export function requestOf(trace: TraceWindow, members: readonly PartId[], hop: number): HopEvent | undefined {
  const chosen = trace.hopById(hop);
  const first = chosen && trace.hopById(chosen.exchange);
  return first !== undefined && isRequest(first, members) && first.verb !== 'Watch' ? first : undefined;
}

/** `entry 12`, `entries 12–15` */
function holds({ subject }: PhaseEvent, index: number): boolean {
  const [, first, last = first] = /^entr\w+ (\d+)(?:–(\d+))?$/.exec(subject) ?? [];
  return Number(first) <= index && index <= Number(last);
}

function diskOf(
  trace: TraceWindow,
  member: PartId,
  { index, fromUs, us }: { readonly index: number; readonly fromUs: number; readonly us: number },
): readonly DiskWrite[] {
  const phases = trace.phasesOf(member);
  for (let i = countUpTo(phases, us, atOf) - 1; i >= 0; i -= 1) {
    const phase = phases[i] as PhaseEvent;
    if (phase.atUs < fromUs) return [];
    if (phase.chart === 'wal' && phase.untilUs !== undefined && holds(phase, index))
      return [{ member, fromUs: phase.atUs, untilUs: phase.untilUs }];
  }
  return [];
}

const detailAt = (trace: TraceWindow, member: PartId, us: number): EtcdDetail | undefined => {
  const detail = trace.viewStateAt(member, us)?.detail;
  return detail?.kind === 'etcd' ? detail : undefined;
};

/** The member that was asked as it was last while the client still waited: then it knew the entry best. */
function lastWaiting(trace: TraceWindow, request: HopEvent, answeredAtUs: number): EtcdDetail | undefined {
  const { exchange, to } = request;
  let waitsUs = request.dueAtUs;
  let goneUs = answeredAtUs;
  while (goneUs - waitsUs > 1) {
    const us = Math.floor((waitsUs + goneUs) / 2);
    const isWaiting = detailAt(trace, to, us)?.requests.some((one) => one.exchange === exchange);
    if (isWaiting === true) waitsUs = us;
    else goneUs = us;
  }
  return detailAt(trace, to, waitsUs);
}

/** The entry that a request became; index 0 = none, or not yet. Once it is answered nobody waits for it any more. */
function entryOf(
  trace: TraceWindow,
  request: HopEvent,
  us: number,
  answer: HopEvent | null,
): Pick<WritePathState, 'index' | 'term'> {
  const waiting =
    answer === null ? detailAt(trace, request.to, us) : lastWaiting(trace, request, answer.atUs);
  const index = waiting?.requests.find((one) => one.exchange === request.exchange)?.index ?? 0;
  return { index, term: waiting?.log.find((entry) => entry.index === index)?.term ?? 0 };
}

interface Stand {
  readonly us: number;
  readonly arrivedAtUs: number;
  readonly isRead: boolean;
  readonly isCommitted: boolean;
  readonly disks: readonly DiskWrite[];
  /** Whether the member that was asked has it on disk. */
  readonly isSafe: boolean;
  /** Null until it has left. */
  readonly answer: Pick<HopEvent, 'dueAtUs'> | null;
}

/** Log and disks are at work side by side: a leader's entries travel while its own disk writes. */
function stagesOf(stand: Stand): WritePathState['stations'] {
  const { us, arrivedAtUs, isRead, isCommitted, disks, isSafe, answer } = stand;
  const hasArrived = arrivedAtUs <= us;
  const written = isSafe || answer !== null ? 'done' : disks.length > 0 ? 'now' : 'ahead';
  return {
    server: hasArrived ? 'done' : 'now',
    raft: isCommitted ? 'done' : hasArrived ? 'now' : 'ahead',
    wal: isRead ? 'skipped' : written,
    store: answer === null ? 'ahead' : us < answer.dueAtUs ? 'now' : 'done',
  };
}

/** Where a request stands at an instant, by what the trace knows of it up to then. */
export function writePathStateOf(
  trace: TraceWindow,
  members: readonly PartId[],
  request: HopEvent,
  us: number,
): WritePathState {
  const { exchange, verb, label, from, to: asked, atUs: sentAtUs, dueAtUs } = request;
  const known = trace.answerOf(exchange);
  const answer = known !== undefined && known.atUs <= us ? known : null;
  const now = detailAt(trace, asked, us);
  const { index, term } = entryOf(trace, request, us, answer);
  const span = { index, fromUs: sentAtUs, us };
  const disks = index === 0 ? [] : members.flatMap((member) => diskOf(trace, member, span));
  const isCommitted = answer !== null || (index > 0 && now !== undefined && now.committed >= index);
  const isSafe = disks.some(({ member, untilUs }) => member === asked && untilUs <= us);
  const isRead = verb === 'Range';
  return {
    exchange,
    verb,
    what: label,
    from,
    asked,
    leader: now?.leader ?? '',
    sentAtUs,
    answeredAtUs: answer?.atUs ?? null,
    index,
    term,
    isCommitted,
    disks,
    revision: detailAt(trace, asked, answer?.atUs ?? us)?.revision ?? 0,
    stations: stagesOf({ us, arrivedAtUs: dueAtUs, isRead, isCommitted, disks, isSafe, answer }),
  };
}

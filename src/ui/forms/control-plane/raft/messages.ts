/** Picks the few messages that explain a step: votes, log entries, and one write from request to response. */
import type { EventId, PartId } from '../../../../protocol/ids.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { isSevered } from '../../../cluster-model/components/severed.ts';
import { etcdDetailAt } from './members.ts';

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A longer step holds many routine writes, none of which is worth following. */
const SHORT_STEP_IN_US = 2_000_000;
/** Messages that were sent this long before a step may still be in flight. */
const FLIGHT_MAX_IN_US = 5_000_000;
const VOTE_ROUNDS_MAX = 4;

const hopsIn = ({ hops }: TraceWindow, { fromUs, toUs }: Span): readonly HopEvent[] =>
  hops.slice(
    countUpTo(hops, fromUs - 1, ({ atUs }) => atUs),
    countUpTo(hops, toUs, ({ atUs }) => atUs),
  );

/** The first and last index in `entry 12` or `entries 12–15`. */
function entriesIn(label: string): readonly [first: number, last: number] | undefined {
  const [, first, last = first] = /\bentr\w+ (\d+)(?:–(\d+))?$/.exec(label) ?? [];
  return first === undefined ? undefined : [Number(first), Number(last)];
}

export function hasEntry(label: string, index: number): boolean {
  const [first, last] = entriesIn(label) ?? [1, 0];
  return first <= index && index <= last;
}

export const isVote = ({ verb }: HopEvent): boolean => verb.includes('Vote');
export const isGranted = ({ label }: HopEvent): boolean => label.endsWith('yes');

/** Leaves out what is lost or ignored: a message to a stopped member, a late pre-vote, entries beyond a gap. */
function hasEffect(trace: TraceWindow, hop: HopEvent): boolean {
  const receiver = etcdDetailAt(trace, hop.to, hop.atUs);
  const faults = trace.faultsAt(hop.atUs).map(({ fault }) => fault);
  if (receiver === undefined || isSevered([[hop.from, hop.to]], faults)) return false;
  if (hop.verb === 'MsgPreVoteResp') return receiver.role === 'PreCandidate';
  return (entriesIn(hop.label)?.[0] ?? 0) <= receiver.lastIndex + 1;
}

/** Messages of one kind that are in flight together. */
export function roundsOf(hops: readonly HopEvent[]): readonly (readonly HopEvent[])[] {
  const rounds: HopEvent[][] = [];
  for (const hop of hops.toSorted((a, b) => a.id - b.id)) {
    const round = rounds.findLast((one) =>
      one.some(({ verb, dueAtUs }) => verb === hop.verb && hop.atUs <= dueAtUs),
    );
    if (round) round.push(hop);
    else rounds.push([hop]);
  }
  return rounds;
}

const raftHopsOf = (trace: TraceWindow, { fromUs, toUs }: Span): readonly HopEvent[] =>
  hopsIn(trace, { fromUs: fromUs - FLIGHT_MAX_IN_US, toUs }).filter(({ wire }) => wire === 'raft');

/** The latest rounds of an election, without retries. */
export function votesIn(trace: TraceWindow, span: Span): readonly HopEvent[] {
  const keyOf = ({ verb, from, to, label }: HopEvent) => `${verb} ${from} ${to} ${label}`;
  const votes = raftHopsOf(trace, span).filter((hop) => isVote(hop) && hasEffect(trace, hop));
  const first = votes.filter((hop, i) => votes.findIndex((one) => keyOf(one) === keyOf(hop)) === i);
  return roundsOf(first.filter(({ dueAtUs }) => dueAtUs > span.fromUs))
    .slice(-VOTE_ROUNDS_MAX)
    .flat();
}

/** The entries that are in flight when a step begins or ends, and the last ones that each member gets in a short step. */
export function appendsIn(trace: TraceWindow, span: Span): readonly HopEvent[] {
  const { fromUs, toUs } = span;
  const all = raftHopsOf(trace, span).filter(
    (hop) => hop.dueAtUs > fromUs && entriesIn(hop.label) !== undefined && hasEffect(trace, hop),
  );
  const isLast = (hop: HopEvent) => all.findLast(({ to }) => to === hop.to) === hop;
  return all.filter(
    (hop) => hop.atUs <= fromUs || hop.dueAtUs > toUs || (toUs - fromUs < SHORT_STEP_IN_US && isLast(hop)),
  );
}

/** The last error that a client got, such as a timeout without a quorum. */
export const rejectionsIn = (trace: TraceWindow, span: Span): readonly HopEvent[] =>
  hopsIn(trace, span)
    .filter(({ wire, verb, background }) => wire === 'etcd' && verb === 'error' && !background)
    .slice(-1);

export interface Write {
  readonly request: HopEvent;
  /** A follower forwards the request to the leader. */
  readonly forwarded: HopEvent | undefined;
  readonly response: HopEvent | undefined;
  readonly index: number;
  /** The member that appended it first. */
  readonly leader: PartId;
  readonly appends: readonly HopEvent[];
  /** The first acknowledgement of each follower. */
  readonly acks: readonly HopEvent[];
  readonly fsyncs: readonly (Span & { readonly id: EventId; readonly member: PartId })[];
}

/** The latest write of an object that has reached the leader's log. */
export function writeOf(
  trace: TraceWindow,
  members: readonly PartId[],
  key: string,
  toUs: number,
): Write | undefined {
  const storedUs = trace.objectHistory(key).findLast(({ atUs }) => atUs <= toUs)?.atUs ?? toUs;
  const around = (us: number) =>
    hopsIn(trace, { fromUs: us - FLIGHT_MAX_IN_US, toUs: Math.min(toUs, us + FLIGHT_MAX_IN_US) });
  const recent = around(toUs);
  const hops = recent.some(({ verb, subject }) => verb === 'MsgApp' && subject === key)
    ? recent
    : around(storedUs);
  const first = hops.findLast(({ verb, subject }) => verb === 'MsgApp' && subject === key);
  const index = entriesIn(first?.label ?? '')?.[0];
  const request = hops.findLast(
    ({ verb, role, label, id }) =>
      verb === 'Txn' &&
      role === 'request' &&
      label.endsWith(key.replace(/^[^/]*/, '')) &&
      id < (first?.id ?? 0),
  );
  if (!first || !request || index === undefined) return undefined;
  const later = hops.filter(({ id }) => id > request.id);
  const firstOfEach = (test: (hop: HopEvent, member: PartId) => boolean) =>
    members.flatMap((member) => later.find((hop) => test(hop, member)) ?? []);
  return {
    request,
    forwarded: later.find(({ verb, cause }) => verb === 'MsgProp' && cause === request.id),
    response: later.find(({ role, exchange }) => role === 'answer' && exchange === request.exchange),
    index,
    leader: first.from,
    appends: firstOfEach((hop, id) => hop.to === id && hasEntry(hop.label, index) && hasEffect(trace, hop)),
    acks: firstOfEach(
      ({ from, label }, id) => from === id && Number(/ has (\d+)$/.exec(label)?.[1]) >= index,
    ),
    fsyncs: members.flatMap((member) => {
      const phase = trace
        .phasesOf(member)
        .findLast((one) => one.atUs <= toUs && one.chart === 'wal' && hasEntry(one.subject, index));
      return phase?.untilUs === undefined
        ? []
        : [{ id: phase.id, member, fromUs: phase.atUs, toUs: phase.untilUs }];
    }),
  };
}

/** Finds the DNS queries that Pods sent, and follows each one to CoreDNS and back. */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { incrementalReader } from '../incremental-reader.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';

/** One query as far as it has come at the playhead. */
export interface Query {
  readonly type: string;
  /** The response, and CoreDNS's own query to its upstream. */
  readonly reply: HopEvent | undefined;
  readonly forwarded: HopEvent | undefined;
  /** The CoreDNS process that received it; empty if none has. */
  readonly server: PartId;
  /** Where CoreDNS forwarded it, and the response code from there once it has arrived. */
  readonly upstream: { readonly address: string; readonly rcode: string } | null;
  /** The response code; empty until a response is sent. */
  readonly rcode: string;
  /** Null if they are not known. */
  readonly records: readonly string[] | null;
  readonly isFromCache: boolean;
  /** A socket error such as ECONNREFUSED; otherwise empty. */
  readonly error: string;
  /** Whether the response or the error has reached the Pod. */
  readonly isOver: boolean;
}

const isCoredns = (trace: TraceWindow, part: PartId, us: number): boolean =>
  trace.dynamicComponents.at(part, us)?.entry.kind === 'coredns';

const isQuery = ({ wire, verb, from }: HopEvent): boolean =>
  wire === 'syscall' && verb.endsWith('?') && from.startsWith('process/');

const readers = new WeakMap<TraceWindow, () => readonly HopEvent[]>();

/** The last `count` queries that Pods sent up to `us`, oldest first. */
export function queryHopsAt(trace: TraceWindow, us: number, count: number): readonly HopEvent[] {
  const read =
    readers.get(trace) ??
    incrementalReader(trace, trace.hops, (hop) =>
      isQuery(hop) && !isCoredns(trace, hop.from, hop.atUs) ? hop : null,
    );
  readers.set(trace, read);
  const hops = read();
  const end = countUpTo(hops, us, ({ atUs }) => atUs);
  return hops.slice(Math.max(0, end - count), end);
}

const forwardedAfter = (trace: TraceWindow, arrival: HopEvent, us: number): HopEvent | undefined =>
  trace
    .effectsOf(arrival.id)
    .find((event): event is HopEvent => event.kind === 'hop' && isQuery(event) && event.atUs <= us);

function forwardingOf(trace: TraceWindow, sent: HopEvent, us: number): Query['upstream'] {
  const packet = trace.byExchange(sent.id).find(({ wire }) => wire === 'packet');
  const answer = trace.answerOf(sent.id);
  return {
    address: /→ (\S+):\d+$/.exec(packet?.label ?? '')?.[1] ?? '',
    rcode: answer !== undefined && answer.dueAtUs <= us ? answer.verb : '',
  };
}

/** The trace has only the response code. The records are in CoreDNS's view state. */
function recordsOf(trace: TraceWindow, arrival: HopEvent, reply: HopEvent, us: number) {
  for (const atUs of [reply.atUs, Math.max(us, reply.atUs)]) {
    const detail = trace.viewStateAt(arrival.to, atUs)?.detail;
    const found = (detail?.kind === 'coredns' ? detail.answered : []).findLast(
      (one) => one.name === arrival.label && `${one.type}?` === arrival.verb && one.atUs >= arrival.dueAtUs,
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

const isSocketError = ({ verb }: HopEvent): boolean => /^E[A-Z]+$/.test(verb);

export function followQuery(trace: TraceWindow, sent: HopEvent, us: number): Query {
  const hops = trace.byExchange(sent.id);
  const arrival = hops.find(({ to, atUs }) => atUs <= us && isCoredns(trace, to, atUs));
  const end = trace.answerOf(sent.id);
  const isOver = end !== undefined && end.dueAtUs <= us;
  const reply = hops.find((hop) => hop.atUs <= us && hop.verb === end?.verb && !isSocketError(hop));
  const answered = arrival && reply && recordsOf(trace, arrival, reply, us);
  const forwarded = arrival && forwardedAfter(trace, arrival, us);
  return {
    type: sent.verb.slice(0, -1),
    reply,
    forwarded,
    server: arrival?.to ?? '',
    upstream: forwarded === undefined ? null : forwardingOf(trace, forwarded, us),
    rcode: reply?.verb ?? '',
    records: answered?.answers ?? null,
    isFromCache: answered?.isFromCache ?? false,
    error: isOver && isSocketError(end) ? end.verb : '',
    isOver,
  };
}

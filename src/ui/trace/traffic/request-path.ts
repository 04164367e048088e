/** Follows a request through the network, from the client to the server that answers. */
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../trace-window.ts';

/** A part that a request came to, by the first message that reached it. */
export interface RequestPathStop {
  readonly part: PartId;
  readonly atUs: number;
  /** `198.51.100.7:32768 → 192.0.2.10:30080`, as the packet had them on its way there; empty where no packet went. */
  readonly ends: string;
  /** The exchange that brought it here. */
  readonly exchange: EventId;
}

/** One request on the network, from whoever sent it to whoever answers, through all programs that had to ask others for it. */
export interface RequestPath {
  readonly stops: readonly RequestPathStop[];
  /** Exchanges one after the other: a program in between begins one of its own. */
  readonly exchanges: readonly EventId[];
  /** The message that says what is wanted; before the connection is open, its first packet. */
  readonly request: HopEvent;
  /** What came back, or that nothing could; undefined as long as nothing has left for the sender. */
  readonly answer: HopEvent | undefined;
  /** When the program sent it, perhaps far from who asked; infinity while there is none. */
  readonly answeredAtUs: number;
  readonly isFailed: boolean;
}

/** Packets that only open and end a connection. */
const MANNERS = new Set(['SYN', 'SYN-ACK', 'FIN', 'closed', 'close']);
const FAILURES = new Set(['RST', 'unreachable']);
/** More programs than this never stand in one row. */
const EXCHANGES_MAX = 6;

const isFailure = ({ verb }: HopEvent) => FAILURES.has(verb) || /^E[A-Z]+$/.test(verb);
export const opensOrCloses = ({ verb }: HopEvent): boolean => MANNERS.has(verb);
const asksSomething = (hop: HopEvent) => !opensOrCloses(hop) && !isFailure(hop);

/** What a packet's label says of its addresses: it stands behind the path. */
export const endsOf = ({ wire, label }: HopEvent): string =>
  wire === 'packet' ? (label.split(' · ').at(-1) ?? '') : '';

/** All messages of an exchange; the one with which a program began it may be in none itself. */
export function messagesOf(trace: TraceWindow, exchange: EventId): readonly HopEvent[] {
  const hops = trace.byExchange(exchange);
  const opener = trace.hopById(exchange);
  return opener === undefined || opener.exchange === exchange ? hops : [opener, ...hops];
}

/** The exchange for which a program began this one; itself when nobody had asked for it. */
function askedFor(trace: TraceWindow, exchange: EventId): EventId {
  const opener = trace.hopById(exchange);
  const heard = trace.hopById(opener?.cause ?? 0);
  // What it does after an answer is for itself.
  const isForAnother =
    opener?.wire === 'syscall' &&
    heard?.wire === 'syscall' &&
    heard.to === opener.from &&
    heard.role !== 'answer' &&
    heard.exchange !== 0;
  return isForAnother ? heard.exchange : exchange;
}

/** What a program asked of others when the request reached it. */
function askedNext(trace: TraceWindow, hops: readonly HopEvent[], program: PartId): EventId | undefined {
  const heard = hops.find((hop) => hop.to === program && asksSomething(hop));
  return trace
    .effectsOf(heard?.id ?? 0)
    .find(({ id, kind }) => kind === 'hop' && id !== heard?.exchange && trace.byExchange(id).length > 0)?.id;
}

function stopsOf(hops: readonly HopEvent[], exchange: EventId, isFirst: boolean): readonly RequestPathStop[] {
  const [first] = hops;
  if (first === undefined) return [];
  const seen = new Set([first.from]);
  // A program in between hands its own question to the kernel that has just brought it the other one.
  if (!isFirst) seen.add(first.to);
  const stops: RequestPathStop[] = isFirst
    ? [{ part: first.from, atUs: first.atUs, ends: endsOf(first), exchange }]
    : [];
  for (const hop of hops) {
    if (seen.has(hop.to)) continue;
    seen.add(hop.to);
    stops.push({ part: hop.to, atUs: hop.dueAtUs, ends: endsOf(hop), exchange });
  }
  return stops;
}

/** The whole road on which an exchange lies. Undefined when the trace does not know the request. */
export function requestPathOf(trace: TraceWindow, exchange: EventId): RequestPath | undefined {
  let root = exchange;
  for (let i = 0; i < EXCHANGES_MAX; i += 1) root = askedFor(trace, root);
  const hops = messagesOf(trace, root);
  const [first] = hops;
  if (first === undefined) return undefined;
  const stops = [...stopsOf(hops, root, true)];
  const exchanges = [root];
  for (let messages = hops; exchanges.length < EXCHANGES_MAX;) {
    const next = askedNext(trace, messages, stops.at(-1)?.part ?? '');
    if (next === undefined) break;
    messages = messagesOf(trace, next);
    stops.push(...stopsOf(messages, next, false));
    exchanges.push(next);
  }
  const request = hops.find(asksSomething) ?? first;
  const answer = hops.find((hop) => hop !== first && hop.to === first.from && !MANNERS.has(hop.verb));
  const begun = hops.find((hop) => hop.verb === answer?.verb);
  return {
    stops,
    exchanges,
    request,
    answer,
    answeredAtUs: begun?.atUs ?? Number.POSITIVE_INFINITY,
    isFailed: answer !== undefined && isFailure(answer),
  };
}

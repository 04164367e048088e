/** Reads the requests of a time span: the way that each took, how it ended, and where. */
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, type Evidence, observed } from '../../../protocol/evidence.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import { isFailedOutcome, PENDING } from '../../../protocol/request-outcome.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { podOfProcess } from '../../trace/dynamic-components.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { requestPathOf } from '../../trace/traffic/request-path.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** A Pod, or the node itself if `pod` is empty. */
export interface Stop {
  readonly node: string;
  readonly pod: string;
}

/** It cites its first message. */
export interface TracedRequest extends Cited {
  readonly atUs: number;
  /** Its first message, and the one that brought it to `end`. */
  readonly way: Evidence;
  /** The node whose kernel got it first, and the Pod that sent it, if one did. */
  readonly entry: Stop;
  /** The first Pod that it was sent to, which may be an Ingress controller, or else the farthest node. */
  readonly end: Stop;
  /** An HTTP status, a socket error or `pending`. */
  readonly outcome: string;
  readonly failedAt: Stop | undefined;
}

const REQUESTS_MAX = 1000;
/** A younger request without a response is still on its way. */
const RESPONSE_IN_US = 200_000;

const timeOf = ({ atUs }: { readonly atUs: number }) => atUs;
const within = <T extends { readonly atUs: number }>(list: readonly T[], { fromUs, toUs }: Span) =>
  list.slice(countUpTo(list, fromUs, timeOf), countUpTo(list, toUs, timeOf));
const stopOf = (part: PartId): Stop => ({ node: part.split('/')[1] ?? '', pod: podOfProcess(part) });
const isRejection = ({ verb }: HopEvent): boolean => verb === 'RST' || verb === 'unreachable';

function outcomeOf(response: HopEvent | undefined, hops: readonly HopEvent[]): string {
  if (response === undefined) return PENDING;
  if (!isRejection(response)) return response.verb;
  return hops.every((hop) => hop.verb === 'SYN' || isRejection(hop)) ? 'ECONNREFUSED' : 'ECONNRESET';
}

/** A packet for a Pod whose server has exited gets no further than the kernel. Its address still names the Pod. */
function addresseeOf(trace: TraceWindow, ends: string, us: number): string {
  const address = /→ ([\d.]+):/.exec(ends)?.[1];
  const isAddressee = ({ spec, status }: Pod) => !spec.hostNetwork && status?.podIP === address;
  return trace.objectsAt(us, 'pods/').find(({ object }) => isAddressee(object as Pod))?.key ?? '';
}

function tracedRequestOf(
  trace: TraceWindow,
  { id: exchange, atUs }: HopEvent,
  toUs: number,
  lost: ReadonlySet<EventId>,
): TracedRequest | undefined {
  const path = requestPathOf(trace, exchange);
  const [sender, ...stops] = path?.stops.filter((stop) => stop.atUs <= toUs) ?? [];
  const [first, last] = [stops[0], stops.find(({ part }) => podOfProcess(part) !== '') ?? stops.at(-1)];
  if (sender === undefined || first === undefined || last === undefined) return undefined;
  const hops = trace.byExchange(exchange).filter((hop) => hop.atUs <= toUs);
  const response = hops.find((hop) => hop.to === sender.part && !isHandshake(hop) && !lost.has(hop.id));
  const dropped = hops.findLast(({ id }) => lost.has(id));
  if (!response && !dropped && toUs - atUs < RESPONSE_IN_US) return undefined;
  const outcome = outcomeOf(response, hops);
  const entry = { node: stopOf(first.part).node, pod: podOfProcess(sender.part) };
  const reached = stopOf(last.part);
  const isAtPod = reached.pod !== '' || dropped !== undefined;
  const end = isAtPod ? reached : { ...reached, pod: addresseeOf(trace, last.ends, atUs) };
  const failedAt = !response && dropped?.to === CLIENTS ? entry : end;
  const way = observed(
    exchange,
    hops.find(({ to }) => to === last.part),
  );
  return {
    atUs,
    evidence: observed(exchange),
    way,
    entry,
    end,
    outcome,
    failedAt: isFailedOutcome(outcome) ? failedAt : undefined,
  };
}

/** It has reached a Pod that served it, even if the response was lost later. */
export const isServed = ({ end, failedAt }: TracedRequest): boolean => end.pod !== '' && failedAt !== end;

/** The requests that began in the span or were on their way at its start, as far as they had got by its end. */
export function tracedRequestsIn(
  trace: TraceWindow,
  span: Span,
  isSender: (part: PartId) => boolean,
): readonly TracedRequest[] {
  const wider = { ...span, fromUs: span.fromUs - RESPONSE_IN_US };
  const lost = new Set(
    within(trace.notes, wider).flatMap(({ code, of }) => (code === 'fault.lost' ? of : [])),
  );
  return within(trace.traffic.hops, wider)
    .filter(({ id, from, background }) => isSender(from) && !background && trace.byExchange(id).length > 0)
    .slice(-REQUESTS_MAX)
    .filter((opener) => opener.atUs > span.fromUs || !tracedRequestOf(trace, opener, span.fromUs, lost))
    .flatMap((opener) => tracedRequestOf(trace, opener, span.toUs, lost) ?? []);
}

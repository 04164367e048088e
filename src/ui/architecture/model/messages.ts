/** Reads the trace as messages between cards. A packet's hops through the kernels become one message. */
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { hopGroupLabel, isAnswer } from '../../narration/hop-labels.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isHandshake, isTraffic } from '../../trace/traffic/traffic-log.ts';

export interface Message {
  /** The hop with which it arrives. */
  readonly id: number;
  /** The message that led to it, or 0. */
  readonly parent: number;
  /** Part IDs, or the key of the Pod that a program runs in. */
  readonly from: string;
  readonly to: string;
  /** For a client outside the cluster: the kernel of the node that it talks to. */
  readonly via: string;
  readonly verb: string;
  /** For short wires: `Pull` for `PullImage`. */
  readonly shortVerb: string;
  readonly label: string;
  /** `event`: one message of a watch. */
  readonly role: HopEvent['role'];
  readonly atUs: number;
  readonly dueAtUs: number;
  readonly isBackground: boolean;
}

export const SECOND_IN_US = 1_000_000;
const CAUSES_MAX = 24;
/** A burst has more messages than the picture can use. */
const HOPS_PER_SECOND_MAX = 3_000;

const isKernel = (part: string): boolean => part.startsWith('kernel/');

/** `process/node-1/default/web/nginx` is drawn as `pods/default/web`. */
function endOf(part: string): string {
  const [kind, , namespace, pod] = part.split('/');
  return kind === 'process' ? `pods/${namespace}/${pod}` : part;
}

const isInTransit = (hop: HopEvent): boolean => isTraffic(hop.wire) && isKernel(hop.to);

/** The hop with which a program or client sent what `arrival` delivers. */
function departureOf(trace: TraceWindow, arrival: HopEvent): HopEvent {
  let hop = arrival;
  while (isTraffic(hop.wire) && isKernel(hop.from)) {
    const cause = trace.hopById(hop.cause);
    if (cause === undefined || !isInTransit(cause)) break;
    hop = cause;
  }
  return hop;
}

function parentOf(trace: TraceWindow, hop: HopEvent): number {
  let event = trace.eventById(hop.cause);
  for (let i = 0; event !== undefined && i < CAUSES_MAX; i += 1) {
    if (event.kind === 'hop' && !isInTransit(event)) return event.id;
    event = trace.eventById(event.cause);
  }
  return 0;
}

function messageOf(trace: TraceWindow, arrival: HopEvent): Message {
  const departure = departureOf(trace, arrival);
  const via = departure.from === 'clients' ? departure.to : arrival.to === 'clients' ? arrival.from : '';
  const packetRole = isTraffic(arrival.wire) ? 'request' : arrival.role;
  return {
    id: arrival.id,
    parent: parentOf(trace, departure),
    from: endOf(departure.from),
    to: endOf(arrival.to),
    via,
    verb: arrival.wire === 'cri' ? arrival.verb : hopGroupLabel(arrival),
    shortVerb: hopGroupLabel(arrival),
    label: departure.label,
    role: isAnswer(arrival) ? 'answer' : packetRole,
    atUs: departure.atUs,
    dueAtUs: arrival.dueAtUs,
    isBackground: arrival.background,
  };
}

function hopsInSecond({ hops }: TraceWindow, second: number): readonly HopEvent[] {
  const before = (us: number) => countUpTo(hops, us - 1, ({ atUs }) => atUs);
  const first = before(second * SECOND_IN_US);
  return hops.slice(first, Math.min(before((second + 1) * SECOND_IN_US), first + HOPS_PER_SECOND_MAX));
}

/** The messages whose last hop begins in one second of virtual time. */
export function messagesInSecond(trace: TraceWindow, second: number): readonly Message[] {
  return hopsInSecond(trace, second)
    .filter((hop) => !isInTransit(hop) && !isHandshake(hop))
    .map((hop) => messageOf(trace, hop));
}

/** The same between Karmada and its members, from the trace of the whole federation. */
export function federationMessagesInSecond(
  trace: TraceWindow,
  second: number,
  focus: string,
): readonly Message[] {
  const isKarmada = (part: string) => localName(part).startsWith('karmada-');
  const cardOf = (part: string): string => {
    if (isKarmada(part)) return 'karmada';
    return clusterOf(part) === focus ? localName(part) : `cluster/${clusterOf(part)}`;
  };
  return hopsInSecond(trace, second)
    .filter(({ from, to }) => clusterOf(from) !== clusterOf(to) && (isKarmada(from) || isKarmada(to)))
    .map((hop) => ({ ...messageOf(trace, hop), from: cardOf(hop.from), to: cardOf(hop.to) }));
}

/** Finds messages in the trace, and follows a packet through the kernels to the program that receives it. */
import type { HopEvent } from '../../protocol/trace.ts';
import { countUpTo } from './sorted-index.ts';
import type { TraceWindow } from './trace-window.ts';
import { isHandshake, isTraffic } from './traffic/traffic-log.ts';

export const SECOND_IN_US = 1_000_000;

/** `process/node-1/default/web/nginx` is drawn as `pods/default/web`. */
export function cardOfPart(part: string): string {
  const [kind, , namespace, pod] = part.split('/');
  return kind === 'process' ? `pods/${namespace}/${pod}` : part;
}

export const lastSegmentOf = (id: string): string => id.slice(id.lastIndexOf('/') + 1);

type HopTest = (hop: HopEvent) => boolean;

/** Bounds a search in a busy cluster. */
const HOPS_MAX = 30_000;
const timeOf = ({ atUs }: HopEvent): number => atUs;

/** The latest match in the `seconds` up to `us`. */
export function lastHop(
  { hops }: Pick<TraceWindow, 'hops'>,
  us: number,
  seconds: number,
  test: HopTest,
): HopEvent | undefined {
  const end = countUpTo(hops, us, timeOf);
  const start = countUpTo(hops, us - seconds * SECOND_IN_US, timeOf);
  return hops.slice(Math.max(start, end - HOPS_MAX), end).findLast(test);
}

/** The first match from `after` on, up to `nowUs`. */
export function nextHop(
  { hops }: TraceWindow,
  after: { readonly atUs: number } | undefined,
  nowUs: number,
  test: HopTest,
): HopEvent | undefined {
  if (after === undefined) return undefined;
  const start = countUpTo(hops, after.atUs - 1, timeOf);
  return hops.slice(start, Math.min(start + HOPS_MAX, countUpTo(hops, nowUs, timeOf))).find(test);
}

const isKernel = (part: string): boolean => part.startsWith('kernel/');

/** A hop that hands a packet to a program or a client, as one hop from its sender. Undefined for all others. */
export function deliveryOf(trace: TraceWindow, arrival: HopEvent): HopEvent | undefined {
  if (!isTraffic(arrival.wire)) return arrival;
  if (isKernel(arrival.to) || isHandshake(arrival)) return undefined;
  let hop = arrival;
  while (isKernel(hop.from)) {
    const cause = trace.hopById(hop.cause);
    if (cause === undefined || !isTraffic(cause.wire) || !isKernel(cause.to)) break;
    hop = cause;
  }
  return { ...arrival, from: hop.from, atUs: hop.atUs };
}

const EFFECTS_MAX = 300;

/** Every delivery that a hop led to by `nowUs`, in the order of arrival. */
export function deliveriesAfter(trace: TraceWindow, first: HopEvent, nowUs: number): readonly HopEvent[] {
  const events = [trace.eventById(first.id) ?? first];
  for (const { id } of events)
    if (events.length < EFFECTS_MAX) events.push(...trace.effectsOf(id).filter(({ atUs }) => atUs <= nowUs));
  return events
    .flatMap((event) => (event.kind === 'hop' ? (deliveryOf(trace, event) ?? []) : []))
    .toSorted((a, b) => a.dueAtUs - b.dueAtUs);
}

export const isWrite = ({ verb, role }: HopEvent): boolean =>
  role === 'request' && ['POST', 'PUT', 'PATCH'].includes(verb);

export const responseTo = (trace: TraceWindow, request: HopEvent, nowUs: number): HopEvent | undefined =>
  trace.byExchange(request.id).find(({ role, atUs }) => role === 'answer' && atUs <= nowUs);

export const deliveryTo = (
  trace: TraceWindow,
  sent: HopEvent | undefined,
  nowUs: number,
): HopEvent | undefined =>
  sent &&
  deliveriesAfter(trace, sent, nowUs).find(({ verb, from }) => verb === sent.verb && from === sent.from);

/** The messages around a request to kube-apiserver. Each is undefined once the trace has dropped it. */
import { type Connection, lastMessage } from '../../trace/connections.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isApiRequest, isWatchEvent, nearestCause } from './writes.ts';

/** The request that wrote the version which was stored at `atUs`. */
export function requestBehind(trace: TraceWindow, key: string, atUs: number): HopEvent | undefined {
  const event = trace.eventsBetween(atUs - 1, atUs).find((one) => one.kind === 'object' && one.key === key);
  return event && (nearestCause(trace, event, isApiRequest) as HopEvent | undefined);
}

/** What kube-apiserver sent to etcd for a request. */
export function etcdCallOf(
  trace: TraceWindow,
  request: HopEvent | undefined,
  verb: 'Txn' | 'Range' = 'Txn',
): HopEvent | undefined {
  return (request ? trace.effectsOf(request.id) : [])
    .flatMap((event) => [event, ...trace.effectsOf(event.id)])
    .find(
      (event): event is HopEvent => event.kind === 'hop' && event.role === 'request' && event.verb === verb,
    );
}

/** The watch event that the sender of a request reacted to. */
export function triggerOf(trace: TraceWindow, request: HopEvent | undefined): HopEvent | undefined {
  const event = request && (nearestCause(trace, request, isWatchEvent) as HopEvent | undefined);
  return event?.to === request?.from ? event : undefined;
}

/** The latest event about an object that a watcher has got, or else its latest of all. */
export function watchEventOf(
  trace: TraceWindow,
  watcher: string,
  key: string,
  us: number,
): HopEvent | undefined {
  const find = (test: Connection['test']) =>
    lastMessage(trace, { from: ['kube-apiserver'], to: [watcher], test }, us);
  return find((hop) => hop.role === 'event' && hop.subject === key) ?? find(({ role }) => role === 'event');
}

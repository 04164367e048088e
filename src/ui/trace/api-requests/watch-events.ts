/** Links a write to the watch events that it caused. */
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../trace-window.ts';

/** How far apart kube-apiservers may learn of one write and still be matched to it. */
const SKEW_IN_US = 50_000;

/** The stored write that a response reports. Both are effects of the same message from etcd. */
export function writeOf(trace: TraceWindow, answer: HopEvent): ObjectEvent | undefined {
  const phase = trace.eventById(answer.cause);
  if (phase === undefined || !answer.verb.startsWith('2')) return undefined;
  return trace.effectsOf(phase.cause).find((event) => event.kind === 'object');
}

/** The etcd transaction behind a write or a watch event. Undefined for an initial list, or an Event that expired. */
function txnBehind(trace: TraceWindow, { cause }: TraceEvent): HopEvent | undefined {
  let event = trace.eventById(cause);
  while (event && !(event.kind === 'hop' && event.role === 'request')) event = trace.eventById(event.cause);
  return event?.kind === 'hop' && event.verb === 'Txn' ? event : undefined;
}

/** The watch events that report a write, from all kube-apiservers. */
export function watchEventsOf(trace: TraceWindow, write: ObjectEvent): readonly HopEvent[] {
  const txn = txnBehind(trace, write);
  return trace
    .eventsBetween(write.atUs - SKEW_IN_US, write.atUs + SKEW_IN_US)
    .filter((event): event is HopEvent => event.kind === 'hop' && event.subject === write.key)
    .filter(({ wire, role }) => wire === 'http' && role === 'event')
    .filter((hop) => (txn ? txnBehind(trace, hop)?.id === txn.id : hop.cause === write.cause));
}

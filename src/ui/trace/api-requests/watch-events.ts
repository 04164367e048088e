/** Links a write to the watch events that it caused. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../trace-window.ts';

/** How far apart kube-apiservers may learn of one write and still be matched to it. */
const SKEW_IN_US = 50_000;

const nearest = <T extends TraceEvent>(events: readonly T[], us: number): T | undefined =>
  events.toSorted((a, b) => Math.abs(a.atUs - us) - Math.abs(b.atUs - us))[0];

/** The stored write that a response reports. Both are effects of the same message from etcd. */
export function writeOf(trace: TraceWindow, answer: HopEvent): ObjectEvent | undefined {
  const phase = trace.eventById(answer.cause);
  if (phase === undefined || !answer.verb.startsWith('2')) return undefined;
  return trace.effectsOf(phase.cause).find((event) => event.kind === 'object');
}

/** The watch events that report a write, from all kube-apiservers. */
export function watchEventsOf(trace: TraceWindow, write: ObjectEvent): readonly HopEvent[] {
  const committedAtUs = trace.eventById(write.cause)?.atUs ?? write.atUs;
  const feeds = trace
    .eventsBetween(committedAtUs - SKEW_IN_US, committedAtUs + SKEW_IN_US)
    .filter((event): event is HopEvent => event.kind === 'hop' && event.subject === write.key)
    // etcd batches changes under one subject, so a batch is found through the watch events that it caused.
    .flatMap((hop) => (hop.wire === 'http' ? (trace.hopById(hop.cause) ?? []) : hop))
    .filter(({ wire, role }) => wire === 'etcd' && role === 'event');
  const effectsOf = (feed: HopEvent | undefined) =>
    trace
      .effectsOf(feed?.id ?? -1)
      .filter((event): event is HopEvent => event.kind === 'hop' && event.subject === write.key);
  // The next write of a new object can be nearer in time than its creation.
  const isCreation = (feed: HopEvent) =>
    write.verb === 'ADDED' && effectsOf(feed).some(({ verb }) => verb === 'ADDED');
  return [...groupBy(feeds, ({ to }) => to).values()]
    .flatMap((ofServer) => effectsOf(ofServer.find(isCreation) ?? nearest(ofServer, committedAtUs)))
    .filter(({ wire, role }) => wire === 'http' && role === 'event');
}

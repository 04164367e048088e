/** Collects the trace events of each Pod that has had a name. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, ObjectEvent } from '../../../protocol/trace.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface PodWrite {
  readonly event: ObjectEvent;
  readonly pod: Pod;
}

/** One Pod from its creation on. A StatefulSet's Pod may have several lives under one name. */
export interface PodLife {
  readonly writes: readonly [PodWrite, ...PodWrite[]];
  readonly hops: readonly HopEvent[];
  readonly cycles: readonly SchedulingCycle[];
  readonly removal: ObjectEvent | undefined;
  /** When the Pod was deleted, or else the end of the computed time. */
  readonly untilUs: number;
}

function writesByLife(trace: TraceWindow, key: string, events: readonly ObjectEvent[]) {
  const lives: { writes: [PodWrite, ...PodWrite[]]; removal?: ObjectEvent }[] = [];
  for (const event of events) {
    const pod = trace.objectAt(key, event.atUs)?.object as Pod | undefined;
    const life = lives.at(-1);
    if (event.verb === 'DELETED' && life !== undefined) life.removal = event;
    else if (pod !== undefined && event.verb === 'ADDED') lives.push({ writes: [{ event, pod }] });
    else if (pod !== undefined) life?.writes.push({ event, pod });
  }
  return lives;
}

/** Only lives that began within the trace's window. */
export function podLivesOf(trace: TraceWindow, key: string): readonly PodLife[] {
  const events = trace.events.filter(
    (event): event is ObjectEvent => event.kind === 'object' && event.key === key,
  );
  const hops = trace.hops.filter(({ subject }) => subject === key);
  const cycles = schedulingCyclesOf(trace, key);
  let fromUs = -1;
  return writesByLife(trace, key, events).map(({ writes, removal }) => {
    const deletedAtUs = removal?.atUs ?? trace.frontierUs;
    // Another API server may report a Pod before its own records the write, so a life starts where the last ended.
    const startUs = fromUs;
    const isWithin = (us: number) => us > startUs && us <= deletedAtUs;
    fromUs = deletedAtUs;
    return {
      writes,
      hops: hops.filter(({ atUs }) => isWithin(atUs)),
      cycles: cycles.filter(({ decision }) => isWithin(decision.startedAtUs)),
      removal,
      untilUs: deletedAtUs,
    };
  });
}

/** The API request that caused a write. Its pipeline is recorded in the same instant, with the same cause. */
export function requestBehind(trace: TraceWindow, { atUs, part, cause }: ObjectEvent): HopEvent | undefined {
  for (const event of trace.eventsBetween(atUs - 1, atUs + 1))
    if (
      event.kind === 'phase' &&
      event.chart === 'request-pipeline' &&
      event.part === part &&
      event.cause === cause
    )
      return trace.hopById(Number(event.subject.replace('req ', '')));
  return undefined;
}

/** The command line that led to an event, or empty. */
export function commandBehind(trace: TraceWindow, id: EventId): string {
  const root = trace.causesOf(id).at(-1);
  return root?.kind === 'note' ? String(root.params['line'] ?? '') : '';
}

/** Empty if the Pod was never bound. */
export const nodeOf = ({ writes }: PodLife): string => writes.at(-1)?.pod.spec.nodeName ?? '';

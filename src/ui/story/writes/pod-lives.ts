/** Collects the trace events of each Pod that has had a name. */

import { groupBy } from '../../../base/collections/group-by.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Writes } from './causal-groups.ts';
import { writesTo } from '../../cluster-model/objects/writes.ts';

/** One Pod from its creation on. A StatefulSet's Pod may have several lives under one name. */
export interface PodLife {
  readonly trace: TraceWindow;
  /** As it was bound, or else as it was created. */
  readonly pod: Pod;
  readonly writes: Writes;
  readonly hops: readonly HopEvent[];
  readonly cycles: readonly SchedulingCycle[];
  /** When the Pod was deleted, or else the end of the computed time. */
  readonly untilUs: number;
}

/** Only lives that began within the trace's window. */
export function podLivesOf(trace: TraceWindow, key: string): readonly PodLife[] {
  const hops = trace.hops.filter(({ subject }) => subject === key);
  const cycles = schedulingCyclesOf(trace, key);
  let fromUs = -1;
  return [...groupBy(writesTo(trace, key), ({ object }) => object.metadata.uid).values()].flatMap(
    ([first, ...rest]) => {
      const untilUs = rest.find(({ after }) => after === undefined)?.event.atUs ?? trace.frontierUs;
      if (first?.event.verb !== 'ADDED') return [];
      // Another API server may report a Pod before its own records the write, so a life starts where the last ended.
      const startUs = fromUs;
      const isWithin = (us: number) => us > startUs && us <= untilUs;
      fromUs = untilUs;
      return {
        trace,
        untilUs,
        pod: ([first, ...rest].find(({ object }) => (object as Pod).spec.nodeName) ?? first).object as Pod,
        writes: [first, ...rest] as const,
        hops: hops.filter(({ atUs }) => isWithin(atUs)),
        cycles: cycles.filter(({ decision }) => isWithin(decision.startedAtUs)),
      };
    },
  );
}

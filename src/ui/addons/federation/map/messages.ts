/** Messages that come into a cluster from elsewhere, and their answers. Pure. */
import { clusterOf, localName } from '../../../../protocol/cluster-id.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { isAnswer, isStream } from '../../../narration/hop-labels.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** One message on its way. */
export interface InFlightMessage {
  readonly hop: number;
  readonly verb: string;
  /** Name of what it is about; empty if nothing has one. */
  readonly what: string;
  readonly isAnswer: boolean;
  readonly atUs: number;
  readonly dueAtUs: number;
  /** From the one who asks to the cluster; answers go back. */
  readonly isInward: boolean;
  /** `kubectl`, or the cluster above. */
  readonly by: 'kubectl' | 'cluster';
}

const TRAVELLING_MAX = 4;

/** Who talks with a cluster from outside of it; empty for what stays within, and for packets of people. */
function byWhom({ from, to, wire }: HopEvent, cluster: string): InFlightMessage['by'] | null {
  const [a, b] = [clusterOf(from), clusterOf(to)];
  if (wire !== 'http' || a === b || (a !== cluster && b !== cluster)) return null;
  const other = a === cluster ? to : from;
  return clusterOf(other) === '' ? 'kubectl' : 'cluster';
}

/** What is on its way between a cluster and those outside of it at an instant; heartbeats and streams that only stand open are left out. */
export function messagesInFlight(
  trace: TraceWindow,
  us: number,
  cluster: string,
  above: string,
): readonly InFlightMessage[] {
  const found: InFlightMessage[] = [];
  for (const hop of trace.hopsInFlight(us)) {
    if (hop.background || isStream(hop)) continue;
    const by = byWhom(hop, cluster);
    // The line between two clusters is drawn at the lower one.
    if (by === null || (by === 'cluster' && cluster === above)) continue;
    found.push({
      hop: hop.id,
      verb: hop.verb,
      what: localName(hop.subject).split('/').at(-1) ?? '',
      isAnswer: isAnswer(hop),
      atUs: hop.atUs,
      dueAtUs: hop.dueAtUs,
      isInward: clusterOf(hop.to) === cluster,
      by,
    });
    if (found.length === TRAVELLING_MAX) break;
  }
  return found;
}

/** How a stream of requests was divided among a Service's Pods. */
import { countUpTo } from '../../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';
import { isHandshake } from '../../../../trace/traffic/traffic-log.ts';
import { mapElementOf } from '../../model/map-element.ts';

/** The requests that each of `pods` received between two instants. */
export function requestCountsOf(
  trace: TraceWindow,
  pods: readonly string[],
  fromUs: number,
  toUs: number,
): ReadonlyMap<string, number> {
  const { hops } = trace.traffic;
  const [start, end] = [fromUs, toUs].map((us) => countUpTo(hops, us, ({ atUs }) => atUs));
  const counts = new Map(pods.map((pod) => [pod, 0]));
  for (const hop of hops.slice(start, end)) {
    const pod = mapElementOf(hop.to);
    const count = counts.get(pod);
    if (count !== undefined && hop.role !== 'answer' && !isHandshake(hop)) counts.set(pod, count + 1);
  }
  return counts;
}

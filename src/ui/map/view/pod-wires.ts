/** Finds the Pods that a Pod has exchanged requests with, from the trace. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { drawnKeyOf } from './subjects.ts';

/** Longer than a scrape interval. */
const RECENT_IN_US = 60_000_000;
const LOOK_BACK_MAX = 4000;
/** More arrows than this cannot be told apart beside the nodes. */
const WIRES_MAX = 6;

/** Wires, `client~server`, of the recent requests that `pod` sent or received. */
export function podWiresAt(trace: TraceWindow, us: number, pod: string): readonly string[] {
  const { hops } = trace.traffic;
  const last = countUpTo(hops, us, ({ atUs }) => atUs) - 1;
  const wires = new Set<string>();
  for (let i = last; i >= Math.max(0, last - LOOK_BACK_MAX) && wires.size < WIRES_MAX; i -= 1) {
    const { to, exchange, atUs } = hops[i] as HopEvent;
    if (us - atUs > RECENT_IN_US) break;
    if (!to.startsWith('process/')) continue;
    const [client, server] = [drawnKeyOf(trace.hopById(exchange)?.from ?? ''), drawnKeyOf(to)];
    if (client.startsWith('pods/') && client !== server && (client === pod || server === pod))
      wires.add(`${client}~${server}`);
  }
  return [...wires].sort();
}

/** Which Pods have talked to each other lately. */
import { cardOfPart, deliveryOf, SECOND_IN_US } from '../../trace/hop-search.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

const RECENT_IN_US = 30 * SECOND_IN_US;
const HOPS_MAX = 600;

/** The senders and receivers of recent requests, as the IDs of their cards. */
export function recentCallsAt(
  trace: TraceWindow,
  us: number,
): readonly (readonly [from: string, to: string])[] {
  const { hops } = trace.traffic;
  const end = countUpTo(hops, us, ({ atUs }) => atUs);
  return hops
    .slice(Math.max(0, end - HOPS_MAX), end)
    .filter(({ atUs, role, verb }) => atUs > us - RECENT_IN_US && role !== 'answer' && verb !== 'closed')
    .flatMap((hop) => deliveryOf(trace, hop) ?? [])
    .filter(({ verb }) => /^(?:A\?|[A-Z]+)$/.test(verb))
    .map(({ from, to }) => [cardOfPart(from), cardOfPart(to)] as const);
}

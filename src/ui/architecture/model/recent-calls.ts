/** Which Pods have talked to each other lately. */
import type { Pod } from '../../../kube/types/pod.ts';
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

/** The first node's Pod behind the Ingress. A layer prefers it, because it keeps its place on the map. */
export function frontPodAt(trace: TraceWindow, us: number): string | undefined {
  const nodeOf = (key: string) => (trace.objectAt(key, us)?.object as Pod | undefined)?.spec.nodeName ?? '';
  const controllers = trace.dynamicComponents
    .presentAt(us)
    .flatMap(({ id, kind }) => (kind === 'ingress' ? cardOfPart(id) : []));
  return recentCallsAt(trace, us)
    .flatMap(([from, to]) => (controllers.includes(from) && to.startsWith('pods/default/') ? to : []))
    .toSorted((a, b) => nodeOf(a).localeCompare(nodeOf(b)))[0];
}

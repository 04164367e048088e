/** The messages of a request on the network, there and back. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { RuleTraversal } from '../../../../protocol/view-state.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { messagesOf, opensOrCloses, type RequestPath } from '../../../trace/traffic/request-path.ts';
import { inOrder } from './request-course.ts';

/** One message, or those that open or close a connection together. */
export type Leg = readonly [HopEvent, ...HopEvent[]];

export const messagesOnPath = (trace: TraceWindow, { exchanges }: RequestPath): readonly HopEvent[] =>
  inOrder(exchanges.flatMap((exchange) => messagesOf(trace, exchange)));

/** A connection may close much later, so what follows the response counts only up to the `clicked` message. */
export function legsOf(trace: TraceWindow, path: RequestPath, clicked: HopEvent): readonly Leg[] {
  const lastId = Math.max(clicked.id, path.answer?.id ?? Number.POSITIVE_INFINITY);
  const legs: [HopEvent, ...HopEvent[]][] = [];
  for (const hop of messagesOnPath(trace, path).filter(({ id }) => id <= lastId)) {
    const last = legs.at(-1);
    if (last && opensOrCloses(last[0]) && opensOrCloses(hop)) last.push(hop);
    else legs.push([hop]);
  }
  return legs;
}

/** The messages that lead away from the client, without the handshake. */
export function outboundOf(legs: readonly Leg[]): readonly HopEvent[] {
  const hops = legs.flat();
  const exchangeOf = ({ exchange, id }: HopEvent) => exchange || id;
  const placeOf = (hop: HopEvent, part: string) =>
    hops
      .filter((one) => exchangeOf(one) === exchangeOf(hop))
      .flatMap(({ from, to }) => [from, to])
      .indexOf(part);
  return legs
    .map(([hop]) => hop)
    .filter((hop) => !opensOrCloses(hop) && placeOf(hop, hop.from) < placeOf(hop, hop.to));
}

/** The first leg that leaves the kernel with a changed destination. Only a connection that fails has none but its handshake. */
export function translatedLegOf(
  trace: TraceWindow,
  legs: readonly Leg[],
  { kernel, event, to, newTo }: RuleTraversal,
): Leg | undefined {
  if (to === newTo) return undefined;
  const exchange = trace.hopById(event)?.exchange;
  const own = legs.filter((leg) => leg.some((hop) => hop.from === kernel && hop.exchange === exchange));
  return own.find((leg) => outboundOf(legs).includes(leg[0])) ?? own[0];
}

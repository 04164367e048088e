/** The messages of a request on the network, there and back. */
import type { HopEvent } from '../../../../protocol/trace.ts';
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

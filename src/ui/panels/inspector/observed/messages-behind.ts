/** The messages of the panel's Trace tab. */
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { isOnNetwork } from '../../../inside/node-kernel/connections.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { requestPathOf } from '../../../trace/traffic/request-path.ts';
import { effectLines } from '../cause-chain.ts';
import { requestOfWrite } from '../versions/writes.ts';
import { messagesOnPath } from './packet-legs.ts';
import { replicationAround } from './replication.ts';
import { apiRequestOf, inOrder, requestCourseOf } from './request-course.ts';
import { whyOf, writeBehind } from './why.ts';

const EFFECTS_MAX = 12;

/** All that the event's request, in the API or on the network, or its Raft entry took. For any other event, its cause, its exchange and its first effects. */
export function messagesBehind(trace: TraceWindow, event: TraceEvent): readonly HopEvent[] {
  const own = event.kind === 'hop' ? event : undefined;
  const write = writeBehind(trace, event);
  const request = apiRequestOf(trace, event) ?? (write && requestOfWrite(trace, write));
  if (request !== undefined) return inOrder([own, ...requestCourseOf(trace, request).messages]);
  const path = own && isOnNetwork(own) ? requestPathOf(trace, own.exchange) : undefined;
  if (path !== undefined) return inOrder([own, ...messagesOnPath(trace, path)]);
  const exchange = [trace.hopById(own?.exchange ?? 0), trace.answerOf(own?.exchange ?? 0)];
  const replication = replicationAround(trace, event);
  if (replication !== undefined) return inOrder([own, ...exchange, ...replication.messages]);
  const others = [whyOf(trace, event), ...effectLines(trace, event.id, EFFECTS_MAX).events];
  return inOrder([
    own,
    // A stream was opened long before its event.
    ...(own?.role === 'event' ? [] : exchange),
    ...others.filter((other) => other?.kind === 'hop'),
  ]);
}

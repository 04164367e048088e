/** One Raft message or fsync can complete many requests, but its chain of causes leads back to one at most. */
import type { EventId } from '../../../protocol/ids.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import type { Traced } from '../../wires/etcd.ts';
import type { Message } from './raft/types.ts';
import type { EtcdState } from './types.ts';

/** The etcd request that a delivery's causes lead back to, or 0. */
export function requestBehind(delivery: Delivery): EventId {
  if (delivery.kind === 'timer') return delivery.name === 'fsync' ? (delivery.data as EventId) : 0;
  if (delivery.kind !== 'message') return 0;
  return delivery.wire === 'raft' ? ((delivery.body as Traced).tracedRequest ?? 0) : delivery.exchange;
}

/** Written out, because a spread that adds a field is much slower. */
export function tracedMessage(message: Message, tracedRequest: EventId): Required<Message & Traced> {
  return {
    type: message.type,
    to: message.to,
    from: message.from,
    term: message.term,
    logTerm: message.logTerm,
    index: message.index,
    entries: message.entries,
    commit: message.commit,
    vote: message.vote,
    snapshot: message.snapshot,
    reject: message.reject,
    rejectHint: message.rejectHint,
    context: message.context,
    responses: message.responses,
    tracedRequest,
  };
}

/** Keeps the chain through Raft if it is this request's own. Otherwise the request becomes the direct cause. */
export function onBehalfOf(request: EventId, state: EtcdState, context: Context, work: () => void): void {
  context.withCause(request === state.tracedRequest ? 0 : request, work);
}

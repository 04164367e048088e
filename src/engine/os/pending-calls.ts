/**
 * Calls to other parts that must complete, one after another, before the caller can continue. Each response
 * carries the `id` of its call.
 */
import { SmallMap } from '../../base/collections/small-map.ts';
import type { PartId, Wire } from '../../protocol/ids.ts';
import type { Context, Delivery } from '../sim/part.ts';

export interface CallSpec {
  readonly to: PartId;
  readonly wire: Wire;
  readonly verb: string;
  readonly label: string;
  /** Without its `id`. */
  readonly body: object;
  /** The asker's own work before. */
  readonly afterInUs: number;
}

/** `then`: the asker's own note of what it was for, plain data. */
interface PendingCall<T> {
  readonly peer: PartId;
  /** The first of them is under way. */
  readonly asks: readonly CallSpec[];
  readonly subject: string;
  readonly then: T;
}

export interface PendingCalls<T> {
  readonly next: number;
  readonly open: SmallMap<number, PendingCall<T>>;
}

export const noPendingCalls = <T>(): PendingCalls<T> => ({ next: 1, open: SmallMap.empty() });

function ask<T>(
  pendingCalls: PendingCalls<T>,
  pendingCall: PendingCall<T>,
  context: Context,
): PendingCalls<T> {
  const [first] = pendingCall.asks;
  if (first === undefined) return pendingCalls;
  const { to, wire, verb, label, body, afterInUs } = first;
  const id = pendingCalls.next;
  context.send({
    to,
    wire,
    verb,
    label,
    body: { ...body, id },
    role: 'request',
    subject: pendingCall.subject === '' ? undefined : pendingCall.subject,
    afterInUs: context.work(afterInUs),
  });
  return { next: id + 1, open: pendingCalls.open.with(id, { ...pendingCall, peer: to }) };
}

/** Begins to ask; there is something to be asked. */
export const beginPendingCall = <T>(
  pendingCalls: PendingCalls<T>,
  asks: readonly CallSpec[],
  subject: string,
  then: T,
  context: Context,
): PendingCalls<T> => ask(pendingCalls, { peer: '', asks, subject, then }, context);

export interface CompletedCall<T> {
  readonly then: T;
  /** The last answer; null when nobody was there to give it, or left before. */
  readonly answer: unknown;
}

/** Whether an answer lets the errand go on. */
type IsWell = (answer: unknown) => boolean;

/** Takes what concerns errands: an answer, a refusal, the end of a peer. `over` are those that need nothing more, or cannot be done. */
export function handlePendingCalls<T>(
  pendingCalls: PendingCalls<T>,
  delivery: Delivery,
  isWell: IsWell,
  context: Context,
): { readonly pendingCalls: PendingCalls<T>; readonly over: readonly CompletedCall<T>[] } {
  if (delivery.kind === 'reset') return lost(pendingCalls, delivery.peer);
  if (delivery.kind !== 'message' && delivery.kind !== 'refused') return { pendingCalls, over: [] };
  const { id } = delivery.body as { readonly id: number };
  const pendingCall = pendingCalls.open.get(id);
  if (pendingCall === undefined) return { pendingCalls, over: [] };
  const rest = { ...pendingCalls, open: pendingCalls.open.without(id) };
  const answer = delivery.kind === 'message' ? delivery.body : null;
  const left = pendingCall.asks.slice(1);
  if (answer === null || !isWell(answer) || left.length === 0)
    return { pendingCalls: rest, over: [{ then: pendingCall.then, answer }] };
  return { pendingCalls: ask(rest, { ...pendingCall, asks: left }, context), over: [] };
}

function lost<T>(pendingCalls: PendingCalls<T>, peer: PartId): ReturnType<typeof handlePendingCalls<T>> {
  const gone = [...pendingCalls.open].filter(([, pendingCall]) => pendingCall.peer === peer);
  const open = gone.reduce((left, [id]) => left.without(id), pendingCalls.open);
  return {
    pendingCalls: { ...pendingCalls, open },
    over: gone.map(([, { then }]) => ({ then, answer: null })),
  };
}

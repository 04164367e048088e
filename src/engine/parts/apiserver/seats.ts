/** Seats of the priority levels and the queues before them. Models flowcontrol's fair queuing with one queue a user. */
import { cachedObjects } from './caches.ts';
import { queueLimitOf, seatsOf } from './priority-levels.ts';
import type { Call, Draft } from './types.ts';

export function hasSeat(draft: Draft, level: string): boolean {
  return seatedOn(draft, level) < seatsOf(cachedObjects(draft), level);
}

/** Whether a request that finds no seat may not even wait: its level refuses, or too many wait there. */
export function isQueueFull(draft: Draft, level: string): boolean {
  const limit = queueLimitOf(cachedObjects(draft), level);
  return draft.queued.length >= limit && draft.queued.filter((call) => call.level === level).length >= limit;
}

function seatedOn(draft: Draft, level: string): number {
  return draft.seats.get(level) ?? 0;
}

export function takeSeat(draft: Draft, level: string): void {
  draft.seats = draft.seats.with(level, seatedOn(draft, level) + 1);
}

export function freeSeat(draft: Draft, level: string): void {
  draft.seats = draft.seats.with(level, Math.max(0, seatedOn(draft, level) - 1));
}

/**
 * The next request of a level that gets a free seat, taken out of the queue: that of the user who sits on the fewest seats, so that one
 * who asks a lot does not hold up the others; of one user's, the oldest.
 */
export function admitQueued(draft: Draft, level: string): Call | undefined {
  if (draft.queued.length === 0 || !hasSeat(draft, level)) return undefined;
  const sitting = new Map<string, number>();
  for (const { call } of draft.flights)
    if (call.level === level) sitting.set(call.user.name, (sitting.get(call.user.name) ?? 0) + 1);
  let best = -1;
  let fewest = Number.POSITIVE_INFINITY;
  // When a thousand nodes start, thousands wait; one of the first has no seat at all, and nobody can have fewer.
  for (let at = 0; at < draft.queued.length && fewest > 0; at += 1) {
    const call = draft.queued[at] as Call;
    const seats = call.level === level ? (sitting.get(call.user.name) ?? 0) : fewest;
    if (seats < fewest) [best, fewest] = [at, seats];
  }
  const call = draft.queued[best];
  if (call !== undefined) draft.queued = draft.queued.toSpliced(best, 1);
  return call;
}

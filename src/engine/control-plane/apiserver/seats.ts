/** Seats of the priority levels and the queues before them. Models flowcontrol's fair queuing with one queue a user. */
import { appended } from '../../../base/collections/appended.ts';
import { type Status, tooManyRequests } from '../../../kube/api/status.ts';
import { cachedObjects } from './caches.ts';
import { queueLimitOf, seatsOf } from './priority-levels.ts';
import type { Call, Draft } from './types.ts';

export function hasSeat(draft: Draft, level: string): boolean {
  return seatedOn(draft, level) < seatsOf(cachedObjects(draft), level);
}

/** Whether a request that finds no seat may not even wait: its level refuses, or too many wait there. */
export function isQueueFull(draft: Draft, level: string): boolean {
  return queueOf(draft, level).length >= queueLimitOf(cachedObjects(draft), level);
}

function queueOf(draft: Draft, level: string): readonly Call[] {
  return draft.queued.get(level) ?? [];
}

function setQueue(draft: Draft, level: string, calls: readonly Call[]): void {
  draft.queued = calls.length === 0 ? draft.queued.without(level) : draft.queued.with(level, calls);
}

export function enqueue(draft: Draft, call: Call): void {
  setQueue(draft, call.level, appended(queueOf(draft, call.level), call));
}

/** A client has gone: its requests wait no longer. */
export function dropQueued(draft: Draft, client: string): void {
  for (const [level, calls] of draft.queued)
    setQueue(
      draft,
      level,
      calls.filter((call) => call.client !== client),
    );
}

/** A quarter of the minute that a request has. Models getRequestWaitContext of server/filters/priority-and-fairness.go. */
const WAIT_MAX_IN_US = 15_000_000;

/** Takes out the requests that have waited too long. */
export function takeOverdue(draft: Draft, nowUs: number): readonly Call[] {
  const isOverdue = (call: Call) => call.receivedAtUs + WAIT_MAX_IN_US <= nowUs;
  return [...draft.queued].flatMap(([level, calls]) => {
    const overdue = calls.filter(isOverdue);
    if (overdue.length > 0)
      setQueue(
        draft,
        level,
        calls.filter((call) => !isOverdue(call)),
      );
    return overdue;
  });
}

export const noSeat = (): Status => tooManyRequests('Too many requests, please try again later.', 1);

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
  const queue = draft.queued.get(level);
  if (queue === undefined || !hasSeat(draft, level)) return undefined;
  const sitting = new Map<string, number>();
  for (const { call } of draft.flights)
    if (call.level === level) sitting.set(call.user.name, (sitting.get(call.user.name) ?? 0) + 1);
  let best = 0;
  let fewest = Number.POSITIVE_INFINITY;
  // When a thousand nodes start, thousands wait; one of the first has no seat at all, and nobody can have fewer.
  for (let at = 0; at < queue.length && fewest > 0; at += 1) {
    const seats = sitting.get((queue[at] as Call).user.name) ?? 0;
    if (seats < fewest) [best, fewest] = [at, seats];
  }
  setQueue(draft, level, queue.toSpliced(best, 1));
  return queue[best];
}

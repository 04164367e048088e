/**
 * Requeues the waiting Pods that a cluster event may help. Models scheduling_queue.go
 * MoveAllToActiveOrBackoffQueue.
 */
import { appended } from '../../../base/collections/appended.ts';
import type { Context } from '../../sim/part.ts';
import { isPreempting } from './evictions.ts';
import type { ClusterEvent } from '../../../scheduling/framework/framework.ts';
import { listersOf } from './informers.ts';
import { profileFor } from './profiles.ts';
import { isGated, requeue } from './queue.ts';
import { eventMayHelp } from './queueing-hints.ts';
import { draftOf, type SchedulerState } from './types.ts';

/** Wakes the waiting Pods that the event may help; the one in its cycle did not see it and is asked when it fails. */
export function requeueOnEvent(state: SchedulerState, event: ClusterEvent, context: Context): SchedulerState {
  const { cycle } = state;
  if (cycle === null && state.queue.unschedulable.size === 0) return state;
  const next = draftOf(state);
  if (cycle !== null) {
    const { queued, decision, value, points } = cycle;
    next.cycle = { queued, decision, value, points, missed: appended(cycle.missed, event) };
  }
  if (state.queue.unschedulable.size > 0) {
    const listers = listersOf(state.informers);
    for (const queued of state.queue.unschedulable.values()) {
      if (isGated(queued) || isPreempting(state, queued.info.key)) continue;
      if (eventMayHelp(profileFor(state, queued.info.pod), queued, event, listers))
        next.queue = requeue(next.queue, { ...queued, cause: context.cause }, context.nowUs);
    }
  }
  return next;
}

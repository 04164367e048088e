/** When the scheduler or a kubelet learns of a change to a Pod. */
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { blockerAt } from './blockers.ts';
import type { Arrival, MotionSpan } from './motion.ts';

/**
 * `reaction` is the first thing that `part` does about the change. If a fault kept the watch event from it,
 * the change arrives just before that.
 */
export function arrivalAt(
  trace: TraceWindow,
  part: PartId,
  hops: readonly HopEvent[],
  reaction: { readonly atUs: number; readonly id: EventId } | undefined,
): (MotionSpan & Arrival) | undefined {
  const [name, node = ''] = part.split('/');
  const watch = hops.find(({ role, wire, to }) => role === 'event' && wire !== 'cri' && to === part);
  const isOnTime =
    watch !== undefined &&
    watch.atUs <= (reaction?.atUs ?? watch.atUs) &&
    blockerAt(trace, watch.dueAtUs, [name === 'kubelet' ? name : 'scheduler'], node) === undefined;
  if (isOnTime) return { fromUs: watch.atUs, untilUs: watch.dueAtUs, event: watch.id, isLate: false };
  return reaction && { fromUs: reaction.atUs, untilUs: reaction.atUs, event: reaction.id, isLate: true };
}

/**
 * Which waiting Pods an event may help: only those whose refusing plugins wait for something of that kind, and would now perhaps say otherwise.
 * Models backend/queue scheduling_queue.go isPodWorthRequeuing.
 */
import type { ClusterEvent, Listers } from './framework.ts';
import type { Profile } from './profile.ts';
import { GATES, isGated, type QueuedPod } from './queue.ts';

export function eventMayHelp(
  { filters }: Profile,
  { info, rejectors }: Pick<QueuedPod, 'info' | 'rejectors'>,
  event: ClusterEvent,
  listers: Listers,
): boolean {
  // No plugin's word: whatever went wrong may be over.
  if (rejectors.length === 0) return true;
  if (rejectors.includes(GATES)) return event.on === 'itself' && !isGated({ info });
  return filters.some(({ name, mayHelp }) => rejectors.includes(name) && mayHelp(info, event, listers));
}

/**
 * Which waiting Pods an event may help: only those whose refusing plugins wait for something of that kind, and would now perhaps say otherwise.
 * Models backend/queue scheduling_queue.go isPodWorthRequeuing.
 */
import { jsonEqual } from '../../../kube/json/value.ts';
import { isUserPlugin } from '../../../protocol/addons/scheduler-plugins.ts';
import type { ClusterEvent, Listers } from '../../../scheduling/framework/framework.ts';
import type { Profile } from '../../../scheduling/framework/profile.ts';
import { GATES, isGated, type QueuedPod } from './queue.ts';

/** A user's plugin registers no events, so it gets all of them, except for the scheduler's own report of the failure. */
function isOwnStatusUpdate(event: ClusterEvent): boolean {
  if (event.on !== 'itself') return false;
  const [old, now] = [event.old, event.now].map(({ spec, metadata }) => [
    spec,
    metadata.labels,
    metadata.annotations,
  ]);
  return jsonEqual(old, now);
}

export function eventMayHelp(
  { filters }: Profile,
  { info, rejectors }: Pick<QueuedPod, 'info' | 'rejectors'>,
  event: ClusterEvent,
  listers: Listers,
): boolean {
  // No plugin's word: whatever went wrong may be over.
  if (rejectors.length === 0) return true;
  if (rejectors.includes(GATES)) return event.on === 'itself' && !isGated({ info });
  if (rejectors.some(isUserPlugin) && !isOwnStatusUpdate(event)) return true;
  return filters.some(({ name, mayHelp }) => rejectors.includes(name) && mayHelp(info, event, listers));
}

import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { useAtPlayhead, useSessionState } from '../session/hooks.ts';
import { isLivePlace } from '../session/place.ts';

/** Whether `key` is a Pod whose path can be played here. The scheduler must have seen it. */
export function useHasPath(key: string): boolean {
  const isFree = useSessionState(({ place, compare }) => isLivePlace(place) && compare === null);
  const isScheduled = useAtPlayhead((trace, us) => {
    const first = key.startsWith('pods/') ? schedulingCyclesOf(trace, key)[0] : undefined;
    return first !== undefined && first.decision.startedAtUs <= us;
  });
  return isFree && isScheduled;
}

/** The profile that handles a Pod. All profiles of a scheduler share its queue and its cache. */
import type { Pod } from '../../../kube/types/pod.ts';
import { schedulerNameOf } from '../../../protocol/scheduler-names.ts';
import { defaultProfile, type Profile, profileOf } from '../../../scheduling/framework/profile.ts';
import type { SeriesRecorder } from '../../client-go/event-series-recorder.ts';
import type { SchedulerState } from './types.ts';

/** -1 if the Pod is for another scheduler. */
export function profileIndexOf({ config }: SchedulerState, pod: Pod): number {
  const name = schedulerNameOf(pod);
  return config.profiles.findIndex(({ schedulerName }) => schedulerName === name);
}

export function profileFor(state: SchedulerState, pod: Pod): Profile {
  const config = state.config.profiles[profileIndexOf(state, pod)];
  return config === undefined ? defaultProfile : profileOf(config);
}

/** Events name the profile as their source. */
export function recorderFor({ recorder, config }: SchedulerState, schedulerName: string): SeriesRecorder {
  if (recorder.controller === schedulerName) return recorder;
  return { ...recorder, controller: schedulerName, instance: `${schedulerName}-${config.hostname}` };
}

/** Reads the profiles of a cluster's schedulers from their view states. */
import { memoizeRecent } from '../base/collections/memo.ts';
import type { PartId } from '../protocol/ids.ts';
import type { SchedulerProfile } from '../protocol/scheduler-profile.ts';
import type { ViewState } from '../protocol/view-state.ts';
import { BUILT_IN_PROFILES } from './config/built-in-profiles.ts';
import { type Profile, profileOf } from './framework/profile.ts';

const byName = memoizeRecent(
  4,
  (json: string): ReadonlyMap<string, Profile> =>
    new Map(
      (JSON.parse(json) as SchedulerProfile[]).map((config) => [config.schedulerName, profileOf(config)]),
    ),
);

const profilesIn = (state: ViewState | undefined): readonly SchedulerProfile[] =>
  state?.detail.kind === 'kube-scheduler' ? state.detail.profiles : [];

/** Not while it waits for its Lease or for its caches. */
const isScheduling = (state: ViewState | undefined): boolean =>
  state?.detail.kind === 'kube-scheduler' && state.status !== 'pending';

/**
 * By scheduler name. Equal profiles give the same map. If the control plane's scheduler is down, it is expected back
 * with the built-in profiles, so that a Pod's `schedulerName` is not blamed for the outage.
 */
export function runningProfiles(
  parts: readonly PartId[],
  viewStateOf: (part: PartId) => ViewState | undefined,
): ReadonlyMap<string, Profile> {
  const statesOf = (prefix: string) =>
    parts.filter((part) => part.startsWith(prefix)).map((part) => viewStateOf(part));
  const replicas = statesOf('kube-scheduler/').filter((state) => profilesIn(state).length > 0);
  const main = replicas.find(isScheduling) ?? replicas[0];
  const inPods = statesOf('process/').filter(isScheduling).flatMap(profilesIn);
  return byName(JSON.stringify([...inPods, ...(main ? profilesIn(main) : BUILT_IN_PROFILES)]));
}

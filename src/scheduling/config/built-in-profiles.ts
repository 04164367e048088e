import { PACKING_SCHEDULER } from '../../protocol/scheduler-names.ts';
import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import { defaultProfile } from '../framework/profile.ts';

/** Either can outweigh a small difference in utilization. */
const DISABLED = ['NodeResourcesBalancedAllocation', 'ImageLocality'];

/** Prefers the fullest node. A Pod's own preferences and spread constraints still apply. */
const PACKING_PROFILE: SchedulerProfile = {
  schedulerName: PACKING_SCHEDULER,
  scorers: defaultProfile.scorers
    .filter(({ name }) => !DISABLED.includes(name))
    .map(({ name, weight }) => ({ name, weight })),
  pluginConfig: [
    { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } },
    { name: 'PodTopologySpread', args: { defaultingType: 'List' } },
  ],
};

/** With kubeadm, the static Pod's flags decide instead. */
export const BUILT_IN_PROFILES: readonly SchedulerProfile[] = [defaultProfile.config, PACKING_PROFILE];

import { memoizeByIdentity } from '../../base/collections/memo.ts';
import { DEFAULT_SCHEDULER } from '../../protocol/scheduler-names.ts';
import type { SchedulerProfile } from '../../protocol/scheduler-profile.ts';
import type { SchedulerDetail } from '../../protocol/view-state.ts';
import type { FilterPlugin, ScorePlugin } from './framework.ts';
import { argsOf, type PluginArgs } from './plugin-args.ts';
import { imageLocality } from './plugins/image-locality.ts';
import { interPodAffinityFilter, interPodAffinityScore } from './plugins/inter-pod-affinity.ts';
import { nodeAffinityFilter, nodeAffinityScore } from './plugins/node-affinity.ts';
import { nodeDeclaredFeatures } from './plugins/node-declared-features.ts';
import { nodeName } from './plugins/node-name.ts';
import { nodePorts } from './plugins/node-ports.ts';
import { nodeResourcesBalancedAllocation } from './plugins/node-resources-balanced-allocation.ts';
import { nodeResourcesFitFilter, nodeResourcesFitScore } from './plugins/node-resources-fit.ts';
import { nodeUnschedulable } from './plugins/node-unschedulable.ts';
import { nodeVolumeLimits } from './plugins/node-volume-limits.ts';
import { podTopologySpreadFilter, podTopologySpreadScore } from './plugins/pod-topology-spread.ts';
import { taintTolerationFilter, taintTolerationScore } from './plugins/taint-toleration.ts';
import { volumeBindingFilter, volumeBindingScore } from './plugins/volume-binding.ts';
import { volumeRestrictions } from './plugins/volume-restrictions.ts';
import { volumeZone } from './plugins/volume-zone.ts';

/** The plugins of a profile, made with its arguments. */
export interface Profile {
  readonly config: SchedulerProfile;
  /** The first that refuses a node ends the matter for it. */
  readonly filters: readonly FilterPlugin[];
  readonly postFilters: readonly string[];
  readonly scorers: readonly ScorePlugin[];
}

/** Models apis/config/v1 default_plugins.go. */
function defaultPlugins(args: PluginArgs): Pick<Profile, 'filters' | 'scorers'> {
  return {
    filters: [
      nodeUnschedulable,
      nodeName,
      taintTolerationFilter,
      nodeAffinityFilter(args.NodeAffinity),
      nodePorts,
      nodeResourcesFitFilter(args.NodeResourcesFit),
      volumeRestrictions,
      nodeVolumeLimits,
      volumeBindingFilter,
      volumeZone,
      podTopologySpreadFilter(args.PodTopologySpread),
      interPodAffinityFilter,
      nodeDeclaredFeatures,
    ],
    scorers: [
      taintTolerationScore,
      nodeAffinityScore(args.NodeAffinity),
      nodeResourcesFitScore(args.NodeResourcesFit),
      volumeBindingScore,
      podTopologySpreadScore(args.PodTopologySpread),
      interPodAffinityScore(args.InterPodAffinity),
      nodeResourcesBalancedAllocation(args.NodeResourcesBalancedAllocation),
      imageLocality,
    ],
  };
}

const POST_FILTERS = ['DynamicResources', 'DefaultPreemption'];

/** Plugins that are not modelled, such as DynamicResources, are left out. */
export const profileOf = memoizeByIdentity((config: SchedulerProfile): Profile => {
  const { filters, scorers } = defaultPlugins(argsOf(config.pluginConfig ?? []));
  return {
    config,
    filters: config.filters?.flatMap((name) => filters.filter((plugin) => plugin.name === name)) ?? filters,
    postFilters: config.postFilters ?? POST_FILTERS,
    scorers:
      config.scorers?.flatMap(({ name, weight }) =>
        scorers.filter((plugin) => plugin.name === name).map((plugin) => ({ ...plugin, weight })),
      ) ?? scorers,
  };
});

export const defaultProfile = profileOf({ schedulerName: DEFAULT_SCHEDULER });

/** Filters without a PreFilter. */
const ALWAYS_FILTER: ReadonlySet<string> = new Set(['NodeUnschedulable', 'NodeName', 'TaintToleration']);
const NORMALIZED = ['TaintToleration', 'NodeAffinity', 'PodTopologySpread', 'InterPodAffinity'];

/** The plugins at each extension point, for the X-ray. */
export const extensionPointsOf = memoizeByIdentity(
  ({ filters, postFilters, scorers }: Profile): SchedulerDetail['profile'] => [
    { point: 'PreEnqueue', plugins: ['SchedulingGates'] },
    { point: 'QueueSort', plugins: ['PrioritySort'] },
    {
      point: 'PreFilter',
      plugins: filters.map(({ name }) => name).filter((name) => !ALWAYS_FILTER.has(name)),
    },
    { point: 'Filter', plugins: filters.map(({ name }) => name) },
    { point: 'PostFilter', plugins: postFilters.filter((name) => name === 'DefaultPreemption') },
    {
      point: 'PreScore',
      plugins: scorers.map(({ name }) => name).filter((name) => name !== 'ImageLocality'),
    },
    {
      point: 'Score',
      plugins: scorers.map(({ name, weight }) => (weight === 1 ? name : `${name} ×${weight}`)),
    },
    {
      point: 'NormalizeScore',
      plugins: scorers.map(({ name }) => name).filter((name) => NORMALIZED.includes(name)),
    },
    { point: 'Reserve', plugins: [] },
    { point: 'Permit', plugins: [] },
    { point: 'WaitOnPermit', plugins: [] },
    { point: 'PreBind', plugins: [] },
    { point: 'Bind', plugins: ['DefaultBinder'] },
    { point: 'PostBind', plugins: [] },
  ],
);

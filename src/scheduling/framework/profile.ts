import type { FilterPlugin, ScorePlugin } from './framework.ts';
import { argsOf, type PluginArgs, type PluginConfig } from './plugin-args.ts';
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

/** The plugins of a profile, made with its arguments. Which they are, their order and their weights are the same in all. */
export interface Profile {
  /** The first that refuses a node ends the matter for it. */
  readonly filters: readonly FilterPlugin[];
  readonly scorers: readonly ScorePlugin[];
}

function createProfile(args: PluginArgs): Profile {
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

/** The default profile. Models apis/config/v1 default_plugins.go. */
export const defaultProfile = createProfile({});

const profiles = new WeakMap<readonly PluginConfig[], Profile>();

/** The profile with the arguments of a `pluginConfig`; the same one for the same list. */
export function profileOf(pluginConfig: readonly PluginConfig[] | undefined): Profile {
  if (pluginConfig === undefined) return defaultProfile;
  const known = profiles.get(pluginConfig) ?? createProfile(argsOf(pluginConfig));
  profiles.set(pluginConfig, known);
  return known;
}

/** Filters without a PreFilter. */
const ALWAYS_FILTER: ReadonlySet<string> = new Set(['NodeUnschedulable', 'NodeName', 'TaintToleration']);

/** Extension point → default plugins, for the picture. */
export const extensionPoints: readonly { readonly point: string; readonly plugins: readonly string[] }[] = [
  { point: 'PreEnqueue', plugins: ['SchedulingGates'] },
  { point: 'QueueSort', plugins: ['PrioritySort'] },
  {
    point: 'PreFilter',
    plugins: defaultProfile.filters.map(({ name }) => name).filter((name) => !ALWAYS_FILTER.has(name)),
  },
  { point: 'Filter', plugins: defaultProfile.filters.map(({ name }) => name) },
  { point: 'PostFilter', plugins: ['DefaultPreemption'] },
  {
    point: 'PreScore',
    plugins: defaultProfile.scorers.map(({ name }) => name).filter((name) => name !== 'ImageLocality'),
  },
  {
    point: 'Score',
    plugins: defaultProfile.scorers.map(({ name, weight }) => (weight === 1 ? name : `${name} ×${weight}`)),
  },
  {
    point: 'NormalizeScore',
    plugins: ['TaintToleration', 'NodeAffinity', 'PodTopologySpread', 'InterPodAffinity'],
  },
  { point: 'Reserve', plugins: [] },
  { point: 'Permit', plugins: [] },
  { point: 'WaitOnPermit', plugins: [] },
  { point: 'PreBind', plugins: [] },
  { point: 'Bind', plugins: ['DefaultBinder'] },
  { point: 'PostBind', plugins: [] },
];

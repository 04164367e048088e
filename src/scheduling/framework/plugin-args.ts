/** What a profile may set of its plugins. Models apis/config/v1 types_pluginargs.go, as it stands under `pluginConfig` of a KubeSchedulerConfiguration. */
import type { Affinity, TopologySpreadConstraint } from '../../kube/types/pod.ts';
import type { PluginConfig } from '../../protocol/scheduler-profile.ts';

export interface ResourceSpec {
  readonly name: string;
  readonly weight?: number;
}

/** `utilization` in percent, `score` from 0 to 10. */
export interface ShapePoint {
  readonly utilization: number;
  readonly score: number;
}

export interface ScoringStrategy {
  readonly type?: string;
  readonly resources?: readonly ResourceSpec[];
  readonly requestedToCapacityRatio?: { readonly shape?: readonly ShapePoint[] };
}

export interface PluginArgs {
  readonly NodeAffinity?: { readonly addedAffinity?: NonNullable<Affinity['nodeAffinity']> };
  readonly NodeResourcesFit?: {
    readonly ignoredResources?: readonly string[];
    readonly ignoredResourceGroups?: readonly string[];
    readonly scoringStrategy?: ScoringStrategy;
  };
  readonly NodeResourcesBalancedAllocation?: { readonly resources?: readonly ResourceSpec[] };
  readonly PodTopologySpread?: {
    readonly defaultConstraints?: readonly TopologySpreadConstraint[];
    /** `System` (the default) or `List`. */
    readonly defaultingType?: string;
  };
  readonly InterPodAffinity?: {
    readonly hardPodAffinityWeight?: number;
    readonly ignorePreferredTermsOfExistingPods?: boolean;
  };
}

export function argsOf(pluginConfig: readonly PluginConfig[]): PluginArgs {
  return Object.fromEntries(pluginConfig.map(({ name, args }) => [name, args ?? {}]));
}

/** One entry of `pluginConfig`. */
export interface PluginConfig {
  readonly name: string;
  readonly args?: object;
}

export interface WeightedPlugin {
  readonly name: string;
  readonly weight: number;
}

/** A profile of a KubeSchedulerConfiguration, with its `plugins` resolved into ordered lists. An absent field has the default. */
export interface SchedulerProfile {
  readonly schedulerName: string;
  readonly filters?: readonly string[];
  readonly postFilters?: readonly string[];
  readonly scorers?: readonly WeightedPlugin[];
  readonly pluginConfig?: readonly PluginConfig[];
  readonly percentageOfNodesToScore?: number;
}

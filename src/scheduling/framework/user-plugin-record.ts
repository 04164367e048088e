import type { SortedMap } from '../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { PluginPoint, UserPlugins } from '../../protocol/addons/scheduler-plugins.ts';

/** What a decision with the user's plugins depends on, besides the snapshot. */
export interface PluginEnvironment {
  /** The ConfigMaps that hold the plugins. They run in the order of their names. */
  readonly configMaps: SortedMap<KubeObject>;
  /** The store of the Pod informer. */
  readonly pods: SortedMap<Pod>;
  readonly nowInMs: number;
  readonly seed: number;
}

export interface UserPluginRecord extends UserPlugins {
  readonly env: PluginEnvironment;
  /** The time that slow code adds to `filter` and `score`. */
  readonly delaysInUs: Readonly<Record<string, number>>;
  /** Set if a plugin ended the attempt with an error. */
  readonly failedAt?: PluginPoint;
}

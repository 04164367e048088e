import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { TokenBucket } from '../../../client-go/rate-limiter.ts';
import { NO_PODS_ON_NODES, type PodsOnNodes } from '../pods-on-nodes.ts';

/** When a node last gave a sign of life, and which one. Models nodeHealthData. */
export interface NodeHealth {
  /** The monitor's own time at which it saw the sign: clocks of nodes are not to be trusted. */
  readonly probeUs: number;
  /** lastHeartbeatTime of the condition Ready; empty while the node has none. */
  readonly heartbeat: string;
  /** renewTime of its Lease. */
  readonly renewTime: string;
}

export type ZoneState = 'Initial' | 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** The nodes of one failure zone: how many of them may lose their Pods, and how fast. */
export interface Zone {
  readonly state: ZoneState;
  /** Nodes that are tainted a second; 0 = none. */
  readonly qps: number;
  readonly bucket: TokenBucket;
  /** Nodes that wait for their NoExecute taint, first in first out. */
  readonly waiting: readonly string[];
}

export interface NodeLifecycleMemory {
  readonly pods: PodsOnNodes;
  readonly health: SortedMap<NodeHealth>;
  /** UIDs of the nodes that were said to be registered. */
  readonly known: SortedMap<string>;
  readonly zones: SortedMap<Zone>;
  /** Pods that are still to be marked not ready, by node. */
  readonly unmarked: SortedMap<readonly string[]>;
}

export const EMPTY_MEMORY: NodeLifecycleMemory = {
  pods: NO_PODS_ON_NODES,
  health: SortedMap.empty(),
  known: SortedMap.empty(),
  zones: SortedMap.empty(),
  unmarked: SortedMap.empty(),
};

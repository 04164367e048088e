import type { PartId } from '../../../protocol/ids.ts';
import type { SortedMap } from '../../../base/collections/sorted-map.ts';

export interface LoadBalancerConfig {
  readonly id: PartId;
  /** The kube-apiservers behind it, in the order in which they get connections. */
  readonly servers: readonly PartId[];
}

export interface LoadBalancerState {
  /** Servers by their client. */
  readonly connections: SortedMap<PartId>;
  /** Place in the list of servers from which the next one is looked for. */
  readonly turn: number;
}

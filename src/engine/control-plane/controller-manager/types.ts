import type { PartId } from '../../../protocol/ids.ts';
import type { InformerSet } from '../../client-go/informer.ts';
import type { ElectionState } from '../../client-go/lease-election.ts';
import type { LoopState } from '../../client-go/reconcile.ts';
import type { CloudConfig } from './service-lb/cloud.ts';

export interface ControllerManagerConfig {
  /** `kube-controller-manager/cp-1` */
  readonly id: PartId;
  /** `cp-1` */
  readonly machine: string;
  readonly apiserver: PartId;
  /** Requests a second and burst of each controller's client; defaults 20 and 30. */
  readonly qps?: number;
  readonly burst?: number;
  /** What the cluster runs on, where that is a cloud: without one, Services of type LoadBalancer wait for ever. */
  readonly cloud?: CloudConfig;
  /** What nodes that bring no range for their Pods get theirs from, such as `10.244.0.0/16`; left out: they get none. */
  readonly clusterCidr?: string;
  /** Which controllers run, by what their Events say they come from (--controllers); left out: all. */
  readonly controllers?: readonly string[];
}

export interface ControllerManagerState {
  readonly config: ControllerManagerConfig;
  readonly informers: InformerSet;
  readonly election: ElectionState;
  /** In the order of `controllers`. */
  readonly loops: readonly LoopState[];
}

import type { PartId } from '../../../protocol/ids.ts';

export type NodeKind =
  | 'kubectl'
  | 'kube-apiserver'
  | 'etcd'
  | 'kube-scheduler'
  | 'kube-controller-manager'
  | 'machine'
  /** People outside, and the Service that they ask: on the map while requests come. */
  | 'clients'
  | 'service'
  /** Where the dashboard's page is open; only worlds with a dashboard have one. */
  | 'browser';

/** A card: one part, several replicas of one part, or one machine with what runs on it. */
export interface GraphNode {
  readonly id: string;
  readonly kind: NodeKind;
  readonly title: string;
  readonly parts: readonly PartId[];
  /** Machines its parts stand on, in roster order. */
  readonly machines: readonly string[];
  /** True for the one card that stands for all machines that have none of their own. */
  readonly rest: boolean;
}

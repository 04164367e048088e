import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { SortedMap } from '../../base/collections/sorted-map.ts';
import type { FilterVerdict } from '../../protocol/view-state.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';

/** Why a node is refused. `resolvable`: evicting Pods might help, so preemption looks at the node. Models framework.Status. */
export interface Rejection {
  readonly resolvable: boolean;
  readonly reasons: readonly string[];
  /** Set if a user's plugin has not worded the reason itself. */
  readonly own?: Pick<FilterVerdict, 'isUnexplained' | 'error'> | undefined;
}

/** What plugins look up besides nodes and Pods, by `namespace/name`. Models the listers of the shared informers. */
export interface Listers {
  readonly namespaces: SortedMap<KubeObject>;
  readonly services: SortedMap<KubeObject>;
  readonly replicationControllers: SortedMap<KubeObject>;
  readonly replicaSets: SortedMap<KubeObject>;
  readonly statefulSets: SortedMap<KubeObject>;
  /** PodDisruptionBudgets. */
  readonly budgets: SortedMap<KubeObject>;
  /** PersistentVolumeClaims, PersistentVolumes, StorageClasses and CSINodes. */
  readonly claims: SortedMap<KubeObject>;
  readonly volumes: SortedMap<KubeObject>;
  readonly storageClasses: SortedMap<KubeObject>;
  readonly csiNodes: SortedMap<KubeObject>;
}

/** The cluster as one cycle sees it. */
export interface Snapshot {
  readonly nodes: readonly NodeInfo[];
  /** Image name → how many nodes have it. */
  readonly imageNodes: ReadonlyMap<string, number>;
  /** How many Pods on nodes have any terms of affinity: mostly none, and then no node need be looked through. */
  readonly podsWithAffinity: number;
  /** False when no node has the label of a zone. */
  readonly hasZones: boolean;
  readonly listers: Listers;
  /** Node → Pods that room was made for there, but that are not on it yet. */
  readonly nominated: ReadonlyMap<string, readonly PodInfo[]>;
}

/** PreFilter found out that no node will do, whatever it is like. */
export interface PreFilterRefusal {
  readonly refused: string;
}

/** What a plugin that is made ready may say of itself, so that nodes which did not change are not asked again. After framework.SignPlugin. */
interface Signed {
  /** All that its answers hang on besides the node, as a text. Left out: every node is asked for every Pod. */
  readonly signature?: string | undefined;
}

/** A filter made ready for one Pod: what PreFilter worked out, and Filter with it. */
export interface NodeFilter extends Signed {
  /** The only nodes that come into question; left out: all. */
  readonly only?: readonly string[];
  /** Null = the node fits. */
  check(node: NodeInfo): Rejection | null;
  /** The same filter with that Pod on the node as well (1), or no more (-1). Left out: the node says it all. Models PreFilterExtensions. */
  changed?(
    other: PodInfo,
    node: NodeInfo,
    by: 1 | -1,
    /** The caller is done with this filter, so its state need not be copied. */
    isDiscarded?: boolean,
  ): NodeFilter;
}

/** Something changed that a waiting Pod may have waited for. `old` is null for what came, `now` for what went. Models framework.ClusterEvent. */
export type ClusterEvent =
  | { readonly on: 'node'; readonly old: Node | null; readonly now: Node | null }
  /** A Pod that has a node. */
  | { readonly on: 'pod'; readonly old: Pod | null; readonly now: Pod | null }
  | {
      readonly on: 'storage';
      readonly kind: 'claim' | 'volume' | 'class' | 'csiNode';
      readonly old: KubeObject | null;
      readonly now: KubeObject | null;
    }
  /** The waiting Pod itself. */
  | { readonly on: 'itself'; readonly old: Pod; readonly now: Pod };

export interface FilterPlugin {
  readonly name: string;
  /** Null = Skip: there is nothing to filter for this Pod. */
  prepare(pod: PodInfo, snapshot: Snapshot): NodeFilter | PreFilterRefusal | null;
  /** Whether a Pod that this plugin refused is worth another try after the event. Models EventsToRegister with its QueueingHintFn. */
  mayHelp(pod: PodInfo, event: ClusterEvent, listers: Listers): boolean;
}

/** A scorer made ready for one Pod and the nodes that fit. Scores are integers, 0 to 100 after normalisation. */
export interface NodeScorer extends Signed {
  score(node: NodeInfo): number;
  /** NormalizeScore; `scores` are in the order of the nodes that fit. */
  normalize?(scores: readonly number[]): readonly number[];
}

export interface ScorePlugin {
  readonly name: string;
  readonly weight: number;
  /** Null = Skip. */
  prepare(pod: PodInfo, snapshot: Snapshot, feasible: readonly NodeInfo[]): NodeScorer | null;
}

export const MAX_NODE_SCORE = 100;

/** Scales the highest score to 100, or turns the order round. Models plugins/helper DefaultNormalizeScore. */
export function defaultNormalizeScore(scores: readonly number[], reverse: boolean): readonly number[] {
  let max = 0;
  for (const score of scores) if (score > max) max = score;
  if (max === 0) return reverse ? scores.map(() => MAX_NODE_SCORE) : scores;
  return scores.map((score) => {
    const scaled = Math.trunc((score * MAX_NODE_SCORE) / max);
    return reverse ? MAX_NODE_SCORE - scaled : scaled;
  });
}

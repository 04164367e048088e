/** Karmada's objects, as far as the model reads them. Models pkg/apis/{cluster,policy,work}. */
import type { Taint } from '../../../../kube/types/node.ts';
import type { NodeSelector, NodeSelectorRequirement, Toleration } from '../../../../kube/types/pod.ts';
import type {
  Condition,
  JsonObject,
  KubeObject,
  LabelSelector,
  ResourceList,
} from '../../../../kube/json/value.ts';

/** cluster.karmada.io/v1alpha1 Cluster: a member of the federation. */
export interface Cluster extends KubeObject {
  readonly spec: {
    readonly syncMode: 'Push' | 'Pull';
    readonly apiEndpoint?: string;
    readonly provider?: string;
    readonly region?: string;
    readonly zones?: readonly string[];
    readonly taints?: readonly Taint[];
  };
  readonly status?: ClusterStatus;
}

export interface ClusterStatus {
  readonly kubernetesVersion?: string;
  readonly apiEnablements?: readonly ApiEnablement[];
  readonly conditions?: readonly Condition[];
  readonly nodeSummary?: { readonly totalNum?: number; readonly readyNum?: number };
  readonly resourceSummary?: ResourceSummary;
}

/** What one group and version of a member's API has. */
export interface ApiEnablement {
  readonly groupVersion: string;
  readonly resources?: readonly { readonly name: string; readonly kind: string }[];
}

/** All nodes of a cluster taken together. `allocating` is what Pods without a node ask for. */
export interface ResourceSummary {
  readonly allocatable?: ResourceList;
  readonly allocating?: ResourceList;
  readonly allocated?: ResourceList;
}

export interface ResourceSelector {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly labelSelector?: LabelSelector;
}

export interface ClusterAffinity {
  readonly labelSelector?: LabelSelector;
  readonly fieldSelector?: { readonly matchExpressions?: readonly NodeSelectorRequirement[] };
  readonly clusterNames?: readonly string[];
  readonly exclude?: readonly string[];
}

export interface ClusterAffinityTerm extends ClusterAffinity {
  readonly affinityName: string;
}

export interface SpreadConstraint {
  readonly spreadByField?: 'cluster' | 'region' | 'zone' | 'provider';
  readonly spreadByLabel?: string;
  readonly maxGroups?: number;
  readonly minGroups?: number;
}

export interface ReplicaScheduling {
  readonly replicaSchedulingType?: 'Duplicated' | 'Divided';
  readonly replicaDivisionPreference?: 'Aggregated' | 'Weighted';
  readonly weightPreference?: {
    readonly staticWeightList?: readonly {
      readonly targetCluster: ClusterAffinity;
      readonly weight: number;
    }[];
    readonly dynamicWeight?: 'AvailableReplicas';
  };
}

export interface Placement {
  readonly clusterAffinity?: ClusterAffinity;
  readonly clusterAffinities?: readonly ClusterAffinityTerm[];
  readonly clusterTolerations?: readonly Toleration[];
  readonly spreadConstraints?: readonly SpreadConstraint[];
  readonly replicaScheduling?: ReplicaScheduling;
}

export type PurgeMode = 'Directly' | 'Gracefully';

export interface Failover {
  readonly cluster?: { readonly purgeMode?: PurgeMode };
}

export interface Suspension {
  readonly dispatching?: boolean;
  readonly dispatchingOnClusters?: { readonly clusterNames?: readonly string[] };
}

/** policy.karmada.io/v1alpha1 PropagationPolicy and ClusterPropagationPolicy. */
export interface PropagationPolicy extends KubeObject {
  readonly spec: {
    readonly resourceSelectors: readonly ResourceSelector[];
    readonly placement?: Placement;
    readonly priority?: number;
    readonly dependentOverrides?: readonly string[];
    readonly schedulerName?: string;
    readonly failover?: Failover;
    readonly conflictResolution?: 'Abort' | 'Overwrite';
    readonly suspension?: Suspension;
    readonly preserveResourcesOnDeletion?: boolean;
  };
}

type OverriderOperator = 'add' | 'remove' | 'replace';

export interface ImageOverrider {
  readonly predicate?: { readonly path: string };
  readonly component: 'Registry' | 'Repository' | 'Tag';
  readonly operator: OverriderOperator;
  readonly value?: string;
}

/** For the command or the arguments of a container. */
export interface CommandArgsOverrider {
  readonly containerName: string;
  readonly operator: 'add' | 'remove';
  readonly value?: readonly string[];
}

/** For labels or annotations. */
export interface LabelAnnotationOverrider {
  readonly operator: OverriderOperator;
  readonly value?: Readonly<Record<string, string>>;
}

export interface PlaintextOverrider {
  readonly path: string;
  readonly operator: OverriderOperator;
  readonly value?: unknown;
}

export interface Overriders {
  readonly imageOverrider?: readonly ImageOverrider[];
  readonly commandOverrider?: readonly CommandArgsOverrider[];
  readonly argsOverrider?: readonly CommandArgsOverrider[];
  readonly labelsOverrider?: readonly LabelAnnotationOverrider[];
  readonly annotationsOverrider?: readonly LabelAnnotationOverrider[];
  readonly plaintext?: readonly PlaintextOverrider[];
}

/** policy.karmada.io/v1alpha1 OverridePolicy and ClusterOverridePolicy. */
export interface OverridePolicy extends KubeObject {
  readonly spec: {
    readonly resourceSelectors?: readonly ResourceSelector[];
    readonly overrideRules?: readonly {
      readonly targetCluster?: ClusterAffinity;
      readonly overriders: Overriders;
    }[];
  };
}

export interface MatchCondition {
  readonly conditionType: string;
  readonly operator: 'In' | 'NotIn';
  readonly statusValues: readonly string[];
}

/** policy.karmada.io/v1alpha1 ClusterTaintPolicy. */
export interface ClusterTaintPolicy extends KubeObject {
  readonly spec: {
    readonly targetClusters?: ClusterAffinity;
    readonly addOnConditions?: readonly MatchCondition[];
    readonly removeOnConditions?: readonly MatchCondition[];
    readonly taints: readonly Taint[];
  };
}

/** How many replicas a cluster has; none for what has no replicas. */
export interface TargetCluster {
  readonly name: string;
  readonly replicas?: number;
}

export interface ReplicaRequirements {
  readonly nodeClaim?: {
    readonly hardNodeAffinity?: NodeSelector;
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly Toleration[];
  };
  readonly resourceRequest?: ResourceList;
}

/** A cluster that has to give its replicas up, and keeps them until the others are healthy. */
export interface EvictionTask {
  readonly fromCluster: string;
  readonly purgeMode?: PurgeMode;
  readonly replicas?: number;
  readonly reason: string;
  readonly message?: string;
  readonly producer: string;
  readonly gracePeriodSeconds?: number;
  readonly suppressDeletion?: boolean;
  readonly creationTimestamp?: string;
}

export interface ObjectReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
}

export interface BindingSpec {
  readonly resource: ObjectReference;
  readonly replicaRequirements?: ReplicaRequirements;
  readonly replicas?: number;
  readonly clusters?: readonly TargetCluster[];
  readonly placement?: Placement;
  readonly gracefulEvictionTasks?: readonly EvictionTask[];
  readonly schedulerName?: string;
  readonly failover?: Failover;
  readonly conflictResolution?: 'Abort' | 'Overwrite';
  readonly rescheduleTriggeredAt?: string;
  readonly suspension?: Suspension & { readonly scheduling?: boolean };
  readonly preserveResourcesOnDeletion?: boolean;
}

export type Health = 'Healthy' | 'Unhealthy' | 'Unknown';

export interface AggregatedStatusItem {
  readonly clusterName: string;
  readonly status?: JsonObject;
  readonly applied?: boolean;
  readonly appliedMessage?: string;
  readonly health?: Health;
}

export interface BindingStatus {
  readonly schedulerObservedGeneration?: number;
  readonly schedulerObservingAffinityName?: string;
  readonly lastScheduledTime?: string;
  readonly conditions?: readonly Condition[];
  readonly aggregatedStatus?: readonly AggregatedStatusItem[];
}

/** work.karmada.io/v1alpha2 ResourceBinding, and ClusterResourceBinding for what has no namespace: a template and the clusters that get it. */
export interface Binding extends KubeObject {
  readonly spec: BindingSpec;
  readonly status?: BindingStatus;
}

export interface ManifestStatus {
  readonly identifier: {
    readonly ordinal: number;
    readonly group?: string;
    readonly version: string;
    readonly kind: string;
    readonly resource: string;
    readonly namespace?: string;
    readonly name: string;
  };
  readonly status?: JsonObject;
  readonly health?: Health;
}

/** work.karmada.io/v1alpha1 Work: what one cluster is to have, in that cluster's namespace `karmada-es-…`. */
export interface Work extends KubeObject {
  readonly spec: {
    readonly workload?: { readonly manifests?: readonly KubeObject[] };
    readonly suspendDispatching?: boolean;
    readonly preserveResourcesOnDeletion?: boolean;
  };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly manifestStatuses?: readonly ManifestStatus[];
  };
}

/** The plugins that say which clusters an object may go to. Models pkg/scheduler/framework/plugins. */
import { tolerates } from '../../../../../kube/pods/tolerations.ts';
import type { Taint } from '../../../../../kube/types/node.ts';
import { clusterMatches } from '../selectors.ts';
import type { BindingSpec, Cluster, ClusterAffinity, Placement } from '../types.ts';

/** May an object go to a cluster? */
export interface FilterInput {
  readonly spec: BindingSpec;
  readonly placement: Placement;
  /** The one of several affinities that is tried now; empty where there is only one. */
  readonly affinityName: string;
  readonly cluster: Cluster;
}

interface FilterPlugin {
  readonly name: string;
  /** Why not, or nothing. */
  readonly refuse: (question: FilterInput) => string | undefined;
}

export const hasCluster = ({ clusters = [] }: BindingSpec, name: string | undefined): boolean =>
  clusters.some((target) => target.name === name);

/** The affinity that counts; none lets every cluster pass. */
export function affinityOf(
  { clusterAffinity, clusterAffinities = [] }: Placement,
  affinityName: string,
): ClusterAffinity | undefined {
  return clusterAffinity ?? clusterAffinities.find((term) => term.affinityName === affinityName);
}

function hasKind({ status }: Cluster, { apiVersion, kind }: BindingSpec['resource']): boolean {
  return (status?.apiEnablements ?? []).some(
    ({ groupVersion, resources = [] }) =>
      groupVersion === apiVersion && resources.some((resource) => resource.kind === kind),
  );
}

const taintText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;

/** The first taint that keeps new replicas away. */
function repellent(
  { spec: { taints = [] } }: Cluster,
  { clusterTolerations = [] }: Placement,
): Taint | undefined {
  return taints.find(
    (taint) =>
      (taint.effect === 'NoSchedule' || taint.effect === 'NoExecute') &&
      !clusterTolerations.some((toleration) => tolerates(toleration, taint)),
  );
}

function lackOfField(
  { spec: { provider, region, zones = [] } }: Cluster,
  placement: Placement,
): string | undefined {
  const missing = { provider: !provider, region: !region, zone: zones.length === 0, cluster: false };
  const field = (placement.spreadConstraints ?? [])
    .map(({ spreadByField }) => spreadByField)
    .find((name) => name !== undefined && missing[name]);
  return field && `cluster(s) did not have ${field === 'zone' ? 'zones' : field} property`;
}

export const filterPlugins: readonly FilterPlugin[] = [
  {
    name: 'APIEnablement',
    refuse: ({ spec, cluster }) =>
      hasCluster(spec, cluster.metadata.name) || hasKind(cluster, spec.resource)
        ? undefined
        : 'cluster(s) did not have the API resource',
  },
  {
    name: 'ClusterAffinity',
    refuse: ({ placement, affinityName, cluster }) => {
      const affinity = affinityOf(placement, affinityName);
      return affinity === undefined || clusterMatches(cluster, affinity)
        ? undefined
        : 'cluster(s) did not match the placement cluster affinity constraint';
    },
  },
  {
    name: 'ClusterEviction',
    refuse: ({ spec: { gracefulEvictionTasks = [] }, cluster }) =>
      gracefulEvictionTasks.some(({ fromCluster }) => fromCluster === cluster.metadata.name)
        ? 'cluster(s) is in the process of eviction'
        : undefined,
  },
  { name: 'SpreadConstraint', refuse: ({ placement, cluster }) => lackOfField(cluster, placement) },
  {
    name: 'TaintToleration',
    refuse: ({ spec, placement, cluster }) => {
      // What is there already stays until the taint manager has it evicted.
      const taint = hasCluster(spec, cluster.metadata.name) ? undefined : repellent(cluster, placement);
      return taint && `cluster(s) had untolerated taint {${taintText(taint)}}`;
    },
  },
];

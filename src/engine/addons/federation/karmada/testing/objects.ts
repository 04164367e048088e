/** Clusters and bindings for tests. */
import type { BindingSpec, Cluster, Placement } from '../types.ts';

export interface ClusterOptions {
  readonly labels?: Readonly<Record<string, string>>;
  readonly spec?: Partial<Cluster['spec']>;
  /** Pods that it has room for. */
  readonly pods?: number;
  readonly cpu?: string;
}

export function clusterOf(
  name: string,
  { labels = {}, spec = {}, pods = 110, cpu = '1000' }: ClusterOptions = {},
): Cluster {
  return {
    apiVersion: 'cluster.karmada.io/v1alpha1',
    kind: 'Cluster',
    metadata: { name, labels },
    spec: { syncMode: 'Push', ...spec },
    status: {
      apiEnablements: [{ groupVersion: 'apps/v1', resources: [{ name: 'deployments', kind: 'Deployment' }] }],
      conditions: [{ type: 'Ready', status: 'True' }],
      resourceSummary: { allocatable: { pods: String(pods), cpu, memory: '1000Gi' } },
    },
  };
}

export function bindingSpecOf(
  replicas: number,
  placement: Placement,
  more: Partial<BindingSpec> = {},
): BindingSpec {
  return {
    resource: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web', uid: '' },
    replicas,
    placement,
    ...more,
  };
}

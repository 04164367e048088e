/** What CoreDNS watches, and how changes come into its index. Models plugin/kubernetes/controller.go. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import type { Change, InformerConfig } from '../../../client-go/informer.ts';
import { type ClusterIndex, withNamespace, withPod, withService, withSlice } from './cluster-index.ts';
import type { CorednsConfig, KubernetesConfig } from './config.ts';

export function kubernetesOf({ sites }: CorednsConfig): readonly KubernetesConfig[] {
  const plugins = new Set(sites.flatMap((site) => site.plugins));
  return [...plugins].filter((each) => each.plugin === 'kubernetes');
}

/** One informer a kind, however many server blocks have the plugin. */
export function informersOf(config: CorednsConfig): readonly InformerConfig[] {
  const plugins = kubernetesOf(config);
  const [first] = plugins;
  if (first === undefined) return [];
  const { labels: labelSelector, namespaceLabels } = first;
  const isAny = (is: (plugin: KubernetesConfig) => boolean) => plugins.some(is);
  return [
    { name: 'services', path: '/api/v1/services', labelSelector },
    ...(isAny(({ watchesEndpoints }) => watchesEndpoints)
      ? [{ name: 'endpointslices', path: '/apis/discovery.k8s.io/v1/endpointslices', labelSelector }]
      : []),
    ...(isAny(({ podMode }) => podMode === 'verified')
      ? [
          {
            name: 'pods',
            path: '/api/v1/pods',
            labelSelector,
            fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed,status.phase!=Unknown',
          },
        ]
      : []),
    { name: 'namespaces', path: '/api/v1/namespaces', labelSelector: namespaceLabels },
  ];
}

/** The index with a change in it; `atInSeconds` is Unix time. */
export function withChange(index: ClusterIndex, change: Change, atInSeconds: number): ClusterIndex {
  if (change.type === 'synced') return index;
  const { informer, key } = change;
  const object = change.type === 'delete' ? null : change.object;
  switch (informer) {
    case 'services':
      return withService(index, key, object as Service | null, atInSeconds);
    case 'endpointslices':
      return withSlice(index, key, object as EndpointSlice | null, atInSeconds);
    case 'pods':
      return withPod(index, key, object as Pod | null, atInSeconds);
    default:
      return withNamespace(index, key, object !== null);
  }
}

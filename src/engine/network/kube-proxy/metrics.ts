/** What kube-proxy says of itself at /metrics, as far as its state tells. Models pkg/proxy/metrics. */
import type { MetricFamily } from '../../os/metrics.ts';
import type { KubeProxyState } from './types.ts';

const FAMILY_NAMES = { ipv4: 'IPv4', ipv6: 'IPv6' } as const;

export function kubeProxyMetrics(state: KubeProxyState, epochSeconds: number): readonly MetricFamily[] {
  const families = [...state.families.values()];
  // Both see the same changes.
  const tracker = families[0]?.tracker;
  return [
    {
      name: 'kubeproxy_sync_proxy_rules_last_timestamp_seconds',
      stability: 'ALPHA',
      type: 'gauge',
      samples: families
        .filter(({ writtenAtUs }) => writtenAtUs > 0)
        .map(({ family, writtenAtUs }) => ({
          labels: { ip_family: FAMILY_NAMES[family] },
          value: epochSeconds + writtenAtUs / 1_000_000,
        })),
    },
    {
      name: 'kubeproxy_sync_proxy_rules_endpoint_changes_pending',
      stability: 'ALPHA',
      type: 'gauge',
      samples: [{ value: tracker?.newSlices.size ?? 0 }],
    },
    {
      name: 'kubeproxy_sync_proxy_rules_service_changes_pending',
      stability: 'ALPHA',
      type: 'gauge',
      samples: [{ value: tracker?.newPorts.size ?? 0 }],
    },
  ];
}

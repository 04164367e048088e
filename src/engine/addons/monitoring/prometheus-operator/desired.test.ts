import { expect, test } from 'vitest';
import { parseManifestValue } from '../../../../kube/manifest/manifest.ts';
import { decodeBase64 } from '../../../../base/encoding/base64.ts';
import type {
  PodMonitor,
  Prometheus,
  ServiceMonitor,
} from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { desiredFor, INPUT_HASH, type AvailableResources } from './desired.ts';

const apiVersion = 'monitoring.coreos.com/v1';
const prometheus: Prometheus = {
  apiVersion,
  kind: 'Prometheus',
  metadata: { name: 'main', namespace: 'monitoring', uid: 'u' },
  spec: { serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {}, podMonitorSelector: {} },
};
const monitor = (spec: Partial<ServiceMonitor['spec']>): ServiceMonitor => ({
  apiVersion,
  kind: 'ServiceMonitor',
  metadata: { name: 'shop', namespace: 'default' },
  spec: { selector: { matchLabels: { 'app.io/name': 'shop' } }, endpoints: [{ port: 'web' }], ...spec },
});
const podMonitor = (namespace: string): PodMonitor => ({
  apiVersion,
  kind: 'PodMonitor',
  metadata: { name: 'shop', namespace },
  spec: { selector: {}, podMetricsEndpoints: [{ port: 'web', path: '/figures' }] },
});
const desired = (more: Partial<AvailableResources>) =>
  desiredFor(prometheus, {
    serviceMonitors: [],
    podMonitors: [],
    rules: [],
    labelsOfNamespace: () => ({}),
    ...more,
  });

function configOf(more: Partial<AvailableResources>): Readonly<Record<string, unknown>> {
  const data = desired(more).secret['data'] as Readonly<Record<string, string>>;
  const read = parseManifestValue(decodeBase64(data['prometheus.yaml'] ?? '') ?? '');
  if ('problem' in read) throw new Error(read.problem);
  return read.value as Readonly<Record<string, unknown>>;
}

test('each endpoint of a monitor becomes a job that keeps what its selectors name', () => {
  const { scrape_configs: jobs } = configOf({
    serviceMonitors: [monitor({ endpoints: [{ port: 'web', interval: '5s' }, { targetPort: 8080 }] })],
  });
  expect(jobs).toMatchObject([
    {
      job_name: 'serviceMonitor/default/shop/0',
      scrape_interval: '5s',
      kubernetes_sd_configs: [{ role: 'endpointslice', namespaces: { names: ['default'] } }],
    },
    { job_name: 'serviceMonitor/default/shop/1' },
  ]);
  const rules = (jobs as readonly { readonly relabel_configs: readonly unknown[] }[])[0]?.relabel_configs;
  expect(rules).toContainEqual({
    action: 'keep',
    source_labels: [
      '__meta_kubernetes_service_label_app_io_name',
      '__meta_kubernetes_service_labelpresent_app_io_name',
    ],
    regex: '(shop);true',
  });
  expect(rules).toContainEqual({
    action: 'keep',
    source_labels: ['__meta_kubernetes_endpointslice_port_name'],
    regex: 'web',
  });
});

test('without a selector for namespaces only monitors of its own are taken', () => {
  const { taken, secret } = desired({ podMonitors: [podMonitor('default'), podMonitor('monitoring')] });
  expect(taken.podMonitors).toBe(1);
  expect(secret.metadata.ownerReferences).toMatchObject([{ kind: 'Prometheus', name: 'main' }]);
});

test('another monitor changes the configuration, and not the Pods that read it', () => {
  const [before, after] = [desired({}), desired({ serviceMonitors: [monitor({})] })];
  expect(after.secret).not.toEqual(before.secret);
  expect(after.statefulSet.metadata.annotations?.[INPUT_HASH]).toBe(
    before.statefulSet.metadata.annotations?.[INPUT_HASH],
  );
});

import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { type Discovery, readDiscovery } from './discovery.ts';
import { groupsOf } from './groups.ts';
import type { DiscoveryCaches } from './metadata.ts';

const object = (name: string, fields: object, labels: Record<string, string> = {}): KubeObject =>
  ({ metadata: { name, namespace: 'shop', labels }, ...fields }) as unknown as KubeObject;

const OBJECTS: Readonly<Record<string, readonly KubeObject[]>> = {
  pod: [
    object('web-1', {
      spec: {
        nodeName: 'node-1',
        containers: [
          {
            name: 'app',
            image: 'app:1',
            ports: [{ name: 'http', containerPort: 8080 }, { containerPort: 9000 }],
          },
        ],
      },
      status: { phase: 'Running', podIP: '10.244.1.3', conditions: [{ type: 'Ready', status: 'True' }] },
    }),
    object('waiting', { spec: { containers: [] }, status: { phase: 'Pending' } }),
  ],
  service: [
    object(
      'web',
      { spec: { clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }] } },
      { 'app.io/a': 'b' },
    ),
  ],
  endpointslice: [
    object(
      'web-abc',
      {
        addressType: 'IPv4',
        ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
        endpoints: [
          {
            addresses: ['10.244.1.3'],
            conditions: { ready: true },
            targetRef: { kind: 'Pod', namespace: 'shop', name: 'web-1' },
          },
        ],
      },
      { 'kubernetes.io/service-name': 'web' },
    ),
  ],
  node: [
    {
      metadata: { name: 'node-1' },
      spec: {},
      status: {
        addresses: [
          { type: 'Hostname', address: 'node-1' },
          { type: 'InternalIP', address: '172.18.0.3' },
        ],
        conditions: [{ type: 'Ready', status: 'True' }],
        daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
      },
    } as unknown as KubeObject,
  ],
};

const known: DiscoveryCaches = {
  all: (resource) => OBJECTS[resource] ?? [],
  find: (resource, key) => (OBJECTS[resource] ?? []).find(({ metadata }) => `shop/${metadata.name}` === key),
  isWatched: () => false,
};
const found = (role: string) => groupsOf(readDiscovery({ role }, 'shop') as Discovery, known);

test('a Pod is a target for each of its ports, once it has an address', () => {
  const [web, ...others] = found('pod');
  expect(others).toEqual([]);
  expect(web?.targets.map(({ __address__: address }) => address)).toEqual([
    '10.244.1.3:8080',
    '10.244.1.3:9000',
  ]);
  expect(web?.labels).toMatchObject({
    __meta_kubernetes_pod_ready: 'true',
    __meta_kubernetes_namespace: 'shop',
  });
});

test('a slice brings the Pods behind a Service, and their other ports', () => {
  const [slice] = found('endpointslice');
  expect(slice?.labels).toMatchObject({
    __meta_kubernetes_service_name: 'web',
    __meta_kubernetes_service_label_app_io_a: 'b',
    __meta_kubernetes_service_labelpresent_app_io_a: 'true',
  });
  expect(slice?.targets).toMatchObject([
    {
      __address__: '10.244.1.3:8080',
      __meta_kubernetes_endpointslice_endpoint_conditions_ready: 'true',
      __meta_kubernetes_pod_container_port_name: 'http',
      __meta_kubernetes_pod_name: 'web-1',
    },
    { __address__: '10.244.1.3:9000', __meta_kubernetes_pod_name: 'web-1' },
  ]);
});

test('a node is reached at its kubelet, a Service at its name', () => {
  expect(found('node')[0]).toMatchObject({
    labels: { __meta_kubernetes_node_condition_ready: 'true' },
    targets: [{ __address__: '172.18.0.3:10250', instance: 'node-1' }],
  });
  expect(found('service')[0]?.targets).toMatchObject([{ __address__: 'web.shop.svc:80' }]);
});

test('what is watched follows from namespaces and selectors', () => {
  const selectors = [{ role: 'pod', label: 'app=web' }];
  const discovery = readDiscovery({ role: 'pod', namespaces: { names: ['a', 'b'] }, selectors }, 'shop');
  expect('informers' in discovery && discovery.informers).toMatchObject([
    { path: '/api/v1/namespaces/a/pods', labelSelector: 'app=web' },
    { path: '/api/v1/namespaces/b/pods', labelSelector: 'app=web' },
  ]);
  expect(readDiscovery({ role: 'pods' }, 'shop')).toEqual({ error: 'unknown Kubernetes SD role "pods"' });
});

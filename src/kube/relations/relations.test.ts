import { expect, test } from 'vitest';
import type { KubeObject } from '../json/value.ts';
import { findResource, qualifiedResource } from '../kinds/kinds.ts';
import { type KeyedObject, ObjectIndex } from './object-index.ts';
import type { ListeningPorts } from './relation.ts';
import { relationsOf } from './relations.ts';

function make(kind: string, name: string, fields: object = {}, metadata: object = {}): KeyedObject {
  const known = findResource(kind);
  const resource = known ? qualifiedResource(known) : `${kind.toLowerCase()}s.gateway.networking.k8s.io`;
  const meta = {
    name,
    uid: `${kind}-${name}`,
    ...(known?.namespaced === false ? {} : { namespace: 'default' }),
    ...metadata,
  };
  const object: KubeObject = { apiVersion: 'v1', kind, metadata: meta, ...fields };
  return { key: [resource, meta.namespace, name].filter(Boolean).join('/'), object };
}

const edges = (objects: readonly KeyedObject[], listening?: ListeningPorts) =>
  relationsOf(new ObjectIndex(objects), listening);
const faults = (objects: readonly KeyedObject[], listening?: ListeningPorts) =>
  edges(objects, listening).flatMap(({ field, broken }) => (broken ? [{ field, ...broken }] : []));

const containers = [{ name: 'web', ports: [{ name: 'http', containerPort: 80 }] }];
const pod = (app: string, metadata: object = {}) =>
  make('Pod', `${app}-1`, { spec: { containers } }, { labels: { app }, ...metadata });
const service = (app: string, targetPort: number | string = 80) =>
  make('Service', 'shop', { spec: { selector: { app }, ports: [{ port: 80, targetPort }] } });
const deployment = make('Deployment', 'shop', {
  spec: { template: { metadata: { labels: { app: 'shop' } }, spec: { containers } } },
});

test('owners own and Services select', () => {
  const owned = pod('shop', { ownerReferences: [{ uid: 'Widget-a' }, { uid: 'deleted' }] });
  expect(
    edges([make('Widget', 'a'), owned, pod('db'), service('shop')]).map(({ type, to }) => [type, to]),
  ).toEqual([
    ['owns', 'pods/default/shop-1'],
    ['selects', 'pods/default/shop-1'],
  ]);
});

test('a selector that matches nothing names the closest labels and other namespaces', () => {
  expect(
    faults([pod('db'), pod('shop'), pod('shopp', { namespace: 'dev' }), service('shopp')]),
  ).toMatchObject([
    { reason: 'no-match', closest: 'app=shop', closestKey: 'pods/default/shop-1', otherNamespace: 'dev' },
  ]);
});

test.each(['initContainers', 'containers'])('%s refer to the ConfigMaps of their variables', (list) => {
  const envFrom = [{ configMapRef: { name: 'settings' } }];
  const user = make('Pod', 'web', { spec: { containers, [list]: [{ name: 'setup', envFrom }] } });
  expect(edges([user, make('ConfigMap', 'settings')]).map(({ to }) => to)).toEqual([
    'configmaps/default/settings',
  ]);
});

test('a Service whose workload has no Pods selects the workload', () => {
  expect(edges([deployment, service('shop')])).toEqual([
    {
      type: 'selects',
      from: 'services/default/shop',
      to: deployment.key,
      field: 'spec.selector',
      label: 'app=shop',
    },
  ]);
});

test('target ports are checked by name, and by number where the listening ports are known', () => {
  const field = 'spec.ports[0].targetPort';
  expect(faults([deployment, service('shop', 'web')])).toEqual([
    { field, reason: 'no-port', port: 'web', available: ['http'] },
  ]);
  expect(faults([pod('shop'), service('shop', 8080)], () => [80])).toEqual([
    { field, reason: 'no-port', port: '8080', available: ['80'] },
  ]);
  expect(faults([pod('shop'), service('shop', 8080)])).toEqual([]);
  expect(faults([pod('shop'), service('shop', 'http')], () => [80])).toEqual([]);
});

test('the port numbers of a headless Service are not checked', () => {
  const spec = { clusterIP: 'None', selector: { app: 'shop' }, ports: [{ port: 1234 }] };
  expect(faults([pod('shop'), make('Service', 'shop', { spec })], () => [80])).toEqual([]);
});

test('missing objects and keys are broken unless the reference is optional', () => {
  const envFrom = [{ configMapRef: { name: 'app-confg' } }, { secretRef: { name: 'extra', optional: true } }];
  const env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'app-config', key: 'colour' } } }];
  const objects = [
    make('Pod', 'web', { spec: { containers: [{ envFrom, env }] } }),
    make('ConfigMap', 'app-config', { data: { color: 'red' } }),
  ];
  expect(faults(objects)).toMatchObject([
    { field: 'spec.containers[0].envFrom[0].configMapRef.name', reason: 'not-found', closest: 'app-config' },
    { field: 'spec.containers[0].env[0].valueFrom.configMapKeyRef.key', reason: 'no-key', closest: 'color' },
  ]);
});

test('an Ingress needs its class and the port of its Service', () => {
  const paths = [{ path: '/', backend: { service: { name: 'shop', port: { number: 8080 } } } }];
  const ingress = make('Ingress', 'shop', {
    spec: { ingressClassName: 'ngnix', rules: [{ http: { paths } }] },
  });
  expect(faults([ingress, make('IngressClass', 'nginx'), service('shop'), pod('shop')])).toMatchObject([
    { field: 'spec.ingressClassName', closest: 'nginx' },
    { field: 'spec.rules[0].http.paths[0].backend.service.port.number', available: ['80'] },
  ]);
});

test('a class that only pairs a claim with a volume need not exist', () => {
  const spec = { storageClassName: 'manual' };
  const claim = make('PersistentVolumeClaim', 'data', { spec });
  expect(faults([claim])).toMatchObject([{ kind: 'StorageClass', name: 'manual' }]);
  expect(faults([claim, make('PersistentVolume', 'disk', { spec })])).toEqual([]);
});

test('the deprecated class annotation wins over storageClassName', () => {
  const annotations = { 'volume.beta.kubernetes.io/storage-class': 'fast' };
  const claim = make(
    'PersistentVolumeClaim',
    'data',
    { spec: { storageClassName: 'slow' } },
    { annotations },
  );
  expect(faults([claim])).toMatchObject([
    { name: 'fast', field: 'metadata.annotations[volume.beta.kubernetes.io/storage-class]' },
  ]);
  expect(faults([claim, make('PersistentVolume', 'disk', { spec: {} }, { annotations })])).toEqual([]);
});

test('objects of the wrong shape make no edges', () => {
  const kinds = ['Pod', 'Service', 'Deployment', 'Ingress', 'HTTPRoute', 'NetworkPolicy', 'RoleBinding'];
  const specs = [
    null,
    3,
    [],
    { rules: [null, 1], containers: 'x', selector: [], podSelector: { matchExpressions: 1 } },
  ];
  for (const spec of specs) expect(edges(kinds.map((kind) => make(kind, 'odd', { spec })))).toEqual([]);
});

import { expect, it } from 'vitest';
import { ObjectIndex } from '../../kube/relations/object-index.ts';
import { relationsOf } from '../../kube/relations/relations.ts';
import { podsOf } from './pods-of.ts';

function stored(resource: string, kind: string, name: string, spec: object = {}, owner = '') {
  const key = `${resource}/default/${name}`;
  const metadata = {
    name,
    namespace: 'default',
    uid: key,
    labels: { app: name.split('-')[0] ?? '' },
    ownerReferences: [{ apiVersion: 'v1', kind: '', name: '', uid: owner }],
  };
  return { key, object: { apiVersion: 'v1', kind, metadata, spec } };
}

const usesConfig = { containers: [{ name: 'app', envFrom: [{ configMapRef: { name: 'config' } }] }] };
const deployment = stored('deployments.apps', 'Deployment', 'web', { template: { spec: usesConfig } });
const replicaSet = stored('replicasets.apps', 'ReplicaSet', 'web-1', {}, deployment.key);
const index = new ObjectIndex([
  deployment,
  replicaSet,
  stored('pods', 'Pod', 'web-new', usesConfig, replicaSet.key),
  stored('pods', 'Pod', 'web-old', { containers: [], nodeName: 'node-1' }, replicaSet.key),
  stored('pods', 'Pod', 'db', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
  stored('persistentvolumeclaims', 'PersistentVolumeClaim', 'data', { storageClassName: 'fast' }),
  stored('configmaps', 'ConfigMap', 'config'),
  stored('services', 'Service', 'web', { selector: { app: 'web' } }),
  stored('ingresses.networking.k8s.io', 'Ingress', 'shop', { defaultBackend: { service: { name: 'web' } } }),
  stored('horizontalpodautoscalers.autoscaling', 'HorizontalPodAutoscaler', 'web', {
    scaleTargetRef: { kind: 'Deployment', name: 'web' },
  }),
]);

it.each([
  ['deployments.apps/default/web', ['web-new', 'web-old']],
  ['ingresses.networking.k8s.io/default/shop', ['web-new', 'web-old']],
  ['horizontalpodautoscalers.autoscaling/default/web', ['web-new', 'web-old']],
  ['configmaps/default/config', ['web-new']],
  ['storageclasses.storage.k8s.io/fast', ['db']],
  ['nodes/node-1', ['web-old']],
  ['pods/default/db', []],
])('finds the Pods of %s', (key, names) => {
  expect(podsOf(key, index, relationsOf(index))).toEqual(names.map((name) => `pods/default/${name}`));
});

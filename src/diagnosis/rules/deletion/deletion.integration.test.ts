import type { App } from '../../testing/app.ts';
import { testBreakages } from '../../testing/breakage.ts';

const heldConfigMap = ({ word }: App, namespace: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'held', namespace, finalizers: [`example.com/${word}`] },
});

testBreakages([
  {
    name: 'a finalizer that keeps kubectl delete waiting',
    after: (app, { apply, type }) => {
      apply([heldConfigMap(app, app.namespace)]);
      type(`kubectl delete configmap held -n ${app.namespace}`);
    },
    names: ({ word }) => ['held', 'metadata.finalizers', `example.com/${word}`],
    healsInSeconds: 5,
  },
  {
    name: 'a namespace whose content has a finalizer',
    after: (app, { apply, type }) => {
      type('kubectl create namespace old');
      apply([heldConfigMap(app, 'old')]);
      type('kubectl delete namespace old --wait=false');
    },
    names: ({ word }) => ['old/held', `example.com/${word}`],
    healsInSeconds: 60,
  },
  {
    name: 'a namespace that waits for an APIService whose Service is gone',
    after: ({ word }, { apply, type }) => {
      const spec = {
        group: `${word}.example.com`,
        version: 'v1',
        groupPriorityMinimum: 100,
        versionPriority: 10,
        service: { namespace: 'default', name: 'uninstalled' },
      };
      apply([
        {
          apiVersion: 'apiregistration.k8s.io/v1',
          kind: 'APIService',
          metadata: { name: `v1.${spec.group}` },
          spec,
        },
      ]);
      type('kubectl create namespace old');
      type('kubectl delete namespace old');
    },
    names: ({ word }) => ['old', `${word}.example.com/v1`, 'APIService'],
    healsInSeconds: 70,
  },
  {
    name: 'a claim that is deleted while a Pod uses it',
    before: ({ manifests, object, podSpec, container, word }) => {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
      manifests.push(object('v1', 'PersistentVolumeClaim', word, { spec }));
      podSpec['volumes'] = [{ name: 'data', persistentVolumeClaim: { claimName: word } }];
      container['volumeMounts'] = [{ name: 'data', mountPath: '/data' }];
    },
    after: ({ word, namespace }, { type }) => type(`kubectl delete pvc ${word} -n ${namespace} --wait=false`),
    names: ({ name, word }) => [word, 'pvc-protection', name],
  },
  {
    name: 'a drain that a PodDisruptionBudget blocks',
    before: ({ manifests, object, word, labels, deployment }) => {
      deployment.spec['replicas'] = 3;
      const spec = { minAvailable: 3, selector: { matchLabels: labels } };
      manifests.push(object('policy/v1', 'PodDisruptionBudget', word, { spec }));
    },
    after: (_, { type }) => type('kubectl drain node-1 --ignore-daemonsets'),
    names: ({ word }) => ['PodDisruptionBudget', word, 'spec.minAvailable', 'add replicas'],
    healsInSeconds: 30,
  },
  {
    name: 'a drain that needs a flag',
    before: ({ podSpec, deployment }) => {
      deployment.spec['replicas'] = 3;
      podSpec['volumes'] = [{ name: 'cache', emptyDir: {} }];
    },
    after: (_, { type }) => type('kubectl drain node-1'),
    names: ({ name }) => [name, 'node-1', '--delete-emptydir-data'],
    healsInSeconds: 30,
  },
  {
    name: 'a budget that no number of replicas would satisfy',
    before: ({ manifests, object, word, labels, deployment }) => {
      deployment.spec['replicas'] = 3;
      const spec = { maxUnavailable: 0, selector: { matchLabels: labels } };
      manifests.push(object('policy/v1', 'PodDisruptionBudget', word, { spec }));
    },
    after: (_, { type }) => type('kubectl drain node-1 --ignore-daemonsets'),
    names: () => ['spec.maxUnavailable', 'Relax the budget.'],
  },
]);

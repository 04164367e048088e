import { run } from '../../objects.ts';
import type { App } from '../../testing/app.ts';
import { type TestCluster, testBreakages } from '../../testing/breakage.ts';

function load({ act, wait }: TestCluster, source = 'export function validate() {}'): void {
  act(run('orrery load guard.js', { 'guard.js': source }));
  wait(6);
}

function scaleWebhook({ type, wait }: TestCluster, replicas: number): void {
  type(`kubectl scale deployment guard -n orrery-extensions --replicas=${replicas}`);
  wait(2);
}

const addPod = ({ name, namespace, replicas }: App, { type }: TestCluster) =>
  type(`kubectl scale deployment ${name} -n ${namespace} --replicas=${replicas + 1}`);

testBreakages([
  {
    name: 'a webhook without Pods, which keeps a ReplicaSet from creating its own',
    after: (app, cluster) => {
      load(cluster);
      scaleWebhook(cluster, 0);
      addPod(app, cluster);
    },
    waitInSeconds: 5,
    names: () => ['orrery-extensions/guard', 'replicas'],
    healsInSeconds: 30,
  },
  {
    name: 'a configuration that outlived its Service, and a refused command',
    after: (_, cluster) => {
      load(cluster);
      cluster.type('kubectl delete service,deployment guard -n orrery-extensions');
      cluster.type('kubectl run extra --image=nginx');
    },
    waitInSeconds: 3,
    names: () => ['ValidatingWebhookConfiguration', 'orrery-extensions/guard', 'does not exist'],
    healsInSeconds: 3,
  },
  {
    name: 'a webhook that keeps a namespace from being emptied',
    after: (_, cluster) => {
      cluster.type('kubectl create namespace doomed');
      load(
        cluster,
        "export const rules = [{ operations: ['DELETE'], resources: ['configmaps'] }]; export const validate = () => 'protected';",
      );
      cluster.type('kubectl delete namespace doomed --wait=false');
    },
    waitInSeconds: 60,
    names: () => ['doomed', 'guard', 'protected'],
  },
  {
    name: 'a webhook that blocks its own replacement Pod',
    after: (app, cluster) => {
      load(
        cluster,
        'export const namespaceSelector = {}; export function mutate() {} export function validate() {}',
      );
      for (const replicas of [0, 1]) scaleWebhook(cluster, replicas);
      addPod(app, cluster);
    },
    waitInSeconds: 5,
    names: () => ['MutatingWebhookConfiguration', 'namespaceSelector', 'orrery-extensions'],
    healsInSeconds: 30,
  },
  {
    name: 'a webhook that throws',
    after: (app, cluster) => {
      load(cluster, 'export const validate = (request) => request.nope();');
      addPod(app, cluster);
    },
    waitInSeconds: 2,
    names: () => ['guard.js:1', 'TypeError'],
    healsInSeconds: 20,
  },
  {
    name: 'a webhook that denies the Pods',
    before: (_, cluster) => load(cluster, "export const validate = () => 'no Pods today';"),
    waitInSeconds: 5,
    names: ({ name }) => [name, 'guard', 'no Pods today'],
  },
]);

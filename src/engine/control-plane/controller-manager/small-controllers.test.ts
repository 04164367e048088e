import { describe, expect, test } from 'vitest';
import { CLUSTER_CA, ROOT_CA_ANNOTATIONS } from '../../../kube/api/cluster-ca.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation/clusterrole-aggregation.ts';
import { rootCaCertPublisher } from './root-ca-cert-publisher/root-ca-cert-publisher.ts';
import { serviceAccountController } from './serviceaccount/serviceaccount.ts';
import { requestLinesOf, NOW_US, viewOf } from './testing/view.ts';
import { ttlAfterFinishedController } from './ttl-after-finished/ttl-after-finished.ts';

const namespace = (phase: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'shop' },
  status: { phase },
});
const inShop = (kind: string, name: string, more: object = {}): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'shop', ...more },
});

describe('a namespace is given', () => {
  test('an account, unless it is there or the namespace goes', () => {
    const plan = (phase: string, accounts: readonly KubeObject[]) =>
      requestLinesOf(
        serviceAccountController.reconcile(
          'shop',
          viewOf(serviceAccountController, { namespaces: [namespace(phase)], serviceaccounts: accounts }),
        ),
      );
    expect(plan('Active', [])).toEqual(['POST serviceaccounts/shop/default']);
    expect(plan('Active', [inShop('ServiceAccount', 'default')])).toEqual([]);
    expect(plan('Terminating', [])).toEqual([]);
  });

  test('the certificate, again when somebody changed it', () => {
    const plan = (configmaps: readonly KubeObject[]) =>
      requestLinesOf(rootCaCertPublisher.reconcile('shop', viewOf(rootCaCertPublisher, { configmaps })));
    const map = inShop('ConfigMap', 'kube-root-ca.crt', { annotations: ROOT_CA_ANNOTATIONS });
    expect(plan([])).toEqual(['POST configmaps/shop/kube-root-ca.crt']);
    expect(plan([{ ...map, data: { 'ca.crt': 'mine' } }])).toEqual(['PUT configmaps/shop/kube-root-ca.crt']);
    expect(plan([{ ...map, data: { 'ca.crt': CLUSTER_CA } }])).toEqual([]);
  });
});

test('a Job that is done goes when its time is over, by what the server says of it', () => {
  const job = (seconds: number): KubeObject => ({
    ...inShop('Job', 'once', { uid: 'u' }),
    spec: { ttlSecondsAfterFinished: seconds },
    status: {
      conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: '2027-01-15T09:00:00Z' }],
    },
  });
  const view = viewOf(ttlAfterFinishedController, { jobs: [job(10)] }, NOW_US);
  expect(ttlAfterFinishedController.reconcile('shop/once', view).requeueAfterInUs).toBe(10_000_000);
  const over = { ...view, nowUs: NOW_US + 10_000_000 };
  const ask = ttlAfterFinishedController.reconcile('shop/once', over);
  const [action] = ask.batches[0]?.actions ?? [];
  if (action === undefined) throw new Error('it does not ask for the Job');
  const then = (seconds: number) =>
    ttlAfterFinishedController.proceed?.('shop/once', over, ask.then, [
      { action, code: 200, body: job(seconds) },
    ]);
  expect(requestLinesOf(then(10) ?? ask)).toEqual(['DELETE jobs.batch/shop/once']);
  expect(then(30)).toMatchObject({ batches: [], requeueAfterInUs: 20_000_000 });
});

test('a ClusterRole that is a sum has the rules of those that it names, each once', () => {
  const role = (name: string, more: object): KubeObject => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name, labels: { to: 'view' } },
    ...more,
  });
  const read = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { to: 'view' } }] };
  const clusterroles = [
    role('a', { rules: [read] }),
    role('b', { rules: [read] }),
    role('view', { aggregationRule }),
  ];
  const view = viewOf(clusterRoleAggregationController, { clusterroles });
  expect(view.keys).toEqual(['view']);
  const plan = clusterRoleAggregationController.reconcile('view', view);
  expect(plan.batches[0]?.actions[0]?.body).toMatchObject({ rules: [read] });
});

import { expect, test } from 'vitest';
import { IS_DEFAULT, LOCAL_PATH } from '../../kube/api/storage-class.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { byHost, clusterOf, deployment, node, object, ownedBy, pod, tainted } from '../testing/objects.ts';
import { findRemedies } from './search.ts';

/** For the last object. */
const remediesIn = (...objects: readonly KubeObject[]) =>
  findRemedies(clusterOf(...objects), objects.at(-1) as Pod);

const summariesIn = (...objects: readonly KubeObject[]) =>
  remediesIn(...objects).map(
    ({ changes, after }) => `${changes.map(({ kind }) => kind).join('+')} → ${after.best.join()}`,
  );

const linesIn = (...objects: readonly KubeObject[]) =>
  remediesIn(...objects).map(({ action }) => ('line' in action ? action.line : ''));

const busy = [node('a'), pod('db', '2800m', { nodeName: 'a' })];
const controlPlane = node('cp', tainted('node-role.kubernetes.io/control-plane'));

test('remedies differ in kind, and each has its destination', () => {
  expect(summariesIn(...busy, node('b', tainted('gpu')), pod('web', '2'))).toEqual([
    'request → a',
    'tolerate → b',
    'untaint → b',
  ]);
  expect(summariesIn(...busy, pod('web', '1'))).toEqual([]);
});

test('a Pod that selects a tainted node keeps its selector first', () => {
  const labels = { pool: 'gpu' };
  expect(
    summariesIn(node('a'), node('b', tainted('gpu'), labels), pod('web', '1', { nodeSelector: labels }))[0],
  ).toBe('tolerate → b');
});

test('a request is lowered to a round amount at which all replicas fit', () => {
  expect(linesIn(...busy, ...deployment('web', [pod('web-1', '2'), pod('web-2', '2')]))).toEqual([
    'kubectl set resources deployment web --requests=cpu=500m',
  ]);
});

test("a request is not lowered below a LimitRange's minimum", () => {
  const range = object('v1', 'LimitRange', 'floor', {
    limits: [{ type: 'Container', min: { cpu: '1500m' } }],
  });
  expect(summariesIn(...busy, range, pod('web', '2'))).toEqual(['priority → a']);
});

test('a rollout that would stall on the old Pods gets a larger maxUnavailable', () => {
  const affinity = { podAntiAffinity: byHost('web') };
  const web = deployment('web', [
    pod('web-1', '1', { affinity, nodeName: 'a' }),
    pod('web-2', '1', { affinity }),
  ]);
  expect(summariesIn(node('a'), ...web)).toEqual(['prefer-anti-affinity+max-unavailable → a']);
});

test('a control plane node never comes first, unless there is no worker', () => {
  const web = pod('web', '2', { nodeSelector: { disk: 'ssd' } });
  const fast = node('cp', controlPlane.spec, { disk: 'ssd' });
  expect(summariesIn(...busy, fast, web)).toEqual([
    'drop-selector+request → a',
    'label+request → a',
    'tolerate → cp',
  ]);
  expect(summariesIn(controlPlane, pod('web', '2'))).toEqual(['tolerate → cp', 'untaint → cp']);
});

test('the taints of a dead node are left alone, and the control plane does not stand in for it', () => {
  expect(
    summariesIn(node('a', tainted('node.kubernetes.io/unreachable')), controlPlane, pod('web', '1')),
  ).toEqual([]);
});

test('a node is not opened if another Pending Pod could take it', () => {
  expect(summariesIn(node('a', tainted('gpu')), pod('db', '3'), pod('web', '3'))).toEqual([
    'tolerate → a',
    'untaint+request → a',
  ]);
});

test('other Pending Pods keep their own names in a remedy', () => {
  const [remedy] = remediesIn(
    node('a', tainted('gpu')),
    pod('docs', '1'),
    pod('wiki', '1'),
    pod('web', '1'),
  ).filter(({ changes }) => changes[0]?.kind === 'untaint');
  expect(remedy?.after.nodes[0]?.pods.map((one) => one.pod.metadata.name)).toEqual(['docs', 'wiki']);
});

test('the Pod of an unknown controller is not edited', () => {
  const web = ownedBy(object('example.com/v1', 'Site', 'web', {}), pod('web', '1'));
  expect(linesIn(node('a', tainted("it's")), web)).toEqual(["kubectl taint node a 'it'\\''s:NoSchedule-'"]);
});

test('a missing claim is created, unless its name looks like a typo or replicas would share it', () => {
  const storageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'standard', annotations: { [IS_DEFAULT]: 'true' } },
    provisioner: LOCAL_PATH,
    volumeBindingMode: 'WaitForFirstConsumer',
  };
  const spec = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'archive' } }] };
  const web = pod('web', '1', spec);
  expect(linesIn(node('a'), storageClass, web)).toEqual(['kubectl create -f archive-claim.yaml']);
  expect(linesIn(node('a'), web)).toEqual([]);
  expect(
    linesIn(node('a'), storageClass, object('v1', 'PersistentVolumeClaim', 'archives', {}), web),
  ).toEqual([]);
  expect(
    linesIn(
      node('a'),
      storageClass,
      ...deployment('web', [pod('web-1', '1', spec), pod('web-2', '1', spec)]),
    ),
  ).toEqual([]);
});

test('a Job is recreated, and its CronJob is patched', () => {
  const web = pod('web', '5');
  const spec = { template: { spec: web.spec } };
  const cronJob = object('batch/v1', 'CronJob', 'web', { jobTemplate: { spec } });
  const job = ownedBy(cronJob, object('batch/v1', 'Job', 'web-1', spec));
  expect(linesIn(node('a'), cronJob, job, ownedBy(job, web))[0]).toMatch(
    /^kubectl patch cronjob web .*jobTemplate.*"4".* && kubectl replace --force -f web-1-fixed.yaml$/,
  );
});

test('a StatefulSet needs room for the replicas that it has not created yet', () => {
  const first = pod('db-0', '6');
  const withReplicas = (replicas: number) => {
    const set = object('apps/v1', 'StatefulSet', 'db', { replicas, template: { spec: first.spec } });
    return linesIn(node('a'), node('b'), set, ownedBy(set, first))[0];
  };
  expect(withReplicas(2)).toContain('--requests=cpu=4 ');
  expect(withReplicas(3)).toContain('--requests=cpu=2 ');
});

test('a remedy’s title has the request without the overhead', () => {
  const [remedy] = remediesIn(node('a'), pod('web', '6', { overhead: { cpu: '500m' } }));
  expect(remedy?.changes[0]?.title.params).toEqual({ count: 3 });
});

import { expect, test } from 'vitest';
import { diagnose } from './diagnose.ts';
import { startCluster, type TestCluster } from './testing/breakage.ts';

const CRASH = 'kubectl run crash --image=busybox:1.36 -- false';
const WEB = 'kubectl create deployment web --image=nginx:1.27';

const causesOf = (cluster: TestCluster) =>
  diagnose(cluster.snapshot())
    .filter(({ rank }) => rank !== undefined)
    .sort((a, b) => Number(a.rank) - Number(b.rank))
    .map(({ rootCause }) => rootCause.subject);

function clusterAfter(...lines: readonly string[]): TestCluster {
  const cluster = startCluster('standard', 1);
  for (const line of lines) {
    cluster.type(line);
    cluster.wait(25);
  }
  return cluster;
}

test('the newest lasting problem comes first, however often an older one recurs', () => {
  const cluster = clusterAfter(WEB, 'kubectl expose deployment web --port=80 --type=LoadBalancer', CRASH);
  cluster.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } });
  cluster.wait(5);
  cluster.type('kubectl set image deployment/web nginx=nginx:v10');
  cluster.wait(60);
  expect(causesOf(cluster)).toEqual([
    'deployments.apps/default/web',
    'kube-proxy/node-1',
    'pods/default/crash',
    'services/default/web',
  ]);
});

test.each([
  'kubectl get pods --as=bob',
  'kubectl exec deploy/web -- curl -s http://nowhere',
  'curl http://192.0.2.10:30999',
  'kubectl run Bad_Name --image=nginx:1.27',
])('the failure of `%s` comes last, and leaves with the next command', (line) => {
  const cluster = clusterAfter(WEB, CRASH, line);
  expect(causesOf(cluster)).toEqual(['pods/default/crash', expect.any(String)]);
  cluster.type('kubectl get pods');
  expect(causesOf(cluster)).toEqual(['pods/default/crash']);
  // The terminal can still explain it.
  expect(diagnose(cluster.snapshot())).toHaveLength(2);
});

test('a request that a Pod keeps repeating outlasts the next command', () => {
  const cluster = clusterAfter(
    "kubectl run client --image=busybox:1.36 -- sh -c 'while true; do wget -q nowhere; sleep 40; done'",
  );
  cluster.type('kubectl get pods');
  expect(causesOf(cluster)).toHaveLength(1);
});

import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

let cluster: ReturnType<typeof terminal>;
beforeAll(() => {
  cluster = terminal();
});

function workload(kind: string, name: string, spec: object = {}, container: object = {}): string {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }] },
  };
  return JSON.stringify({
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  });
}

const uidsOf = (what: string) => cluster.list(what).map(({ metadata }) => metadata.uid);
const ownersOf = (what: string) =>
  cluster.list(what).map(({ metadata }) => metadata.ownerReferences?.[0]?.uid);
/** `Running nginx:1.27`, sorted. */
const statesOf = (app: string) =>
  cluster
    .type(
      `kubectl get pods -l app=${app} --no-headers -o custom-columns=P:.status.phase,I:.spec.containers[0].image`,
    )
    .split('\n')
    .map((line) => line.replace(/ +/, ' '))
    .sort();

describe('adoption', () => {
  test.each([
    ['Deployment', 'replicasets'],
    ['StatefulSet', 'controllerrevisions'],
    ['DaemonSet', 'controllerrevisions'],
    ['ReplicaSet', 'pods'],
  ])('a recreated %s adopts its orphaned %s and keeps the Pods', (kind, dependents) => {
    const { apply, type, wait, get } = cluster;
    const name = kind.toLowerCase();
    apply(workload(kind, name));
    wait(10);
    const pods = uidsOf(`pods -l app=${name}`);
    type(`kubectl delete ${name} ${name} --cascade=orphan`);
    expect(ownersOf(`${dependents} -l app=${name}`)).toEqual([undefined]);
    apply(workload(kind, name));
    expect(ownersOf(`${dependents} -l app=${name}`)).toEqual([get(`${name} ${name}`).metadata.uid]);
    expect(uidsOf(`pods -l app=${name}`)).toEqual(pods);
  });

  test('a Deployment releases a relabelled ReplicaSet, and creates one with another name', () => {
    const { apply, type, get } = cluster;
    apply(workload('Deployment', 'shop'));
    type('kubectl label replicasets -l app=shop app=debug --overwrite');
    expect(ownersOf('replicasets -l app=debug')).toEqual([undefined]);
    expect(ownersOf('replicasets -l app=shop')).toHaveLength(1);
    expect(get('deployment shop')).toMatchObject({ status: { collisionCount: 1 } });
  });

  test('a StatefulSet adopts a finished Pod with one of its names, but no Pod with another name', () => {
    const { apply, type, wait } = cluster;
    type('kubectl run db-0 --image=busybox:1.36 --labels=app=db --restart=Never -- false');
    type('kubectl run db-client --image=nginx:1.27 --labels=app=db', 8);
    apply(workload('StatefulSet', 'db'));
    wait(8);
    expect(ownersOf('pods -l app=db').map(Boolean)).toEqual([true, false]);
    expect(statesOf('db')).toEqual(['Running nginx:1.27', 'Running nginx:1.27']);
  });
});

test('a DaemonSet with maxSurge keeps each old Pod until its replacement is available', () => {
  const { apply, type, wait } = cluster;
  apply(
    workload('DaemonSet', 'agent', { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
  );
  wait(10);
  const before = statesOf('agent');
  type('kubectl set image daemonset/agent main=nginx:no-such-tag', 15);
  expect(statesOf('agent')).toEqual(['Pending nginx:no-such-tag', ...before]);
  type('kubectl set image daemonset/agent main=nginx:1.28', 60);
  expect(statesOf('agent')).toEqual(before.map(() => 'Running nginx:1.28'));
});

test('a parallel StatefulSet deletes its unready Pods all at once', () => {
  const { apply, type, wait, list } = cluster;
  const container = {
    image: 'busybox:1.36',
    command: ['sleep', '3600'],
    readinessProbe: { exec: { command: ['false'] } },
  };
  apply(workload('StatefulSet', 'workers', { replicas: 3, podManagementPolicy: 'Parallel' }, container));
  wait(8);
  type('kubectl scale statefulset workers --replicas=0');
  expect(list('pods -l app=workers').filter(({ metadata }) => metadata.deletionTimestamp)).toHaveLength(3);
});

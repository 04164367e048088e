import { expect, test } from 'vitest';
import { diagnose, diagnoseSubject } from './diagnose.ts';
import { formatChains } from './report.ts';
import { generateApp } from './testing/app.ts';
import { FIRST_SEED, SMALL_CLUSTER, startCluster, type TestCluster } from './testing/breakage.ts';

/** Diagnoses at irregular instants, most densely right after a change. */
function expectNoProblems({ wait, snapshot }: TestCluster, seconds: number, stage: string): void {
  for (let elapsed = 0, step = 0.003; elapsed < seconds; elapsed += step, step = Math.min(1.3, step * 1.7)) {
    wait(step);
    expect(formatChains(diagnose(snapshot())), `${elapsed} s into: ${stage}`).toBe(formatChains([]));
  }
}

test.each([0, 1, 2, 3].map((i) => FIRST_SEED + i))(
  'a healthy app has no problem at any time (seed %i)',
  (seed) => {
    const app = generateApp(seed);
    const { name, namespace, manifests, object, podSpec, container, labels } = app;
    const cluster = startCluster(seed === FIRST_SEED ? 'standard' : SMALL_CLUSTER, seed);
    const task = {
      restartPolicy: 'Never',
      containers: [{ name: 'task', image: 'busybox:1.36', command: ['sleep', '3'] }],
    };
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    manifests.push(
      object('batch/v1', 'Job', 'migrate', { spec: { completions: 2, template: { spec: task } } }),
      object('v1', 'PersistentVolumeClaim', 'unused', { spec: claim }),
      object('v1', 'PersistentVolumeClaim', 'data', { spec: claim }),
      object('policy/v1', 'PodDisruptionBudget', name, {
        spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
      }),
    );
    container['livenessProbe'] = container['readinessProbe'];
    podSpec['initContainers'] = [{ name: 'setup', image: 'busybox:1.36', command: ['sleep', '2'] }];
    if (seed % 2 === 0) podSpec['volumes'] = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    else app.deployment.spec['strategy'] = seed % 4 === 1 ? { type: 'Recreate' } : {};
    cluster.act({
      kind: 'kubectl',
      session: 't1',
      line: 'kubectl apply -f a.json',
      files: { 'a.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifests }) },
    });
    expectNoProblems(cluster, 30, 'start-up');
    expect(cluster.snapshot().objects.get(`deployments.apps/${namespace}/${name}`)).toMatchObject({
      status: { readyReplicas: app.replicas },
    });
    for (const command of [
      `scale deployment ${name} --replicas=5`,
      `rollout restart deployment ${name}`,
      `scale deployment ${name} --replicas=1`,
      `delete deployment,service ${name}`,
    ]) {
      cluster.act({ kind: 'kubectl', session: 't1', line: `kubectl ${command} -n ${namespace}` });
      expectNoProblems(cluster, 20, command);
    }
  },
);

test.each([
  'ha+dns+ingress+metrics+cloud+dashboard+standbys',
  'kubeadm',
  'standard+runtimes+prometheus',
  'standard+logs',
])('the preset %s has no problem while it starts', (preset) =>
  expectNoProblems(startCluster(preset, FIRST_SEED, 0), 45, preset),
);

test('a rollout whose surge Pod has to wait for a free node is not a problem', () => {
  const { manifests, deployment, podSpec, labels, name, namespace } = generateApp(FIRST_SEED);
  const term = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };
  podSpec['affinity'] = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  Object.assign(deployment.spec, {
    replicas: 3,
    strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } },
  });
  const cluster = startCluster(SMALL_CLUSTER, FIRST_SEED);
  cluster.apply(manifests);
  cluster.wait(20);
  cluster.type(`kubectl rollout restart deployment ${name} -n ${namespace}`);
  expectNoProblems(cluster, 30, 'the rollout');
});

test('independent faults give one chain each, whatever the number of replicas', () => {
  const cluster = startCluster(SMALL_CLUSTER, FIRST_SEED);
  cluster.type('kubectl create deployment web --image=nginx:1.999 --replicas=30');
  cluster.type('kubectl create deployment db --image=mysql:8');
  cluster.apply([{ apiVersion: 'v1', kind: 'Event', metadata: { name: 'about-nothing' } }]);
  cluster.wait(90);
  const snapshot = cluster.snapshot();
  const [db, web, ...others] = diagnose(snapshot);
  expect([db?.rootCause.value, web?.rootCause.value, others]).toEqual([
    'MYSQL_ROOT_PASSWORD',
    'nginx:1.999',
    [],
  ]);
  const pods = web?.links[1]?.alike ?? [];
  expect(pods).toHaveLength(29);
  // Only the diagnosis of the whole cluster ranks its chains.
  expect(diagnoseSubject(snapshot, pods[7] as string)).toEqual([{ ...web, rank: undefined }]);
  expect(diagnoseSubject(snapshot, 'nodes/node-1')).toEqual([]);
});

test('API objects alone are enough, and a cause that they do not show is called unknown', () => {
  const cluster = startCluster(SMALL_CLUSTER, FIRST_SEED);
  cluster.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
  cluster.wait(70);
  cluster.type('kubectl run web --image=nginx:1.999');
  cluster.wait(20);
  const { objects, unixUs } = cluster.snapshot();
  expect(diagnose({ objects, unixUs }).map(({ rootCause }) => rootCause)).toMatchObject([
    { subject: 'pods/default/web', field: 'spec.containers[0].image' },
    { subject: 'nodes/node-1', isUnknown: true },
  ]);
});

import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { diagnose } from '../../diagnose.ts';
import { formatChains } from '../../report.ts';
import { generateApp } from '../../testing/app.ts';
import { FIRST_SEED, SMALL_CLUSTER, startCluster, type TestCluster } from '../../testing/breakage.ts';
import {
  addClient,
  addIngress,
  DNS,
  get,
  INGRESS,
  NETWORKING,
  NODE_PORT,
  ownUrl,
  send,
  sendToIngress,
} from '../../testing/network.ts';

describe('reports nothing', () => {
  const report = (cluster: TestCluster) => formatChains(diagnose(cluster.snapshot()));
  const HEALTHY = formatChains([]);

  test('while an app with traffic starts and rolls out', () => {
    const app = generateApp(FIRST_SEED);
    const cluster = startCluster(INGRESS, FIRST_SEED);
    const watch = (seconds: number) => {
      for (let i = 0; i < seconds * 2; i += 1) {
        cluster.wait(0.5);
        expect(report(cluster)).toBe(HEALTHY);
      }
    };
    addIngress(app);
    addClient(app, 'kube-public');
    cluster.apply(app.manifests);
    sendToIngress(app, cluster);
    watch(30);
    get(({ name, namespace, port }) => `${name}.${namespace}:${port}`, 'kube-public')(app, cluster);
    get(() => 'example.com', 'kube-public')(app, cluster);
    cluster.type(
      `kubectl exec client -n kube-public -- nslookup ${app.name}.${app.namespace}.svc.cluster.local`,
    );
    cluster.type(`kubectl rollout restart deployment ${app.name} -n ${app.namespace}`);
    watch(25);
    const pods = cluster.snapshot().objects.list<Pod>('pods', app.namespace);
    expect(
      pods.every(({ object }) => object.metadata.annotations?.['kubectl.kubernetes.io/restartedAt']),
    ).toBe(true);
  });

  test('for a deny-all policy or zero replicas that no request has met, or once a typo is corrected', () => {
    const app = generateApp(FIRST_SEED + 1);
    const cluster = startCluster(DNS, FIRST_SEED);
    addClient(app);
    cluster.apply(app.manifests);
    cluster.wait(20);
    get((one) => `x${ownUrl(one)}`)(app, cluster);
    expect(report(cluster)).not.toBe(HEALTHY);
    get(ownUrl)(app, cluster);
    cluster.apply([app.object(NETWORKING, 'NetworkPolicy', 'deny-all', { spec: { podSelector: {} } })]);
    cluster.wait(5);
    expect(report(cluster)).toBe(HEALTHY);
    cluster.type(`kubectl scale deployment ${app.name} -n ${app.namespace} --replicas=0`);
    cluster.wait(10);
    expect(report(cluster)).toBe(HEALTHY);
  });
});

test('external requests that have stopped are in the past tense', () => {
  const cluster = startCluster(SMALL_CLUSTER, FIRST_SEED);
  cluster.type(`kubectl create service nodeport web --tcp=80 --node-port=${NODE_PORT}`);
  cluster.wait(15);
  const reportAt = (perSecond: number) => {
    send(cluster, NODE_PORT, { perSecond });
    cluster.wait(3);
    return formatChains(diagnose(cluster.snapshot()));
  };
  expect(reportAt(5)).toMatch(/External requests to \S+ fail\b/);
  expect(reportAt(0)).toMatch(/An external request to \S+ failed/);
});

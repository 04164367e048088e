import { describe, expect, test } from 'vitest';
import { diagnoseSubject } from '../../diagnose.ts';
import { startCluster, type TestCluster } from '../../testing/breakage.ts';
import { DNS } from '../../testing/network.ts';
import { inEnglish } from '../../texts.ts';

const object = (kind: string, name: string, fields: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...fields,
});

const PROXY = [
  object('ConfigMap', 'site', { data: { 'site.conf': 'server { location / { proxy_pass http://api; } }' } }),
  object('Pod', 'web', {
    spec: {
      containers: [
        {
          name: 'nginx',
          image: 'nginx:1.27',
          volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }],
        },
      ],
      volumes: [{ name: 'site', configMap: { name: 'site' } }],
    },
  }),
];

const emptyService = (spec: object = {}) =>
  object('Service', 'api', { spec: { selector: { app: 'missing' }, ports: [{ port: 80 }], ...spec } });

const causesOfWeb = (cluster: TestCluster) =>
  diagnoseSubject(cluster.snapshot(), 'pods/default/web').map(({ rootCause }) => inEnglish(rootCause.text));

describe('nginx cannot resolve an upstream Service that has no endpoints', () => {
  test('blames only DNS while CoreDNS is down', () => {
    const cluster = startCluster(DNS, 1);
    cluster.type('kubectl scale deployment coredns -n kube-system --replicas=0');
    cluster.wait(10);
    cluster.apply([emptyService(), ...PROXY]);
    cluster.wait(40);
    expect(causesOfWeb(cluster)).toEqual([expect.stringContaining('kube-system/coredns')]);
  });

  test('blames the earlier lookup if the Service was created afterwards', () => {
    const cluster = startCluster(DNS, 1);
    cluster.apply(PROXY);
    // By now the restart back-off is long enough for the Service to settle before the next attempt.
    cluster.wait(100);
    cluster.apply([emptyService()]);
    cluster.wait(20);
    expect(causesOfWeb(cluster)).toEqual([expect.stringContaining('could not resolve `api`')]);
  });

  test('blames the selector if the Service is headless', () => {
    const cluster = startCluster(DNS, 1);
    cluster.apply([emptyService({ clusterIP: 'None' }), ...PROXY]);
    cluster.wait(40);
    expect(causesOfWeb(cluster)).toEqual([expect.stringContaining('app=missing')]);
  });
});

import { expect, test } from 'vitest';
import { diagnose } from '../../diagnose.ts';
import { formatChains } from '../../report.ts';
import type { App, Draft } from '../../testing/app.ts';
import {
  type Breakage,
  FIRST_SEED,
  SMALL_CLUSTER,
  startCluster,
  testBreakages,
  testNoProblems,
} from '../../testing/breakage.ts';

/** Adds a second container, so that the app's own server and probe stay as they are. */
const addContainer = ({ podSpec }: App, fields: Draft) =>
  (podSpec['containers'] as Draft[]).push({ name: 'helper', image: 'busybox:1.36', ...fields });
const stress = (size: string) => ({
  image: 'polinux/stress',
  command: ['stress', '--vm', '1', '--vm-bytes', size, '--vm-hang', '1'],
});

testBreakages([
  {
    name: 'a misspelt image name',
    before: (app) => addContainer(app, { image: 'rediss:7' }),
    names: ({ name }) => [name, 'containers[1].image', 'rediss:7', 'redis'],
    healsInSeconds: 30,
  },
  {
    name: 'a rollout to a tag that does not exist',
    after: ({ name, namespace, container }, { type }) =>
      type(`kubectl set image deployment/${name} ${String(container['name'])}=nginx:1.999 -n ${namespace}`),
    names: ({ name }) => ['Deployment', name, 'image', 'nginx:1.999'],
    healsInSeconds: 10,
  },
  {
    name: 'an invalid image name',
    before: ({ container }) => (container['image'] = 'Nginx:Latest'),
    names: ({ name }) => [name, 'Nginx:Latest'],
  },
  {
    name: 'a registry that cannot be reached',
    before: ({ container, word }) => (container['image'] = `${word}.invalid/app:1`),
    names: ({ name, word }) => [name, `${word}.invalid`],
  },
  {
    name: 'imagePullPolicy Never',
    before: ({ container }) => (container['imagePullPolicy'] = 'Never'),
    names: ({ name }) => [name, 'imagePullPolicy', 'Never'],
    healsInSeconds: 30,
  },
  {
    name: 'a private image whose pull secret is missing',
    before: ({ container, podSpec, word }) => {
      container['image'] = 'company-backend:1';
      podSpec['imagePullSecrets'] = [{ name: word }];
    },
    names: ({ name, word }) => [name, 'imagePullSecrets[0].name', word],
  },
  {
    name: 'a command that is not in the image',
    before: ({ container, word }) => (container['command'] = [`/bin/${word}`]),
    names: ({ name, word }) => [name, 'command', `no executable \`/bin/${word}\``],
  },
  {
    name: 'a command that fails, with its log line',
    before: (app) =>
      addContainer(app, { command: ['sh', '-c', 'echo "fatal: $TOKEN$((40+2))" >&2; exit 3'] }),
    names: ({ name }) => [name, 'containers[1].command', 'code 3'],
    mentions: ['Log: fatal: 42'],
  },
  {
    name: 'a container that completes under restartPolicy Always',
    before: (app) => addContainer(app, { image: 'ubuntu:24.04' }),
    names: ({ name }) => [name, 'containers[1].command', 'restartPolicy'],
    healsInSeconds: 30,
  },
  {
    name: 'a database without its password',
    before: (app) => addContainer(app, { image: 'postgres:17' }),
    waitInSeconds: 60,
    names: ({ name }) => [name, 'env', 'POSTGRES_PASSWORD'],
  },
  {
    name: 'a memory limit that is too low',
    before: (app) => addContainer(app, { ...stress('250M'), resources: { limits: { memory: '100Mi' } } }),
    names: ({ name }) => [name, 'containers[1].resources.limits.memory', '100Mi'],
  },
  {
    name: 'a Pod that is evicted for using the node’s memory',
    before: (app) => addContainer(app, stress('8150M')),
    waitInSeconds: 45,
    names: ({ name }) => [name, 'containers[1].resources.requests.memory', 'evicted'],
  },
  {
    name: 'an init container that fails',
    before: ({ podSpec }) =>
      (podSpec['initContainers'] = [
        { name: 'setup', image: 'busybox:1.36', command: ['sh', '-c', 'exit 2'] },
      ]),
    names: ({ name }) => [name, 'initContainers[0].command', 'code 2'],
  },
  {
    name: 'an init container that waits for a missing Service',
    preset: 'standard+dns',
    before: ({ podSpec, word }) => {
      const command = ['sh', '-c', `until nslookup ${word}; do sleep 2; done`];
      podSpec['initContainers'] = [{ name: 'wait', image: 'busybox:1.28', command }];
    },
    names: ({ name, word }) => [name, 'Service', word],
  },
  {
    name: 'a readiness probe on the wrong port',
    before: ({ container, port }) => (container['readinessProbe'] = { httpGet: { path: '/', port } }),
    names: ({ name, port }) => [name, 'readinessProbe.httpGet.port', String(port)],
    healsInSeconds: 45,
  },
  {
    name: 'a readiness probe on the wrong path',
    before: ({ container, word, targetPort }) =>
      (container['readinessProbe'] = { httpGet: { path: `/${word}`, port: targetPort } }),
    names: ({ name, word }) => [name, 'readinessProbe.httpGet.path', `/${word}`],
  },
  {
    name: 'a readiness command that fails',
    before: ({ container, word }) =>
      (container['readinessProbe'] = { exec: { command: ['cat', `/tmp/${word}`] } }),
    waitInSeconds: 40,
    names: ({ name, word }) => [name, 'readinessProbe.exec.command', word],
  },
  {
    name: 'a liveness probe on the wrong port',
    before: ({ container, port }) => (container['livenessProbe'] = { tcpSocket: { port }, periodSeconds: 3 }),
    waitInSeconds: 200,
    names: ({ name, port }) => [name, 'livenessProbe.tcpSocket.port', String(port)],
    healsInSeconds: 30,
  },
  {
    name: 'a liveness probe that starts too early',
    before: ({ container, targetPort }) => {
      container['image'] = 'nginx:1.27';
      container['command'] = ['sh', '-c', "sleep 60; nginx -g 'daemon off;'"];
      container['livenessProbe'] = { httpGet: { path: '/', port: targetPort }, periodSeconds: 2 };
    },
    waitInSeconds: 100,
    names: ({ name }) => [name, 'livenessProbe.initialDelaySeconds'],
  },
  {
    name: 'a readiness gate that nothing sets',
    before: ({ podSpec, word }) => (podSpec['readinessGates'] = [{ conditionType: `example.com/${word}` }]),
    waitInSeconds: 40,
    names: ({ name, word }) => [name, 'readinessGates', word],
  },
  {
    name: 'a postStart hook that fails',
    before: ({ container }) =>
      (container['lifecycle'] = { postStart: { exec: { command: ['sh', '-c', 'exit 1'] } } }),
    names: ({ name }) => [name, 'lifecycle.postStart'],
  },
  {
    name: 'a misspelt ConfigMap name',
    before: ({ container, name }) => (container['envFrom'] = [{ configMapRef: { name: `${name}-confg` } }]),
    names: ({ name }) => ['Deployment', 'envFrom[0].configMapRef.name', `${name}-confg`],
    healsInSeconds: 30,
  },
  {
    name: 'a misspelt key of a Secret',
    before: ({ container, name }) =>
      (container['env'] = [
        { name: 'TOKEN', valueFrom: { secretKeyRef: { name: `${name}-secret`, key: 'tokn' } } },
      ]),
    names: ({ name }) => [`${name}-secret`, 'secretKeyRef.key', 'tokn'],
    healsInSeconds: 30,
  },
  {
    name: 'a volume from a Secret that does not exist',
    before: ({ container, podSpec, word }) => {
      podSpec['volumes'] = [{ name: 'tls', secret: { secretName: word } }];
      container['volumeMounts'] = [{ name: 'tls', mountPath: '/tls' }];
    },
    names: ({ name, word }) => [name, 'volumes[0].secret.secretName', word],
  },
  {
    name: 'a failed liveness probe, while the kubelet waits for the container to stop',
    before: ({ podSpec, manifests, word }) => {
      manifests.pop();
      const livenessProbe = { exec: { command: ['cat', `/tmp/${word}`] }, periodSeconds: 1 };
      podSpec['containers'] = [
        { name: 'app', image: 'busybox:1.36', command: ['sleep', '600'], livenessProbe },
      ];
    },
    waitInSeconds: 20,
    names: ({ word }) => ['livenessProbe.exec.command', word],
  },
  {
    name: 'an init container that exits because a host name does not resolve',
    preset: 'standard+dns',
    before: ({ podSpec, word }) => {
      podSpec['initContainers'] = [
        { name: 'fetch', image: 'busybox:1.36', command: ['wget', `http://www.${word}.invalid`] },
      ];
    },
    names: ({ name, word }) => [name, `www.${word}.invalid`],
  },
  ...['livenessProbe', 'readinessProbe'].map(
    (probe): Breakage => ({
      name: `a page that a ${probe} has passed on is deleted`,
      before: ({ container, deployment }) => {
        deployment.spec['replicas'] = 1;
        container['image'] = 'nginx:1.27';
        container[probe] = { httpGet: { path: '/50x.html', port: 80 }, periodSeconds: 2 };
      },
      after: ({ name, namespace }, { type, wait }) => {
        wait(10);
        type(`kubectl exec deploy/${name} -n ${namespace} -- rm /usr/share/nginx/html/50x.html`);
      },
      waitInSeconds: 12,
      names: () => [`${probe}.httpGet.path`, 'The path is right'],
      omits: ['Suggested fix'],
    }),
  ),
  ...['OnFailure', 'Never'].map((restartPolicy) => ({
    name: `a liveness probe stops a server, which exits with 0, under restartPolicy ${restartPolicy}`,
    before: (app: App) => {
      const livenessProbe = { tcpSocket: { host: 'localhost', port: 80 }, periodSeconds: 5 };
      const containers = [{ name: 'web', image: 'nginx:1.27', livenessProbe }];
      app.manifests.push(app.object('v1', 'Pod', 'probed', { spec: { restartPolicy, containers } }));
    },
    waitInSeconds: 40,
    names: () => ['probed', 'livenessProbe.tcpSocket.host'],
    mentions: [restartPolicy === 'Never' ? 'is not restarted' : 'The kubelet restarts'],
  })),
  {
    name: 'a script that is split into several items after sh -c',
    before: (app) => addContainer(app, { command: ['/bin/sh', '-c'], args: ['sleep', '3600'] }),
    names: () => ['containers[1].args', 'one item: `sleep 3600`'],
  },
  ...[
    ['POSTGRES_PASSWROD', 'env[0].name'],
    ['postgres_password', 'env[0].name'],
    ['POSTGRES_USER', 'no value'],
  ].map(([name, words = '']) => ({
    name: `a database that has ${name} and no password`,
    before: (app: App) => addContainer(app, { image: 'postgres:17', env: [{ name, value: 'a' }] }),
    waitInSeconds: 45,
    names: () => [words, '`POSTGRES_PASSWORD`'],
  })),
]);

testNoProblems([
  {
    name: 'a Pod that completes in its second run, after a probe ended the first',
    before: ({ manifests, object }) => {
      const task = {
        name: 'task',
        image: 'busybox:1.36',
        command: ['sh', '-c', '[ -f /state/tried ] && exit 0; touch /state/tried; sleep 600'],
        livenessProbe: { exec: { command: ['false'] }, initialDelaySeconds: 3, failureThreshold: 1 },
        volumeMounts: [{ name: 'state', mountPath: '/state' }],
      };
      const volumes = [{ name: 'state', emptyDir: {} }];
      const spec = {
        restartPolicy: 'OnFailure',
        terminationGracePeriodSeconds: 2,
        containers: [task],
        volumes,
      };
      manifests.push(object('v1', 'Pod', 'task', { spec }));
    },
    waitInSeconds: 60,
  },
]);

test('a container keeps restarting only after its second exit', () => {
  const cluster = startCluster(SMALL_CLUSTER, FIRST_SEED);
  cluster.type(`kubectl run app --image=busybox:1.36 -- sh -c 'sleep 15; exit 1'`);
  cluster.wait(25);
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('has exited once');
  cluster.wait(20);
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('keeps restarting');
});

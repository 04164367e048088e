import type { App, Draft } from '../../testing/app.ts';
import { type Breakage, testBreakages } from '../../testing/breakage.ts';
import { DNS, send, withClient } from '../../testing/network.ts';

const probing = (
  name: string,
  probe: Draft,
  words: readonly string[],
  more: Partial<Breakage> = {},
): Breakage => ({
  name,
  before: ({ container }) => (container['readinessProbe'] = { periodSeconds: 2, ...probe }),
  names: (app) => [app.name, ...words],
  waitInSeconds: 40,
  ...more,
});

function serveOnLoopback({ container }: App): void {
  container['image'] = 'python:3.12';
  container['command'] = ['python', '-m', 'http.server', '80', '--bind', '127.0.0.1'];
}

function configureNginx(app: App, config: string): void {
  app.manifests.splice(1, 0, app.object('v1', 'ConfigMap', 'site', { data: { 'site.conf': config } }));
  app.podSpec['volumes'] = [{ name: 'site', configMap: { name: 'site' } }];
  Object.assign(app.container, {
    image: 'nginx:1.27',
    volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }],
  });
}

const callingApi = (name: string, flags: string, words: readonly string[]): Breakage => ({
  name,
  after: (_, { type }) =>
    type(
      `kubectl run caller --restart=Never --image=curlimages/curl:8.10.1 --command -- sh -c 'curl ${flags} https://10.96.0.1/api; sleep 600'`,
    ),
  names: () => ['caller', ...words],
});

const HEALS = { healsInSeconds: 40 };

testBreakages([
  probing(
    'HTTPS to a plain server',
    { httpGet: { port: 80, scheme: 'HTTPS' } },
    ['scheme', 'plain HTTP'],
    HEALS,
  ),
  probing(
    'localhost as the host',
    { httpGet: { port: 80, host: 'localhost' } },
    ['httpGet.host', 'the node'],
    HEALS,
  ),
  probing('a Service as the host', { tcpSocket: { port: 80, host: 'db' } }, ['tcpSocket.host', 'DNS'], HEALS),
  probing('gRPC to an HTTP server', { grpc: { port: 80 } }, ['grpc.port', 'gRPC health checks']),
  {
    name: 'HTTP to Redis',
    before: ({ container }) =>
      Object.assign(container, {
        image: 'redis:7',
        readinessProbe: { periodSeconds: 2, httpGet: { port: 6379 } },
      }),
    names: () => ['httpGet.port', 'without an HTTP response'],
    waitInSeconds: 40,
  },
  probing('gRPC to a closed port', { grpc: { port: 9090 } }, ['grpc.port', 'listens on `80`']),
  probing('a probe command that is not in the image', { exec: { command: ['healthcheck'] } }, [
    'no such executable',
  ]),
  {
    name: 'a probe command that calls a missing Service',
    preset: DNS,
    before: ({ container, word }) =>
      Object.assign(container, {
        image: 'nginx:1.27',
        readinessProbe: { periodSeconds: 2, exec: { command: ['curl', '-sf', `http://${word}`] } },
      }),
    names: ({ word }) => ['Service', word],
  },
  {
    name: 'plain HTTP to a TLS port',
    before: (app) =>
      configureNginx(
        app,
        'server { listen 80 ssl; ssl_certificate /run/secrets/kubernetes.io/serviceaccount/ca.crt; }',
      ),
    names: ({ name }) => [name, 'scheme', 'HTTPS'],
  },
  {
    name: 'a redirect loop',
    before: (app) => configureNginx(app, 'server { return 302 /; }'),
    names: ({ name }) => [name, 'loop'],
  },
  {
    name: 'a probe of a server on 127.0.0.1',
    before: serveOnLoopback,
    waitInSeconds: 70,
    names: ({ name }) => [name, '127.0.0.1', '0.0.0.0'],
  },
  withClient(
    'a Service in front of a server on 127.0.0.1',
    (app) => {
      configureNginx(app, 'server { listen 127.0.0.1:80; }');
      delete app.container['readinessProbe'];
    },
    ({ name }) => [name, '127.0.0.1'],
  ),
  {
    name: 'two servers on one port',
    before: ({ podSpec, container }) =>
      (podSpec['containers'] as Draft[]).push({ name: 'second', image: container['image'] }),
    names: ({ name }) => [name, 'second', 'network namespace'],
  },
  {
    name: 'a port of the node with hostNetwork',
    before: (app) => {
      configureNginx(app, 'server { listen 10250; }');
      Object.assign(app.podSpec, { hostNetwork: true });
      app.deployment.spec['replicas'] = 1;
    },
    names: ({ name }) => [name, 'hostNetwork', '10250'],
  },
  {
    name: 'a hostPort on another node',
    before: ({ podSpec, container, deployment }) => {
      podSpec['nodeName'] = 'node-2';
      container['ports'] = [{ containerPort: 80, hostPort: 8080 }];
      deployment.spec['replicas'] = 1;
    },
    after: (_, cluster) => send(cluster, 8080),
    waitInSeconds: 5,
    names: ({ name }) => [name, 'hostPort', 'node-2'],
  },
  withClient(
    "a partial name in BusyBox's nslookup",
    () => undefined,
    () => ['kubernetes.default.svc.cluster.local'],
    {
      after: ({ namespace }, { type }) =>
        type(`kubectl exec client -n ${namespace} -- nslookup kubernetes.default`),
    },
  ),
  {
    name: 'a port forward to a closed port',
    after: ({ name, namespace }, { type }) => {
      type(`kubectl port-forward -n ${namespace} deploy/${name} 8080 &`);
      type('curl localhost:8080');
    },
    names: () => ['port `8080`', 'port forward'],
  },
  callingApi('a Pod that does not trust the API server', '', ['ca.crt']),
  callingApi('a Pod with a wrong token', '-k -H "Authorization: Bearer old"', ['token']),
]);

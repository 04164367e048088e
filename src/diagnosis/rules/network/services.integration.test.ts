import type { Draft } from '../../testing/app.ts';
import { type Breakage, testBreakages } from '../../testing/breakage.ts';
import {
  exposeOnNodes,
  get,
  HEALS,
  NODE_PORT,
  nothing,
  send,
  setPort,
  withClient,
} from '../../testing/network.ts';

testBreakages([
  {
    name: 'misspelt selector',
    before: (app) => void (app.service.spec['selector'] = { app: `${app.name}p` }),
    names: ({ name }) => ['spec.selector', `app=${name}p`],
    ...HEALS,
  },
  {
    name: 'Service in another namespace than its Pods',
    before: (app) => void (app.service['metadata'] = { name: app.name, namespace: 'kube-public' }),
    names: ({ name, namespace }) => [`kube-public/${name}`, `namespace \`${namespace}\``],
  },
  {
    name: 'no selector',
    before: (app) => {
      delete app.service.spec['selector'];
    },
    names: ({ name }) => [name, 'spec.selector'],
    ...HEALS,
  },
  {
    name: 'a slow server without a readiness probe',
    before: (_app, cluster) => {
      cluster.type('orrery images load images.yaml', {
        'images.yaml': 'images:\n  example/slow:\n    ports: 80\n    startup: 100s\n    tags: [latest]\n',
      });
      cluster.type('kubectl create deployment slow --image=example/slow');
      cluster.type('kubectl create service nodeport slow --tcp=80:80 --node-port=30600');
    },
    after: (_app, cluster) => {
      cluster.wait(20);
      cluster.type('curl 192.0.2.10:30600');
    },
    waitInSeconds: 3,
    names: () => ['slow', 'readinessProbe'],
    omits: ['targetPort'],
  },
  {
    name: 'wrong targetPort',
    before: (app) => setPort(app, { targetPort: 9090 }),
    names: ({ name }) => [name, 'targetPort', '9090'],
    ...HEALS,
  },
  {
    name: 'unknown port name',
    before: (app) => setPort(app, { targetPort: app.word }),
    names: ({ word }) => ['targetPort', word],
    ...HEALS,
  },
  {
    name: 'UDP for a web server',
    before: (app) => setPort(app, { protocol: 'UDP' }),
    names: () => ['protocol', 'UDP'],
    ...HEALS,
  },
  {
    name: 'LoadBalancer without a cloud',
    before: (app) => void (app.service.spec['type'] = 'LoadBalancer'),
    names: ({ name }) => [name, 'LoadBalancer'],
    ...HEALS,
  },
  withClient(
    'request to a workload with no replicas',
    (app) => void (app.deployment.spec['replicas'] = 0),
    ({ name }) => [name, 'spec.replicas'],
    HEALS,
  ),
  withClient(
    'request to a port that the Service lacks',
    nothing,
    ({ name, port }) => [name, '81', String(port)],
    { after: get(({ name }) => `${name}:81`) },
  ),
  withClient(
    'selector that also matches the client',
    (app) => {
      app.service.spec['selector'] = { role: 'client' };
      Object.assign(app.deployment.spec['template'] as Draft, {
        metadata: { labels: { ...app.labels, role: 'client' } },
      });
    },
    () => ['spec.selector', 'role=client', 'client'],
    HEALS,
  ),
  {
    name: 'externalTrafficPolicy Local on a node without Pods',
    before: (app) => {
      exposeOnNodes(app);
      app.service.spec['externalTrafficPolicy'] = 'Local';
      app.podSpec['nodeName'] = 'node-2';
    },
    after: (_app, cluster) => send(cluster, NODE_PORT),
    names: () => ['externalTrafficPolicy', 'node-1'],
    ...HEALS,
  },
  {
    name: 'deleted kube-proxy DaemonSet',
    preset: 'kubeadm-2+single-cp',
    before: (app, cluster) => {
      exposeOnNodes(app);
      cluster.wait(5);
      cluster.type('kubectl -n kube-system delete daemonset kube-proxy');
      cluster.wait(5);
    },
    after: (_app, cluster) => send(cluster, NODE_PORT),
    names: () => ['DaemonSet `kube-proxy`', 'node-1'],
  },
  {
    name: 'stopped kube-proxy',
    before: (app, cluster) => {
      exposeOnNodes(app);
      cluster.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } });
    },
    after: (_app, cluster) => send(cluster, NODE_PORT),
    names: () => ['kube-proxy', 'node-1'],
    ...HEALS,
  },
  {
    name: 'wrong node port',
    before: exposeOnNodes,
    after: (_app, cluster) => send(cluster, 30_501),
    names: ({ name }) => ['30501', name],
  },
  {
    name: 'targetPort that an image unknown to the simulator does not declare',
    before: (app) => {
      app.podSpec['containers'] = [
        { name: 'app', image: 'ghcr.io/acme/orders:2.3', ports: [{ containerPort: 3000 }] },
      ];
    },
    names: ({ name, targetPort }) => [name, 'targetPort', `\`${targetPort}\``, '`3000` as `containerPort`'],
    ...HEALS,
  },
  ...[
    [
      'v1',
      'Endpoints',
      { subsets: [{ addresses: [{ ip: '192.0.2.90' }], ports: [{ port: 5432 }] }] },
    ] as const,
    [
      'discovery.k8s.io/v1',
      'EndpointSlice',
      {
        addressType: 'IPv4',
        endpoints: [{ addresses: ['192.0.2.90'] }],
        ports: [{ name: 'pg', port: 5432 }],
      },
    ] as const,
  ].map(
    ([apiVersion, kind, fields]): Breakage => ({
      name: `${kind} whose port has another name than the Service's`,
      before: ({ manifests, object, namespace }) =>
        void manifests.push(
          object('v1', 'Service', 'db', { spec: { ports: [{ name: 'sql', port: 5432 }] } }),
          {
            ...object(apiVersion, kind, 'db', fields),
            metadata: { name: 'db', namespace, labels: { 'kubernetes.io/service-name': 'db' } },
          },
        ),
      names: () => [`ports[0].name\` of ${kind} `, '`sql`'],
      ...HEALS,
    }),
  ),
]);

import { describe, expect, test } from 'vitest';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { diagnose } from '../../diagnose.ts';
import { formatChains } from '../../report.ts';
import { type App, type Draft, generateApp } from '../../testing/app.ts';
import {
  type Breakage,
  FIRST_SEED,
  startCluster,
  type TestCluster,
  testBreakages,
} from '../../testing/breakage.ts';

const DNS = 'standard+dns';
const INGRESS = 'standard+dns+ingress';
const NETWORKING = 'networking.k8s.io/v1';
const GATEWAY = 'gateway.networking.k8s.io/v1';
const HOST = 'shop.example';
const NODE_PORT = 30_500;

const setPort = (app: App, fields: Draft) => {
  app.service.spec['ports'] = [{ port: app.port, targetPort: app.targetPort, ...fields }];
};

function addClient(app: App, namespace = app.namespace, spec: Draft = {}): void {
  const containers = [{ name: 'client', image: 'busybox:1.36', command: ['sleep', '3600'] }];
  const metadata = { name: 'client', namespace, labels: { role: 'client' } };
  app.manifests.push({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } });
}

const get = (url: (app: App) => string, namespace?: string) => (app: App, cluster: TestCluster) =>
  cluster.type(`kubectl exec client -n ${namespace ?? app.namespace} -- wget -qO- -T 2 ${url(app)}`);
const ownUrl = ({ name, port }: App) => `${name}:${port}`;

function send(
  cluster: TestCluster,
  port: number,
  { host = HOST, path = '/', node = 'node-1', perSecond = 5 } = {},
): void {
  const address = cluster.snapshot().objects.get<Node>(`nodes/${node}`)?.status?.addresses?.[0]?.address;
  const url = `http://${address}:${port}${path}`;
  cluster.act({
    kind: 'traffic',
    traffic: { url, perSecond, keptConnections: 0, headers: [['Host', host]] },
  });
}
const sendToIngress = (_app: App, cluster: TestCluster) => send(cluster, 30_080);

function exposeOnNodes(app: App): void {
  app.service.spec['type'] = 'NodePort';
  setPort(app, { nodePort: NODE_PORT });
}

function addIngress(
  app: App,
  {
    service = app.name,
    port = app.port,
    host = HOST,
    path = '/',
    spec = { ingressClassName: 'nginx' } as Draft,
  } = {},
): void {
  const paths = [
    { path, pathType: 'Prefix', backend: { service: { name: service, port: { number: port } } } },
  ];
  app.manifests.push(
    app.object(NETWORKING, 'Ingress', 'site', { spec: { ...spec, rules: [{ host, http: { paths } }] } }),
  );
}

function addRoute(app: App, { gateway = 'edge', service = app.name } = {}): void {
  const listeners = [{ name: 'http', port: 80, protocol: 'HTTP' }];
  const rules = [{ backendRefs: [{ name: service, port: app.port }] }];
  app.manifests.push(
    {
      apiVersion: GATEWAY,
      kind: 'GatewayClass',
      metadata: { name: 'own' },
      spec: { controllerName: 'k8s.io/ingress-nginx' },
    },
    app.object(GATEWAY, 'Gateway', 'edge', { spec: { gatewayClassName: 'own', listeners } }),
    app.object(GATEWAY, 'HTTPRoute', 'site', {
      spec: { parentRefs: [{ name: gateway }], hostnames: [HOST], rules },
    }),
  );
}

const addPolicy = (app: App, name: string, spec: Draft) =>
  app.manifests.push(app.object(NETWORKING, 'NetworkPolicy', name, { spec }));
const fromRole = (role: string) => [{ podSelector: { matchLabels: { role } } }];

/** A client Pod requests the app's Service after `prepare` has broken something. */
const withClient = (
  name: string,
  prepare: (app: App) => void,
  names: Breakage['names'],
  more: Partial<Breakage> = {},
): Breakage => ({
  name,
  preset: DNS,
  before: (app) => {
    addClient(app);
    prepare(app);
  },
  after: get(ownUrl),
  names,
  ...more,
});
const HEALS = { healsInSeconds: 15 };
const nothing = () => undefined;

describe('Services', () =>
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
      before: (app) => void delete app.service.spec['selector'],
      names: ({ name }) => [name, 'spec.selector'],
      ...HEALS,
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
  ]));

const withIngress = (
  name: string,
  before: (app: App) => void,
  names: Breakage['names'],
  more: Partial<Breakage> = HEALS,
): Breakage => ({
  name,
  preset: INGRESS,
  before,
  after: sendToIngress,
  names,
  ...more,
});

describe('Ingress and HTTPRoute', () =>
  testBreakages([
    {
      name: 'no controller',
      before: (app) => addIngress(app),
      names: () => ['site', 'No ingress controller'],
    },
    withIngress(
      'unknown class',
      (app) => addIngress(app, { spec: { ingressClassName: app.word } }),
      ({ word }) => ['ingressClassName', word],
    ),
    withIngress(
      'no class',
      (app) => addIngress(app, { spec: {} }),
      () => ['site', 'ingressClassName'],
    ),
    withIngress(
      'misspelt backend',
      (app) => addIngress(app, { service: `${app.name}x` }),
      ({ name }) => ['site', `${name}x`],
    ),
    withIngress(
      'backend port that the Service lacks',
      (app) => addIngress(app, { port: 81 }),
      () => ['site', 'port.number', '81'],
    ),
    withIngress(
      'misspelt host',
      (app) => addIngress(app, { host: 'shop.exmaple' }),
      () => ['site', 'host', 'shop.exmaple'],
    ),
    withIngress(
      'other path',
      (app) => addIngress(app, { path: '/api' }),
      () => ['site', 'path', '/api'],
      {},
    ),
    withIngress(
      'missing TLS Secret',
      (app) =>
        addIngress(app, {
          spec: { ingressClassName: 'nginx', tls: [{ hosts: [HOST], secretName: app.word }] },
        }),
      ({ word }) => ['secretName', word],
      {},
    ),
    withIngress(
      '502 from a wrong targetPort',
      (app) => {
        addIngress(app);
        setPort(app, { targetPort: 9090 });
      },
      () => ['targetPort', '9090'],
    ),
    withIngress(
      'controller scaled to zero',
      (app) => addIngress(app),
      () => ['ingress-nginx-controller', 'spec.replicas'],
      {
        after: (_app, cluster) =>
          cluster.type('kubectl scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0'),
        healsInSeconds: 40,
      },
    ),
    withIngress(
      'policy that blocks the controller',
      (app) => {
        addIngress(app);
        addPolicy(app, 'same-namespace', { podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] });
      },
      () => ['same-namespace', 'spec.ingress[0].from', 'ingress-nginx'],
      { healsInSeconds: 20 },
    ),
    withIngress(
      'route to a missing Gateway',
      (app) => addRoute(app, { gateway: 'egde' }),
      () => ['HTTPRoute', 'parentRefs', 'egde'],
    ),
    withIngress(
      'route to a missing Service',
      (app) => addRoute(app, { service: `${app.name}x` }),
      ({ name }) => ['HTTPRoute', `${name}x`],
    ),
  ]));

describe('DNS', () =>
  testBreakages([
    withClient('no CoreDNS', nothing, () => ['CoreDNS'], { preset: 'standard' }),
    withClient('CoreDNS scaled to zero', nothing, () => ['coredns', 'spec.replicas'], {
      after: (app, cluster) => {
        cluster.type('kubectl scale deployment coredns -n kube-system --replicas=0');
        cluster.wait(10);
        get(ownUrl)(app, cluster);
      },
      healsInSeconds: 30,
    }),
    withClient('misspelt name', nothing, ({ name }) => [`\`x${name}\``, `\`${name}\``], {
      after: get((app) => `x${ownUrl(app)}`),
    }),
    {
      name: 'short name from another namespace',
      preset: DNS,
      before: (app) => addClient(app, 'kube-public'),
      after: get(ownUrl, 'kube-public'),
      names: ({ name, namespace }) => [`${name}.${namespace}`],
    },
    {
      name: 'dnsPolicy Default',
      preset: DNS,
      before: (app) => addClient(app, app.namespace, { dnsPolicy: 'Default' }),
      after: get(ownUrl),
      names: () => ['client', 'dnsPolicy', 'Default'],
    },
    {
      name: 'misspelt name in a variable of the app',
      preset: DNS,
      before: (app) => {
        exposeOnNodes(app);
        setPort(app, { nodePort: NODE_PORT, targetPort: 8080 });
        const env = [{ name: 'PAYMENT_URL', value: 'http://paymnet:8080' }];
        app.podSpec['containers'] = [{ name: 'cart', image: 'kubeorrery/shop:1.0', args: ['cart'], env }];
        const containers = [{ name: 'payment', image: 'kubeorrery/shop:1.0', args: ['payment'] }];
        app.manifests.push(
          {
            apiVersion: 'v1',
            kind: 'Pod',
            metadata: { name: 'payment', namespace: app.namespace, labels: { app: 'payment' } },
            spec: { containers },
          },
          app.object('v1', 'Service', 'payment', {
            spec: { selector: { app: 'payment' }, ports: [{ port: 8080 }] },
          }),
        );
      },
      after: (_app, cluster) => send(cluster, NODE_PORT),
      names: ({ name }) => [name, 'PAYMENT_URL', 'paymnet'],
      healsInSeconds: 30,
    },
  ]));

describe('NetworkPolicy', () =>
  testBreakages([
    withClient(
      'deny all ingress',
      (app) => addPolicy(app, app.word, { podSelector: {} }),
      ({ word }) => [word, 'ingress'],
      HEALS,
    ),
    withClient(
      'egress without DNS',
      (app) =>
        addPolicy(app, app.word, {
          podSelector: {},
          policyTypes: ['Egress'],
          egress: [{ to: [{ podSelector: {} }] }],
        }),
      ({ word }) => [word, 'egress', '53'],
      HEALS,
    ),
    withClient(
      'wrong peer label',
      (app) => addPolicy(app, app.word, { podSelector: {}, ingress: [{ from: fromRole('frontend') }] }),
      ({ word }) => [word, 'role=frontend', 'role=client'],
      HEALS,
    ),
    withClient(
      "the Service's port in place of the Pod's",
      (app) =>
        addPolicy(app, app.word, {
          podSelector: {},
          ingress: [{ from: fromRole('client'), ports: [{ port: app.port }] }],
        }),
      ({ word, port }) => [word, 'spec.ingress[0].ports', String(port)],
      HEALS,
    ),
    withClient(
      'allowing policy with a misspelt podSelector',
      (app) => {
        addPolicy(app, 'deny-all', { podSelector: {} });
        addPolicy(app, app.word, {
          podSelector: { matchLabels: { app: `${app.name}x` } },
          ingress: [{ from: fromRole('client') }],
        });
      },
      ({ word, name }) => [word, 'spec.podSelector', `${name}x`],
      HEALS,
    ),
  ]));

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

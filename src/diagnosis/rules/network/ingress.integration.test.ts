import type { App } from '../../testing/app.ts';
import { type Breakage, testBreakages } from '../../testing/breakage.ts';
import {
  addIngress,
  addPolicy,
  HEALS,
  HOST,
  INGRESS,
  sendToIngress,
  setPort,
} from '../../testing/network.ts';

const GATEWAY = 'gateway.networking.k8s.io/v1';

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
    'ExternalName backend',
    (app) => {
      const spec = { type: 'ExternalName', externalName: 'shop.example' };
      app.manifests.push(app.object('v1', 'Service', 'alias', { spec }));
      addIngress(app, { service: 'alias' });
    },
    () => ['alias', 'not simulated'],
    {},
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
]);

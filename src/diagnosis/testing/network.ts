/** Clients, traffic and routes for the tests of the network rules. */
import type { Node } from '../../kube/types/node.ts';
import type { App, Draft } from './app.ts';
import type { Breakage, TestCluster } from './breakage.ts';

export const DNS = 'standard+dns+single-cp';
export const INGRESS = 'standard+dns+ingress+single-cp';
export const NETWORKING = 'networking.k8s.io/v1';
export const HOST = 'shop.example';
export const NODE_PORT = 30_500;

export const setPort = (app: App, fields: Draft): void => {
  app.service.spec['ports'] = [{ port: app.port, targetPort: app.targetPort, ...fields }];
};

export function addClient(app: App, namespace = app.namespace, spec: Draft = {}): void {
  const containers = [{ name: 'client', image: 'busybox:1.36', command: ['sleep', '3600'] }];
  const metadata = { name: 'client', namespace, labels: { role: 'client' } };
  app.manifests.push({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec } });
}

export const get =
  (url: (app: App) => string, namespace?: string) =>
  (app: App, cluster: TestCluster): void =>
    cluster.type(`kubectl exec client -n ${namespace ?? app.namespace} -- wget -qO- -T 2 ${url(app)}`);
export const ownUrl = ({ name, port }: App): string => `${name}:${port}`;

export function send(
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
export const sendToIngress = (_app: App, cluster: TestCluster): void => send(cluster, 30_080);

export function exposeOnNodes(app: App): void {
  app.service.spec['type'] = 'NodePort';
  setPort(app, { nodePort: NODE_PORT });
}

export function addIngress(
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

export const addPolicy = (app: App, name: string, spec: Draft): void =>
  void app.manifests.push(app.object(NETWORKING, 'NetworkPolicy', name, { spec }));

/** A client Pod requests the app's Service after `prepare` has broken something. */
export const withClient = (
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
export const HEALS = { healsInSeconds: 15 };
export const nothing = (): void => undefined;

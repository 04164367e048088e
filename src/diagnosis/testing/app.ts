import { createHash } from 'node:crypto';

/** A manifest, or a part of one, that a test may edit. */
export type Draft = Record<string, unknown>;

/** A healthy app: a Namespace, a ConfigMap, a Secret, a Deployment and a Service. */
export interface App {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number;
  /** The Service's port. */
  readonly port: number;
  /** The port on which the container listens. */
  readonly targetPort: number;
  readonly labels: Readonly<Record<string, string>>;
  /** A random word for whatever else a breakage has to name. */
  readonly word: string;
  /** Applied in this order. The fields below point into it. */
  readonly manifests: Draft[];
  readonly namespaceMetadata: Draft;
  readonly deployment: Draft & { spec: Draft };
  readonly podSpec: Draft;
  readonly container: Draft;
  readonly service: Draft & { spec: Draft };
  /** Makes a manifest in the app's namespace. */
  readonly object: (apiVersion: string, kind: string, name: string, fields: Draft) => Draft;
}

const NAMES = ['shop', 'cart', 'billing', 'search', 'catalog', 'orders', 'reviews', 'gateway'];
const WORDS = ['amber', 'basalt', 'cobalt', 'dune', 'ember', 'fjord', 'garnet', 'harbor'];
const SERVERS = [
  { image: 'nginx:1.27', targetPort: 80 },
  { image: 'httpd:2.4', targetPort: 80 },
  { image: 'nginx:1.28-alpine', targetPort: 80 },
];

export function generateApp(seed: number): App {
  const bytes = [...createHash('sha256').update(String(seed)).digest()];
  const below = (limit: number) => (bytes.pop() as number) % limit;
  const pick = <T>(values: readonly T[]) => values[below(values.length)] as T;
  const name = `${pick(NAMES)}-${below(100)}`;
  const namespace = pick(['default', 'dev', 'staging', `team-${below(10)}`]);
  const { image, targetPort } = pick(SERVERS);
  const [replicas, port, labels] = [1 + below(3), 8000 + below(200), { app: name }];
  const object = (apiVersion: string, kind: string, objectName: string, fields: Draft) => ({
    apiVersion,
    kind,
    metadata: { name: objectName, namespace },
    ...fields,
  });
  const container = {
    name: pick(['app', 'server', 'main']),
    image,
    ports: [{ name: 'http', containerPort: targetPort }],
    envFrom: [{ configMapRef: { name: `${name}-config` } }],
    env: [{ name: 'TOKEN', valueFrom: { secretKeyRef: { name: `${name}-secret`, key: 'token' } } }],
    resources: { requests: { cpu: `${50 + below(50)}m`, memory: '64Mi' } },
    readinessProbe: { httpGet: { path: '/', port: targetPort }, periodSeconds: 2 + below(4) },
  };
  const podSpec = { containers: [container] };
  const template = { metadata: { labels: { ...labels } }, spec: podSpec };
  const deployment = {
    ...object('apps/v1', 'Deployment', name, {}),
    spec: { replicas, selector: { matchLabels: { ...labels } }, template },
  };
  const service = {
    ...object('v1', 'Service', name, {}),
    spec: { selector: { ...labels }, ports: [{ port, targetPort }] },
  };
  const namespaceMetadata = { name: namespace };
  const manifests = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: namespaceMetadata },
    object('v1', 'ConfigMap', `${name}-config`, { data: { MODE: 'production' } }),
    object('v1', 'Secret', `${name}-secret`, { stringData: { token: 'example' } }),
    deployment,
    service,
  ];
  const parts = { manifests, namespaceMetadata, deployment, podSpec, container, service, object };
  return { name, namespace, replicas, port, targetPort, labels, word: pick(WORDS), ...parts };
}

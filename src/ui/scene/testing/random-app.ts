/** A seeded app with an object for every form, and a namesake in another namespace that no form may count. */
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { openStoryHarness, type StoryHarness } from '../../narration/story/testing/story-harness.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';

const REPLICAS = [0, 1, 3, 12];
const NAMES = ['web', 'payment-gateway-adapter-for-partners'];
const NAMESPACES = ['team-recommendations-staging', 'default', 'shop'];
const STRATEGIES = [
  { type: 'RollingUpdate' },
  { type: 'Recreate' },
  { type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: '50%' } },
  { type: 'RollingUpdate', rollingUpdate: { maxSurge: '100%', maxUnavailable: 0 } },
];
export const OTHER_NAMESPACE = 'other';
const ADD_ONS = 'ingress+cloud+fast-metrics+prometheus-operator+logs+dashboard';
const FILES = {
  'hook.js': `export const validate = () => true;`,
  'watcher.js': `export const reconciles = 'ConfigMap'; export function reconcile() {}`,
  'crd.json': JSON.stringify({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'backups.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Backup', plural: 'backups' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  }),
};

export interface RandomApp {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number;
  readonly objects: readonly object[];
}

const object = (apiVersion: string, kind: string, metadata: object, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata,
  ...fields,
});

function templateOf(app: string, config: string) {
  const probe = { httpGet: { path: '/', port: 80 }, periodSeconds: 5 };
  const container = {
    name: 'nginx',
    image: 'nginx:1.27',
    ports: [{ name: 'http', containerPort: 80 }],
    resources: { requests: { cpu: '50m', memory: '32Mi' }, limits: { memory: '128Mi' } },
    readinessProbe: probe,
    livenessProbe: probe,
    envFrom: [{ configMapRef: { name: config } }],
  };
  return { metadata: { labels: { app } }, spec: { containers: [container] } };
}

/** Any four consecutive seeds have every number of replicas, strategy, name and namespace. */
function randomApp(seed: number): RandomApp {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'app')), 0);
  const [name, namespace] = [NAMES[(seed + Math.floor(seed / 4)) % 2] ?? '', NAMESPACES[seed % 3] ?? ''];
  const replicas = REPLICAS[seed % 4] ?? 0;
  const strategy = STRATEGIES[(seed + Math.floor(seed / 4)) % 4];
  const [meta, selector] = [{ name, namespace }, { matchLabels: { app: name } }];
  const workload = (own: object, count: number) => [
    object('v1', 'ConfigMap', own, { data: { GREETING: 'hello' } }),
    object('apps/v1', 'Deployment', own, {
      spec: { replicas: count, strategy, selector, template: templateOf(name, name) },
    }),
  ];
  const task = {
    template: {
      spec: {
        restartPolicy: 'Never',
        containers: [{ name: 'work', image: 'busybox:1.36', command: [random.pick(['true', 'false'])] }],
      },
    },
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const [store, backend] = [`${name}-db`, { service: { name, port: { number: 80 } } }];
  const objects = [
    ...[namespace, OTHER_NAMESPACE]
      .filter((one) => one !== 'default')
      .map((one) => object('v1', 'Namespace', { name: one })),
    ...workload(meta, replicas),
    ...workload({ name, namespace: OTHER_NAMESPACE }, 1),
    object(
      'v1',
      'Service',
      { ...meta, labels: { app: name } },
      {
        spec: {
          type: 'LoadBalancer',
          selector: { app: name },
          ports: [{ name: 'http', port: 80, nodePort: 30100 }],
        },
      },
    ),
    object(
      'apps/v1',
      'StatefulSet',
      { name: store, namespace },
      {
        spec: {
          replicas,
          podManagementPolicy: random.pick(['OrderedReady', 'Parallel']),
          updateStrategy: { type: random.pick(['RollingUpdate', 'OnDelete']) },
          selector: { matchLabels: { app: store } },
          template: templateOf(store, name),
          volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
        },
      },
    ),
    object('batch/v1', 'Job', meta, { spec: { ...task, completions: replicas, parallelism: replicas } }),
    object('batch/v1', 'CronJob', meta, { spec: { schedule: '* * * * *', jobTemplate: { spec: task } } }),
    object('policy/v1', 'PodDisruptionBudget', meta, { spec: { selector, minAvailable: '50%' } }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', meta, {
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
        minReplicas: Math.max(1, replicas),
        maxReplicas: replicas + 2,
        metrics: [
          {
            type: 'Resource',
            resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
          },
        ],
      },
    }),
    object('v1', 'ResourceQuota', meta, { spec: { hard: { pods: '70' } } }),
    object('networking.k8s.io/v1', 'NetworkPolicy', meta, {
      spec: { podSelector: selector, ingress: [{ ports: [{ port: 80 }] }] },
    }),
    object('networking.k8s.io/v1', 'Ingress', meta, {
      spec: {
        ingressClassName: 'nginx',
        rules: [{ host: `${name}.example`, http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }],
      },
    }),
    object('gateway.networking.k8s.io/v1', 'Gateway', meta, {
      spec: { gatewayClassName: 'nginx', listeners: [{ name: 'http', protocol: 'HTTP', port: 80 }] },
    }),
    object('gateway.networking.k8s.io/v1', 'HTTPRoute', meta, {
      spec: {
        parentRefs: [{ name }],
        hostnames: [`route.${name}.example`],
        rules: [{ backendRefs: [{ name, port: 80 }] }],
      },
    }),
    object(
      'monitoring.coreos.com/v1',
      'ServiceMonitor',
      { ...meta, labels: { release: 'main' } },
      {
        spec: { selector, endpoints: [{ port: 'http' }] },
      },
    ),
    object('v1', 'ConfigMap', { name: `${name}-held`, namespace, finalizers: ['example.com/backup'] }),
  ];
  return { name, namespace, replicas, objects };
}

/** Returns the instants to draw: at rest, and in the middle of a rollout. */
function play(
  { trace, act, runTo }: StoryHarness,
  { name, namespace, objects }: RandomApp,
): readonly number[] {
  const files = { ...FILES, 'app.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) };
  const wait = (seconds: number) => runTo(trace.frontierUs + seconds * SECOND_IN_US);
  const run = (line: string, seconds = 1) => {
    act({ kind: 'kubectl', session: 't1', line, files });
    wait(seconds);
  };
  wait(15);
  run('kubectl apply -f crd.json -f app.json; orrery load watcher.js; helm install cache orrery/redis', 5);
  run(
    `kubectl config set-context --current --namespace=${namespace}; kubectl delete configmap ${name}-held --wait=false`,
  );
  run('kubectl run client --image=busybox:1.36 -- sleep 3600; orrery load hook.js', 25);
  run('kubectl create token viewer -n headlamp');
  act({ kind: 'dashboard', click: { do: 'sign-in', on: 'headlamp/viewer', value: '' } });
  const headers = [['Host', `${name}.example`]] as const;
  act({
    kind: 'traffic',
    traffic: { url: 'http://192.0.2.10:30080/', perSecond: 4, keptConnections: 0, headers },
  });
  run(`kubectl exec client -- wget -qO- -T 2 ${name}`, 5);
  const atRestUs = trace.frontierUs;
  run(`kubectl set image deployment/${name} nginx=nginx:1.28`, 6);
  return [atRestUs, trace.frontierUs];
}

export interface RandomRun extends Pick<StoryHarness, 'trace' | 'roster'> {
  readonly app: RandomApp;
  readonly instantsUs: readonly number[];
}

export function playRandomApp(seed: number): RandomRun {
  const base = seed % 4 === 0 ? 'kubeadm+single-cp' : 'ha+standbys+dns';
  const [app, harness] = [randomApp(seed), openStoryHarness(42, `${base}+${ADD_ONS}`)];
  return { ...harness, app, instantsUs: play(harness, app) };
}

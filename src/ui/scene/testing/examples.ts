/** Clusters in which each kind of scheduling decision happens, for tests and film strips. */

import type { Action } from '../../../protocol/action.ts';
import type { Fault } from '../../../protocol/fault.ts';
import { FIRST_POD } from '../first-pod.ts';

export interface SceneExample {
  readonly preset: string;
  /** Command lines that prepare the cluster. They may apply `setup.yaml`. */
  readonly setup: string;
  readonly files: Readonly<Record<string, string>>;
  /** Creates the Pod that the scene follows: the last one whose name starts with `web`. */
  readonly line: string;
  /** Begins just before `line`. */
  readonly fault?: Fault;
  /** Happens `LATER_IN_US` after `line`. */
  readonly later?: Action;
}

export const LATER_IN_US = 6_000_000;

type Fields = Readonly<Record<string, unknown>>;

const IMAGE = 'nginx:1.27';

export function pod(name: string, requests: Fields, spec: Fields = {}, container: Fields = {}): Fields {
  const containers = [{ name, image: IMAGE, resources: { requests }, ...container }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name } },
    spec: { containers, ...spec },
  };
}

/** A Pod that is already on a node. */
export function app(
  name: string,
  node: number,
  cpu: number,
  memoryInGi: number,
  container: Fields = {},
): Fields {
  const requests = cpu === 0 ? {} : { cpu, memory: `${memoryInGi}Gi` };
  return pod(
    name,
    requests,
    { nodeName: `node-${node}` },
    { image: 'registry.k8s.io/pause:3.10', ...container },
  );
}

const list = (items: readonly Fields[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

export function example(
  apps: readonly Fields[],
  web: Fields,
  commands = '',
  preset = 'standard',
): SceneExample {
  return {
    preset,
    setup: [apps.length === 0 ? 'true' : 'kubectl apply -f setup.yaml', commands].filter(Boolean).join('; '),
    files: { 'setup.yaml': list(apps), 'web.yaml': list([web]) },
    line: 'kubectl apply -f web.yaml',
  };
}

const SHOP = [
  app('db', 1, 2, 4),
  app('auth', 1, 1, 1),
  app('cache', 2, 1, 4),
  app('api', 2, 1, 1, { image: IMAGE }),
  app('log', 3, 0.5, 1),
];
const SMALL = [app('db', 1, 0, 0), app('api', 1, 0, 0), app('cache', 2, 0, 0), app('queue', 3, 0, 0)];
const WEB = { cpu: 1.5, memory: '1Gi' };

const replica = (node: number, name: string): Fields => ({
  ...app(name, node, 0, 0),
  metadata: { name, labels: { app: 'web' } },
});
const selecting = (name: string, topologyKey = 'kubernetes.io/hostname') => ({
  topologyKey,
  labelSelector: { matchLabels: { app: name } },
});
const required = (name: string) => ({ requiredDuringSchedulingIgnoredDuringExecution: [selecting(name)] });

const LOCAL_VOLUME = [
  {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'disk' },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      local: { path: '/tmp' },
      nodeAffinity: {
        required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }] },
      },
    },
  },
  {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: {
      storageClassName: '',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  },
];

const crowd = (nodes: number): readonly Fields[] =>
  Array.from({ length: nodes }, (_, i) =>
    app(`app-${i + 1}`, i + 1, 0.5 + ((i * 7) % 6) * 0.55, 1 + (i % 4)),
  );

const check = (failureThreshold: number) => ({
  exec: { command: ['cat', '/tmp/ok'] },
  periodSeconds: 1,
  failureThreshold,
});

/** `script` creates and removes the file that the probes look for. */
const probed = (script: string, probes: Fields): SceneExample =>
  example(
    SMALL,
    pod(
      'web',
      {},
      { terminationGracePeriodSeconds: 1 },
      { image: 'busybox:1.36', command: ['sh', '-c', `${script}; sleep 3600`], ...probes },
    ),
  );

const ON_NODE_2 = example(SMALL, pod('web', {}, { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } }));
const DELETE: Action = { kind: 'kubectl', session: 't1', line: 'kubectl delete pod web' };
const HEAL: Action = { kind: 'heal-all' };

export const SCENE_EXAMPLES: Readonly<Record<string, SceneExample>> = {
  'first-pod': FIRST_POD,
  tie: { ...example([], {}), line: `kubectl run web --image=${IMAGE}` },
  memory: example(SHOP, pod('web', { cpu: 0.1, memory: '3500Mi' })),
  taint: example(
    SHOP,
    pod('web', { cpu: 1 }),
    'kubectl taint node node-3 gpu=true:NoSchedule; kubectl cordon node-2',
  ),
  selector: example(
    SMALL,
    pod('web', {}, { nodeSelector: { disk: 'ssd' } }),
    'kubectl label node node-1 disk=hdd; kubectl label node node-2 disk=ssd',
  ),
  affinity: example(
    [
      ...SMALL,
      replica(3, 'old-web'),
      { ...app('cache-2', 3, 0, 0), metadata: { name: 'cache-2', labels: { app: 'cache' } } },
    ],
    pod('web', {}, { affinity: { podAffinity: required('cache'), podAntiAffinity: required('web') } }),
  ),
  spread: example(
    [replica(1, 'blue-web'), replica(1, 'old-web'), replica(2, 'new-web'), app('db', 3, 0, 0)],
    pod(
      'web',
      {},
      {
        topologySpreadConstraints: [
          {
            ...selecting('web', 'topology.kubernetes.io/zone'),
            maxSkew: 1,
            whenUnsatisfiable: 'DoNotSchedule',
          },
        ],
      },
    ),
    'for n in 1 2 3; do kubectl label node node-$n topology.kubernetes.io/zone=zone-$n; done',
  ),
  volume: example(
    [...SMALL, ...LOCAL_VOLUME],
    pod('web', {}, { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
    'kubectl label node node-2 disk=true',
  ),
  port: example(
    [...SMALL, app('proxy', 2, 0, 0, { ports: [{ containerPort: 80, hostPort: 80 }] })],
    pod('web', {}, {}, { ports: [{ containerPort: 80, hostPort: 80 }] }),
  ),
  preemption: example(
    [app('db', 1, 3.5, 1), app('api', 2, 1.5, 1), app('batch', 2, 2, 1), app('cache', 3, 3, 1)],
    pod('web', { cpu: 2 }, { priorityClassName: 'high' }),
    'kubectl create priorityclass high --value=1000; kubectl taint node node-1 node-3 team=data:NoSchedule',
  ),
  unschedulable: example(SHOP, pod('web', { cpu: 64 })),
  funnel: example(
    crowd(24),
    pod('web', WEB),
    'kubectl taint node node-7 node-13 gpu=true:NoSchedule',
    'nodes-24',
  ),
  hundred: example(crowd(100), pod('web', WEB), '', 'nodes-100'),
  deployment: {
    ...example(
      [...SMALL, app('a-rather-long-name', 2, 0, 0, { command: ['false'], image: 'busybox:1.36' })],
      {},
      '',
      'ha+dns',
    ),
    line: `kubectl create deployment web-storefront --image=${IMAGE} --replicas=5`,
  },
  replacement: {
    ...example(SMALL, {}, `kubectl create deployment web --image=${IMAGE} --replicas=3`),
    line: 'kubectl delete --wait=false $(kubectl get pods -l app=web -o name | head -1)',
  },
  readiness: probed('sleep 2; touch /tmp/ok', { readinessProbe: check(3) }),
  startup: probed('sleep 2; touch /tmp/ok', { startupProbe: check(9) }),
  'startup-fails': probed('true', { startupProbe: check(2) }),
  liveness: probed('touch /tmp/ok; sleep 2; rm /tmp/ok', { livenessProbe: check(3) }),
  delete: { ...ON_NODE_2, later: DELETE },
  'delete-pending': { ...example(SHOP, pod('web', { cpu: 64 })), later: DELETE },
  'stopped-scheduler': { ...ON_NODE_2, fault: { kind: 'stop', part: 'kube-scheduler/cp-1' }, later: HEAL },
  'paused-kubelet': { ...ON_NODE_2, fault: { kind: 'pause', part: 'kubelet/node-2' }, later: HEAL },
  'cut-link': { ...ON_NODE_2, fault: { kind: 'cut', a: 'kubelet/node-2', b: 'kube-apiserver/cp-1' } },
  'bad-image': example(SHOP, pod('web', WEB, {}, { image: 'ngnix:1.27' })),
  'missing-volume': example(
    [],
    pod(
      'web',
      {},
      { volumes: [{ name: 'config', configMap: { name: 'nope' } }] },
      { volumeMounts: [{ name: 'config', mountPath: '/config' }] },
    ),
  ),
};

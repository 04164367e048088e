/** A made-up cluster for trying the feature. No real scheduler has seen it, so it has no recorded messages. */
import { streamSeed, WordStream } from '../base/hashing/random-stream.ts';
import { controllerReference } from '../kube/api/owner-references.ts';
import type { KubeObject } from '../kube/json/value.ts';
import type { PodSpec } from '../kube/types/pod.ts';
import { HOSTNAME, ZONE } from '../scheduling/framework/node-info.ts';

const GPU = 'nvidia.com/gpu';
const CREATED = '2026-03-02T08:00:00Z';
const READY = { type: 'Ready', status: 'True' };
/** The apps that fill the nodes, and their CPU requests in thousandths. */
const APPS = Object.entries({ search: 2000, api: 1000, cart: 700, web: 400, mail: 100 });

const times = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));

function node(pool: string, i: number): KubeObject {
  const name = `${pool}-${i + 1}`;
  const labels = { [HOSTNAME]: name, pool, [ZONE]: `zone-${'abc'[i % 3]}` };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, uid: name, labels, creationTimestamp: CREATED },
    spec:
      pool === 'gpu' ? { taints: [{ key: GPU, effect: 'NoSchedule' }] } : { unschedulable: i % 29 === 28 },
    status: {
      allocatable: { cpu: '8', memory: '32Gi', pods: '110', ...(pool === 'gpu' && { [GPU]: '4' }) },
      conditions: [{ ...READY, lastHeartbeatTime: '2026-03-02T09:30:00Z' }],
    },
  };
}

const requesting = (cpu: string, memory: string, limits = {}): PodSpec => ({
  containers: [
    {
      name: 'main',
      image: 'example.com/app:1.0',
      resources: { requests: { cpu, memory, ...limits }, limits },
    },
  ],
});

/** A Deployment with a Pod on each of the nodes. An empty name gives a Pending Pod. */
function deployment(
  key: string,
  spec: PodSpec,
  nodes: readonly string[],
  creationTimestamp = CREATED,
): readonly KubeObject[] {
  const [namespace, app = ''] = key.split('/');
  const labels = { app, 'pod-template-hash': '6d5f8' };
  const named = (kind: string, name: string, owner?: KubeObject): KubeObject => ({
    apiVersion: kind === 'Pod' ? 'v1' : 'apps/v1',
    kind,
    metadata: {
      name,
      namespace,
      uid: name,
      labels,
      creationTimestamp,
      ownerReferences: owner && [controllerReference(owner)],
    },
  });
  const [replicas, readyReplicas] = [nodes.length, nodes.filter(Boolean).length];
  const workload = {
    spec: { replicas, selector: { matchLabels: { app } }, template: { metadata: { labels: { app } }, spec } },
    status: { replicas, readyReplicas, updatedReplicas: replicas, availableReplicas: readyReplicas },
  };
  const owner = { ...named('Deployment', app), ...workload };
  const set = { ...named('ReplicaSet', `${app}-6d5f8`, owner), ...workload };
  const containerStatuses = [
    { name: 'main', ready: true, restartCount: 0, state: { running: { startedAt: CREATED } } },
  ];
  const pods = nodes.map((nodeName, i) => ({
    ...named('Pod', `${app}-6d5f8-${(36 ** 4 * 11 + (i + app.length) * 7919).toString(36)}`, set),
    spec: { ...spec, nodeName: nodeName || undefined },
    status: nodeName
      ? { phase: 'Running', conditions: [READY], containerStatuses }
      : {
          phase: 'Pending',
          conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
        },
  }));
  return [owner, set, ...pods];
}

/** 120 nodes at a scale of 1. */
export function sampleObjects(scale = 1): readonly KubeObject[] {
  const random = new WordStream(Int32Array.from(streamSeed(1, 'sample')), 0);
  const nodes = Object.entries({ apps: 87, batch: 18, gpu: 15 }).flatMap(([pool, n]) =>
    times(Math.round(n * scale), (i) => node(pool, i)),
  );
  const namesIn = (pool: string) =>
    nodes.flatMap(({ metadata: { name = '' } }) => (name.startsWith(pool) ? name : []));
  const hosts = new Map(APPS.map(([app]) => [app, [] as string[]]));
  for (const name of namesIn('apps')) {
    let milliCpu = 7300 - 3000 * random.next() ** 1.8;
    for (const [app, request] of APPS)
      for (; milliCpu >= request; milliCpu -= request) hosts.get(app)?.push(name);
  }
  const upToThree = (pool: string) =>
    namesIn(pool).flatMap((name) => times(random.between(1, 3), () => name));
  const onGpus = { nodeSelector: { pool: 'gpu' }, tolerations: [{ key: GPU, operator: 'Exists' }] };
  const avoidsCache = {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: HOSTNAME, labelSelector: { matchLabels: { app: 'cache' } } },
    ],
  };
  return [
    ...nodes,
    ...APPS.flatMap(([app, request]) =>
      deployment(`apps/${app}`, requesting(`${request}m`, '1Gi'), hosts.get(app) ?? []),
    ),
    ...deployment(
      'apps/cache',
      requesting('500m', '4Gi'),
      namesIn('apps').filter((_, i) => i % 7 === 6),
    ),
    ...deployment('data/reports', requesting('1', '4Gi'), upToThree('batch')),
    ...deployment('ml/inference', { ...requesting('1', '4Gi', { [GPU]: '1' }), ...onGpus }, upToThree('gpu')),
    ...deployment(
      'apps/checkout',
      {
        ...requesting('4', '2Gi'),
        nodeSelector: { pool: 'apps' },
        affinity: { podAntiAffinity: avoidsCache },
      },
      [''],
      '2026-03-02T09:16:00Z',
    ),
    ...deployment(
      'data/etl',
      { ...requesting('2', '8Gi'), nodeSelector: { pool: 'bacth' } },
      ['', '', ''],
      '2026-03-02T09:24:00Z',
    ),
    ...deployment(
      'ml/training',
      { ...requesting('2', '8Gi', { [GPU]: '4' }), ...onGpus },
      [''],
      '2026-03-02T09:28:00Z',
    ),
  ];
}

/** As `kubectl get -o json` prints it. */
export const listText = (items: readonly object[]): string =>
  JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, null, 4);

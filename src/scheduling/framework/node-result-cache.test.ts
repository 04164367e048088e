import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { createCache, forgetPod, placePod, removeNode, setNode, snapshotOf } from './cache.ts';
import { schedulePod } from './cycle.ts';
import { HOSTNAME, ZONE } from './node-info.ts';
import { podInfoOf } from './pod-info.ts';
import { defaultProfile, type Profile, profileOf } from './profile.ts';
import { snapshotOfCase } from './testing/recorded-cluster.ts';

const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'];
const IMAGES = ['big:1', 'big:2'];
const TAINTS = [
  { key: 'gpu', value: 'yes', effect: 'NoSchedule' },
  { key: 'spot', effect: 'PreferNoSchedule' },
];

function nodeOf(random: WordStream, name: string, hasZones: boolean): Node {
  const zone: Record<string, string> =
    hasZones && random.next() < 0.3 ? { [ZONE]: random.pick(['', 'east', 'west']) } : {};
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, ...zone } },
    spec: { unschedulable: random.next() < 0.15, taints: TAINTS.filter(() => random.next() < 0.25) },
    status: {
      allocatable: { cpu: random.pick(['2', '8']), memory: '8Gi', pods: '12', 'example.com/gpu': '2' },
      images: IMAGES.filter(() => random.next() < 0.4).map((image) => ({ names: [image], sizeBytes: 9e8 })),
    },
  };
}

/** One thing after another changes from Pod to Pod, so that a signature that leaves it out is found. */
const TRAITS = {
  app: ['web', 'db'],
  image: IMAGES,
  cpu: [undefined, '0', '100m', '1500m'],
  memory: [undefined, '0', '3Gi'],
  gpu: [undefined, '1', '2'],
  tolerates: ['gpu', 'spot', 'node.kubernetes.io/unschedulable'],
  nodeName: [undefined, undefined, undefined, 'a'],
} as const;
type Traits = { readonly [T in keyof typeof TRAITS]?: string | undefined };

function podOf(
  name: string,
  { app = '', image = '', cpu, memory, gpu, tolerates = '', nodeName }: Traits,
): Pod {
  const asked = Object.entries({ cpu, memory, 'example.com/gpu': gpu });
  const requests = Object.fromEntries(asked.flatMap(([key, value]) => (value ? [[key, value]] : [])));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', labels: { app } },
    spec: {
      containers: [{ name: 'main', image, resources: { requests } }],
      tolerations: [{ key: tolerates, operator: 'Exists' }],
      ...(nodeName === undefined ? {} : { nodeName }),
    },
  };
}

const { listers } = snapshotOfCase({
  nodes: [],
  pods: [],
  namespaces: [],
  pod: podOf('none', {}),
  objects: TRAITS.app.map((app) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: app, namespace: 'default' },
    spec: { selector: { app } },
  })),
});

/** Copies of the plugins have never been asked. */
function forgetful({ filters, scorers, ...rest }: Profile): Profile {
  return { ...rest, filters: [...filters], scorers: scorers.map((scorer) => ({ ...scorer })) };
}

const MOST_ALLOCATED = profileOf({
  schedulerName: 'packing',
  pluginConfig: [
    {
      name: 'NodeResourcesFit',
      args: {
        scoringStrategy: { type: 'MostAllocated', resources: [{ name: 'cpu' }, { name: 'example.com/gpu' }] },
      },
    },
  ],
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('what nodes answered before changes no decision, seed %i', (seed) => {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'answers')), 0);
  const hasZones = seed % 2 === 0;
  const profile = seed > 6 ? MOST_ALLOCATED : defaultProfile;
  let cache = NAMES.reduce((all, name) => setNode(all, nodeOf(random, name, hasZones)), createCache());
  let traits: Traits = { app: 'web', image: 'big:1' };
  let scored = 0;
  for (let round = 0; round < 400; round += 1) {
    const trait = random.pick(Object.keys(TRAITS)) as keyof typeof TRAITS;
    if (random.next() < 0.6) traits = { ...traits, [trait]: random.pick<string | undefined>(TRAITS[trait]) };
    const name = random.pick(NAMES);
    if (random.next() < 0.2) cache = setNode(cache, nodeOf(random, name, hasZones));
    else if (random.next() < 0.02) cache = removeNode(cache, name);
    cache = forgetPod(cache, `default/pod-${round - 12}`);
    const pod = podInfoOf(podOf(`pod-${round}`, traits));
    const snapshot = snapshotOf(cache, listers, new Map());
    const input = { pod, snapshot, attempt: 1, startIndex: 0, nowUs: 0, draw: () => 0.5 };
    const { refusals, columns, chosen } = schedulePod({ ...input, profile });
    const fresh = schedulePod({ ...input, profile: forgetful(profile) });
    expect([round, refusals, columns]).toEqual([round, fresh.refusals, fresh.columns]);
    if (chosen !== '') cache = placePod(cache, pod, chosen, true);
    if (columns.length > 0) scored += 1;
  }
  expect(scored).toBeGreaterThan(50);
});

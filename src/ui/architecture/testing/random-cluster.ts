/** Random clusters for the layout's tests. */
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { PartKind } from '../../../protocol/ids.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import type { InventoryInput } from '../model/inventory.ts';

const IMAGES = [
  'nginx:1.27',
  'nginx:1.27',
  'nginx:1.27',
  'docker.elastic.co/beats/filebeat:9.2',
  'registry.k8s.io/ingress-nginx/controller:v1',
  'ghcr.io/headlamp-k8s/headlamp:v0',
  'registry.k8s.io/coredns/coredns:v1',
  'registry.k8s.io/metrics-server/metrics-server:v0',
  'quay.io/prometheus/alertmanager:v0',
  'quay.io/prometheus/prometheus:v3',
  'docker.elastic.co/logstash/logstash:9.2',
  'docker.elastic.co/elasticsearch/elasticsearch:9.2',
];

export const randomStream = (seed: number): WordStream =>
  new WordStream(Int32Array.from(streamSeed(seed, 'architecture')), 0);

const part = (kind: PartKind, id: string, machine = ''): RosterEntry => ({ id, kind, title: kind, machine });
const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

export function randomCluster(random: WordStream): InventoryInput {
  const nodes = numbers(random.between(1, 6)).map((i) => `node-${i}`);
  const servers = random.pick([1, 3]);
  const roster = [
    ...numbers(random.pick(servers === 1 ? [1, 3, 4] : [3, 4])).map((i) => part('etcd', `etcd-${i}`)),
    ...numbers(servers).map((i) => part('kube-apiserver', `kube-apiserver/cp-${i}`, `cp-${i}`)),
    ...(servers > 1 ? [part('load-balancer', 'load-balancer')] : []),
    part('kube-scheduler', 'kube-scheduler/cp-1'),
    part('kube-controller-manager', 'kube-controller-manager/cp-1'),
    part('browser', 'browser'),
    ...nodes.flatMap((node) => [
      part('kubelet', `kubelet/${node}`, node),
      part('runtime', `containerd/${node}`, node),
      part('kube-proxy', `kube-proxy/${node}`, node),
      part('node-kernel', `kernel/${node}`, node),
    ]),
  ];
  const pods = numbers(random.between(1, 40)).map((i) => ({
    key: `pods/default/pod-${i}`,
    object: {
      metadata: { name: `pod-${i}` },
      spec: { nodeName: random.pick([...nodes, '']), containers: [{ image: random.pick(IMAGES) }] },
    },
  }));
  return {
    roster,
    pods,
    nodes: [],
    leaders: [],
    otherClusters: null,
    hasCloudBalancer: pods.length % 3 === 0,
    pinned: [random.pick(pods).key],
  };
}

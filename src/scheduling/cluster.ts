/** A cluster as the scheduler sees it, built from API objects, and changed copies of it. */
import { groupBy } from '../base/collections/group-by.ts';
import { memoizeByIdentity } from '../base/collections/memo.ts';
import { SortedMap } from '../base/collections/sorted-map.ts';
import { keyOf } from '../kube/json/value.ts';
import { isPodActive, isPodTerminal } from '../kube/pods/pod-status.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Node } from '../kube/types/node.ts';
import type { Pod } from '../kube/types/pod.ts';
import { DEFAULT_SCHEDULER } from '../protocol/scheduler-names.ts';
import { imageNodesOf } from './framework/cache.ts';
import type { Listers, Snapshot } from './framework/framework.ts';
import { emptyNodeInfo, type NodeInfo, withNode, withoutPod, withPod } from './framework/node-info.ts';
import { type PodInfo, podInfoOf } from './framework/pod-info.ts';
import { defaultProfile, type Profile } from './framework/profile.ts';

/** What the API objects do not say. */
export interface ClusterOptions {
  /** By scheduler name. Without it, there is only the default scheduler. */
  readonly profiles?: ReadonlyMap<string, Profile>;
  /** The node that the action `add-machine` would add. */
  readonly spareNode?: Node | undefined;
  /** The objects are redacted copies from a real cluster, and the remedies will be pasted into the user's shell. */
  readonly isReal?: boolean;
}

export interface SchedulingCluster extends ClusterOptions {
  /** The stored objects. A changed copy differs only in `snapshot`. */
  readonly objects: ObjectIndex;
  /** Its nodes are sorted by name. */
  readonly snapshot: Snapshot;
  /** The Pods that wait for a node. */
  readonly pending: readonly Pod[];
}

const LISTER_RESOURCES = {
  namespaces: 'namespaces',
  services: 'services',
  replicationControllers: 'replicationcontrollers',
  replicaSets: 'replicasets.apps',
  statefulSets: 'statefulsets.apps',
  budgets: 'poddisruptionbudgets.policy',
  claims: 'persistentvolumeclaims',
  volumes: 'persistentvolumes',
  storageClasses: 'storageclasses.storage.k8s.io',
  csiNodes: 'csinodes.storage.k8s.io',
} as const satisfies Record<keyof Listers, string>;

export const PRIORITY_CLASSES = 'priorityclasses.scheduling.k8s.io';

/** Every resource that this package reads, apart from the ConfigMaps with the user's plugins. */
export const SCHEDULING_RESOURCES: readonly string[] = [
  'nodes',
  'pods',
  ...Object.values(LISTER_RESOURCES),
  'deployments.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
  'limitranges',
  'runtimeclasses.node.k8s.io',
  PRIORITY_CLASSES,
];

export const infoOf: (pod: Pod) => PodInfo = memoizeByIdentity(podInfoOf);

export const podKeyOf = ({ key }: PodInfo): string => `pods/${key}`;

/** Puts `node-2` before `node-10`. */
export function sortedByName<T extends { readonly name: string }>(items: readonly T[]): readonly T[] {
  return items
    .map((item) => ({ item, key: item.name.replace(/\d+/g, (digits) => digits.padStart(12, '0')) }))
    .sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key)))
    .map(({ item }) => item);
}

const summaryOf = (nodes: readonly NodeInfo[]) => ({
  nodes,
  hasZones: nodes.some(({ zone }) => zone !== undefined),
  podsWithAffinity: nodes.reduce((sum, { withAffinity }) => sum + withAffinity.length, 0),
});

export const nodeInfoOf = (node: Node, pods: readonly Pod[]): NodeInfo =>
  pods.map(infoOf).reduce(withPod, withNode(emptyNodeInfo(node.metadata.name ?? ''), node));

export function schedulingClusterOf(objects: ObjectIndex, options: ClusterOptions = {}): SchedulingCluster {
  const pods = objects
    .list<Pod>('pods')
    .map(({ object }) => object)
    .filter((pod) => !isPodTerminal(pod));
  const byNode = groupBy(pods, ({ spec }) => spec.nodeName ?? '');
  const nodes = sortedByName(
    objects
      .list<Node>('nodes')
      .map(({ object }) => nodeInfoOf(object, byNode.get(object.metadata.name ?? '') ?? [])),
  );
  const pending = (byNode.get('') ?? []).filter(isPodActive);
  const nominees = pending.filter(({ status }) => status?.nominatedNodeName).map(infoOf);
  const nominated = groupBy(nominees, ({ pod }) => pod.status?.nominatedNodeName ?? '');
  const listers = Object.fromEntries(
    Object.entries(LISTER_RESOURCES).map(([name, resource]) => [
      name,
      SortedMap.from(objects.list(resource).map(({ object }) => [keyOf(object), object])),
    ]),
  ) as unknown as Listers;
  const snapshot = { ...summaryOf(nodes), imageNodes: imageNodesOf(nodes), listers, nominated };
  return { ...options, objects, snapshot, pending };
}

export const withNodes = (cluster: SchedulingCluster, nodes: readonly NodeInfo[]): SchedulingCluster => ({
  ...cluster,
  snapshot: { ...cluster.snapshot, ...summaryOf(nodes) },
});

/** Takes bound Pods off their nodes, and ignores the others. */
export function withoutPods(cluster: SchedulingCluster, pods: readonly Pod[]): SchedulingCluster {
  const bound = pods.filter(({ spec }) => spec.nodeName);
  if (bound.length === 0) return cluster;
  const names = new Set(bound.map(({ spec }) => spec.nodeName));
  const keys = new Set(bound.map(keyOf));
  const vacate = (node: NodeInfo) => node.pods.filter(({ key }) => keys.has(key)).reduce(withoutPod, node);
  return withNodes(
    cluster,
    cluster.snapshot.nodes.map((node) => (names.has(node.name) ? vacate(node) : node)),
  );
}

export const profileFor = ({ profiles }: SchedulingCluster, { spec }: Pod): Profile =>
  profiles?.get(spec.schedulerName ?? DEFAULT_SCHEDULER) ??
  profiles?.get(DEFAULT_SCHEDULER) ??
  defaultProfile;

/** Why no scheduler looks at the Pod. */
export function holdOf({ profiles }: ClusterOptions, { spec }: Pod): 'gated' | 'no-scheduler' | null {
  const { schedulingGates = [], schedulerName = DEFAULT_SCHEDULER } = spec;
  if (schedulingGates.length > 0) return 'gated';
  return (profiles?.has(schedulerName) ?? schedulerName === DEFAULT_SCHEDULER) ? null : 'no-scheduler';
}

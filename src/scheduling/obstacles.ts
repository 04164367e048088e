/** Runs every filter on every node, whereas the scheduler stops at a node's first rejection. */
import { groupBy } from '../base/collections/group-by.ts';
import { memoizeByIdentity } from '../base/collections/memo.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Node } from '../kube/types/node.ts';
import type { Pod } from '../kube/types/pod.ts';
import { infoOf, profileFor, type SchedulingCluster, sortedByName } from './cluster.ts';
import type { NodeObstacles, Obstacle, ObstacleDetail, ObstacleOf, SpreadCounts } from './explanation.ts';
import { labelOf, type NodeInfo } from './framework/node-info.ts';
import type { SpreadFilter } from './framework/plugins/pod-topology-spread.ts';
import { podsOnNode } from './framework/plugins/spread-constraints.ts';
import { taintText } from './nodes.ts';
import { ask, type Describe, DESCRIBERS, type Detail, type Question } from './obstacle-details.ts';

/** The same for one obstacle on different nodes. Replicas that repel each other count as one obstacle. */
export function obstacleId(obstacle: Obstacle): string {
  switch (obstacle.kind) {
    case 'resource':
      return `resource ${obstacle.resource}`;
    case 'taint':
      return `taint ${taintText(obstacle.taint)}`;
    case 'cordon':
      return 'cordon';
    case 'selector':
      return `selector ${obstacle.missing.join()}`;
    case 'affinity':
    case 'anti-affinity':
      return `${obstacle.kind} ${obstacle.topologyKey} ${obstacle.selector}`;
    case 'spread':
      return `spread ${obstacle.topologyKey} ${obstacle.domain === null}`;
    case 'volume':
      return `volume ${obstacle.claim}`;
    case 'host-port':
      return `host-port ${obstacle.port}`;
    case 'other':
      return `other ${obstacle.reason}`;
  }
}

export const ofKind = <K extends Obstacle['kind']>(
  kind: K,
  { obstacles }: NodeObstacles,
): readonly ObstacleOf<K>[] => obstacles.filter((one): one is ObstacleOf<K> => one.kind === kind);

function isRechecked(detail: ObstacleDetail, { allocatable }: NodeInfo): boolean {
  if (detail.kind === 'taint') return detail.taint.effect === 'NoExecute';
  // The kubelet ignores an extended resource that its node does not advertise.
  if (detail.kind === 'resource')
    return !detail.resource.includes('/') || detail.resource in allocatable.scalars;
  return detail.kind === 'selector' || detail.kind === 'host-port';
}

function obstacleFinder(question: Question): (node: NodeInfo) => readonly Obstacle[] {
  const plugin = question.plugin.name;
  const check = ask(question);
  let describe: Describe | undefined;
  return (node) => {
    const reasons = check(node);
    if (reasons === undefined) return [];
    describe ??= DESCRIBERS[plugin]?.(question);
    const known = describe?.(node, reasons) ?? [];
    const details: readonly Detail[] = known.length > 0 ? known : [{ kind: 'other' }];
    return details.map((detail) => ({
      plugin,
      reason: reasons.join(', '),
      isRechecked: isRechecked(detail, node),
      ...detail,
    }));
  };
}

/** In the order of the snapshot's nodes. */
export function obstaclesOf(cluster: SchedulingCluster, pod: Pod): readonly NodeObstacles[] {
  const { snapshot } = cluster;
  const finders = profileFor(cluster, pod).filters.map((plugin) =>
    obstacleFinder({ plugin, pod: infoOf(pod), snapshot }),
  );
  return snapshot.nodes.map((info) => {
    const all: Obstacle[] = [];
    for (const find of finders) all.push(...find(info));
    const obstacles =
      all.length < 2 ? all : [...groupBy(all, obstacleId).values()].map(([first]) => first as Obstacle);
    return { name: info.name, node: info.node as Node, obstacles };
  });
}

export function spreadOf(cluster: SchedulingCluster, pod: Pod): readonly SpreadCounts[] {
  const { snapshot } = cluster;
  const plugin = profileFor(cluster, pod).filters.find(({ name }) => name === 'PodTopologySpread');
  const filter = plugin?.prepare(infoOf(pod), snapshot) as SpreadFilter | null | undefined;
  if (!filter) return [];
  return filter.constraints.map((constraint, i) => {
    const { topologyKey, maxSkew, minDomains } = constraint;
    const domains = [...groupBy(snapshot.nodes, (node) => labelOf(node, topologyKey))].flatMap(
      ([name, nodes]) => {
        if (name === undefined) return [];
        const counted = filter.domains[i]?.get(name);
        const count = counted ?? nodes.reduce((sum, node) => sum + podsOnNode(node, constraint), 0);
        return { name, count, nodes: nodes.map((node) => node.name), isCounted: counted !== undefined };
      },
    );
    return { topologyKey, maxSkew, minDomains, fewest: filter.least[i] ?? 0, domains: sortedByName(domains) };
  });
}

const selectorsIn = ({ spec }: Pod): string =>
  JSON.stringify([
    spec.affinity?.podAffinity,
    spec.affinity?.podAntiAffinity,
    spec.topologySpreadConstraints,
  ]);

/** Includes every label key that a Pod selects other Pods by. */
const selectedWordsIn = memoizeByIdentity((objects: ObjectIndex): ReadonlySet<string> => {
  const distinct = new Set(objects.list<Pod>('pods').map(({ object }) => selectorsIn(object)));
  return new Set([...distinct].flatMap((one) => one.split('"')));
});

/** No filter reads these, and they often have the Pod's name or a random one. */
const LOCAL_VOLUMES = ['projected', 'configMap', 'secret', 'emptyDir', 'downwardAPI'];

/** Stored Pods with the same signature meet the same obstacles. */
export function signatureOf({ objects }: SchedulingCluster, pod: Pod): string {
  const { metadata, spec } = pod;
  const { requests, hostPorts } = infoOf(pod);
  const labels = Object.entries(metadata.labels ?? {}).filter(([key]) => selectedWordsIn(objects).has(key));
  // An ephemeral volume's claim has the Pod's name.
  const volumes = spec.volumes
    ?.filter((one) => !LOCAL_VOLUMES.some((type) => one[type]))
    .map((one) => (one['ephemeral'] ? metadata.name : one));
  return JSON.stringify([
    [metadata.namespace, labels, requests, hostPorts, volumes],
    [spec.nodeSelector, spec.affinity, spec.tolerations, spec.topologySpreadConstraints],
    [spec.schedulerName, spec.priority, spec.preemptionPolicy],
  ]);
}

/** What PodTopologySpread's filter and scorer have in common. Models plugins/podtopologyspread common.go and plugins/helper spread.go. */
import { ownValue } from '../../../base/lookup.ts';
import { prefixEnd, type SortedMap } from '../../../base/collections/sorted-map.ts';
import { type Labels, matchesLabels, type Selector, selectorText } from '../../../kube/notation/labels.ts';
import { matchesRequiredNodeAffinity } from '../../../kube/pods/node-selector.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod, TopologySpreadConstraint } from '../../../kube/types/pod.ts';
import type { KubeObject, LabelSelector } from '../../../kube/json/value.ts';
import { selectorOf } from '../affinity-terms.ts';
import type { Listers } from '../framework.ts';
import { HOSTNAME, type NodeInfo, ZONE } from '../node-info.ts';
import type { PluginArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';
import { isDoNotScheduleTaint, untolerated } from './tolerations.ts';

const SYSTEM_DEFAULTS: readonly TopologySpreadConstraint[] = [
  { topologyKey: HOSTNAME, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 3 },
  { topologyKey: ZONE, whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 5 },
];

/** A constraint with its selector worked out and its defaults filled in. */
export interface SpreadConstraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly selector: Selector;
  /** Tells the Pods that are meant from all others: their namespace and the selector as text. */
  readonly group: string;
  /** What was counted of this group before. */
  readonly counts: WeakMap<readonly PodInfo[], number>;
  readonly minDomains: number;
  readonly honorsAffinity: boolean;
  readonly honorsTaints: boolean;
}

/** Constraints for Pods that bring none of their own. */
export function defaultsOf(args: PluginArgs['PodTopologySpread']): {
  readonly constraints: readonly TopologySpreadConstraint[];
  readonly bySystem: boolean;
} {
  const bySystem = (args?.defaultingType ?? 'System') === 'System';
  return { bySystem, constraints: bySystem ? SYSTEM_DEFAULTS : (args?.defaultConstraints ?? []) };
}

function constraintOf(c: TopologySpreadConstraint, selector: Selector, group: string): SpreadConstraint {
  return {
    maxSkew: c.maxSkew,
    topologyKey: c.topologyKey,
    selector,
    group,
    counts: countsOf(group),
    minDomains: c.minDomains ?? 1,
    honorsAffinity: (c.nodeAffinityPolicy ?? 'Honor') === 'Honor',
    honorsTaints: c.nodeTaintsPolicy === 'Honor',
  };
}

function groupOf({ metadata }: Pod, selector: Selector): string {
  return `${metadata.namespace ?? ''}/${selector.nothing === true ? '!' : selectorText(selector)}`;
}

/** A constraint that a Pod brings: it may mean only Pods that share some of its labels. */
function ownConstraint(c: TopologySpreadConstraint, pod: Pod): SpreadConstraint {
  let selector = selectorOf(c.labelSelector);
  const { labels } = pod.metadata;
  const keys = (c.matchLabelKeys ?? []).filter((key) => ownValue(labels, key) !== undefined);
  if (keys.length > 0 && selector.nothing !== true)
    selector = withLabels(
      selector,
      Object.fromEntries(keys.map((key) => [key, ownValue(labels, key) ?? ''])),
    );
  return constraintOf(c, selector, groupOf(pod, selector));
}

function withLabels({ requirements }: Selector, labels: Labels): Selector {
  const more = Object.entries(labels).map(([key, value]) => ({
    key,
    operator: '=' as const,
    values: [value],
  }));
  return { requirements: [...more, ...requirements] };
}

/** Those of a Pod that are hard (`DoNotSchedule`) or soft (`ScheduleAnyway`), or the profile's where it has none at all. */
export function constraintsOf(
  { pod }: PodInfo,
  whenUnsatisfiable: string,
  defaults: readonly TopologySpreadConstraint[],
  listers: Listers,
): readonly SpreadConstraint[] {
  const own = pod.spec.topologySpreadConstraints ?? [];
  const counts = (c: TopologySpreadConstraint) => c.whenUnsatisfiable === whenUnsatisfiable;
  if (own.length > 0) return own.filter(counts).map((c) => ownConstraint(c, pod));
  const given = defaults.filter(counts);
  if (given.length === 0) return [];
  const selector = defaultSelector(pod, listers);
  if (selector.requirements.length === 0) return [];
  const group = groupOf(pod, selector);
  return given.map((c) => constraintOf(c, selector, group));
}

function inNamespace(
  objects: SortedMap<KubeObject>,
  namespace: string,
): readonly (readonly [string, KubeObject])[] {
  const prefix = `${namespace}/`;
  return objects.size === 0 ? [] : objects.range(prefix, prefixEnd(prefix));
}

/** Labels by which the Services of a Pod choose it. */
function labelsOfServices({ metadata }: Pod, { services }: Listers): Labels {
  let labels: Labels = {};
  for (const [, service] of inNamespace(services, metadata.namespace ?? '')) {
    const { selector } = service['spec'] as { readonly selector?: Labels | null };
    // A Service without a selector chooses nothing.
    if (
      selector &&
      Object.entries(selector).every(([key, value]) => ownValue(metadata.labels, key) === value)
    )
      labels = { ...labels, ...selector };
  }
  return labels;
}

const NO_REQUIREMENTS: Selector = { requirements: [] };

/** The Pods that belong together: those of the Services that choose this Pod, and of its controller. */
function defaultSelector(pod: Pod, listers: Listers): Selector {
  const { namespace = '', ownerReferences = [] } = pod.metadata;
  const labels = labelsOfServices(pod, listers);
  const owner = ownerReferences.find(({ controller }) => controller === true);
  const key = `${namespace}/${owner?.name ?? ''}`;
  switch (`${owner?.apiVersion ?? ''} ${owner?.kind ?? ''}`) {
    case 'v1 ReplicationController': {
      const spec = listers.replicationControllers.get(key)?.['spec'] as
        | { readonly selector?: Labels }
        | undefined;
      return withLabels(NO_REQUIREMENTS, { ...labels, ...spec?.selector });
    }
    case 'apps/v1 ReplicaSet':
      return withSelectorOf(labels, listers.replicaSets.get(key));
    case 'apps/v1 StatefulSet':
      return withSelectorOf(labels, listers.statefulSets.get(key));
    default:
      return withLabels(NO_REQUIREMENTS, labels);
  }
}

function withSelectorOf(labels: Labels, controller: KubeObject | undefined): Selector {
  if (controller === undefined) return withLabels(NO_REQUIREMENTS, labels);
  return withLabels(
    selectorOf((controller['spec'] as { readonly selector?: LabelSelector }).selector),
    labels,
  );
}

export function hasAllKeys({ metadata }: Node, constraints: readonly SpreadConstraint[]): boolean {
  return constraints.every(({ topologyKey }) => ownValue(metadata.labels, topologyKey) !== undefined);
}

/** Whether the node counts at all: by default one that the Pod's node affinity excludes does not. */
export function countsNode(constraint: SpreadConstraint, pod: PodInfo, node: Node): boolean {
  if (constraint.honorsAffinity && !matchesRequiredNodeAffinity(pod.pod.spec, node)) return false;
  const { taints = [] } = node.spec;
  return (
    !constraint.honorsTaints ||
    taints.length === 0 ||
    untolerated(taints, pod.pod.spec.tolerations ?? [], isDoNotScheduleTaint) === undefined
  );
}

/** Counts by group and by a node's list of Pods, which is another one as soon as a Pod comes, goes or changes: only such nodes are counted anew. */
const known = new Map<string, WeakMap<readonly PodInfo[], number>>();
const GROUPS_MAX = 1024;

function countsOf(group: string): WeakMap<readonly PodInfo[], number> {
  let counts = known.get(group);
  if (counts === undefined) {
    if (known.size >= GROUPS_MAX) known.clear();
    known.set(group, (counts = new WeakMap()));
  }
  return counts;
}

/** How many Pods of the constraint's group are on a node; those on their way out do not count. */
export function podsOnNode({ pods }: NodeInfo, { selector, group, counts }: SpreadConstraint): number {
  if (pods.length === 0 || selector.requirements.length === 0) return 0;
  const before = counts.get(pods);
  if (before !== undefined) return before;
  const namespace = group.slice(0, group.indexOf('/'));
  let count = 0;
  for (const { pod } of pods) {
    const { metadata } = pod;
    if (metadata.deletionTimestamp || metadata.namespace !== namespace) continue;
    if (matchesLabels(selector, metadata.labels)) count += 1;
  }
  counts.set(pods, count);
  return count;
}

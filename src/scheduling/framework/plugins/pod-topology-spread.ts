import { ownValue } from '../../../base/lookup.ts';
import { naturalLogarithm } from '../../../base/logarithm.ts';
import { matchesLabels } from '../../../kube/notation/labels.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import {
  type ClusterEvent,
  type FilterPlugin,
  MAX_NODE_SCORE,
  type NodeFilter,
  type NodeScorer,
  type Rejection,
  type ScorePlugin,
  type Snapshot,
} from '../framework.ts';
import { ZONE, HOSTNAME, labelOf, type NodeInfo } from '../node-info.ts';
import type { PluginArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';
import {
  constraintsOf,
  countsNode,
  defaultsOf,
  hasAllKeys,
  podsOnNode,
  type SpreadConstraint,
} from './spread-constraints.ts';

const NO_MATCH = {
  resolvable: true,
  reasons: ["node(s) didn't match pod topology spread constraints"],
};
const NO_LABEL = {
  resolvable: false,
  reasons: ["node(s) didn't match pod topology spread constraints (missing required label)"],
};

/** Domain (a value of the topology key) → Pods that count there. */
type Domains = ReadonlyMap<string, number>;

function add(domains: Domains, domain: string, count: number, isDiscarded: boolean): Domains {
  const next = isDiscarded ? (domains as Map<string, number>) : new Map(domains);
  return next.set(domain, (domains.get(domain) ?? 0) + count);
}

function countDomains(
  constraints: readonly SpreadConstraint[],
  pod: PodInfo,
  nodes: readonly NodeInfo[],
): readonly Domains[] {
  const domains = constraints.map(() => new Map<string, number>());
  for (const info of nodes) {
    const { node } = info;
    if (node === null || !hasAllKeys(node, constraints)) continue;
    constraints.forEach((constraint, i) => {
      if (!countsNode(constraint, pod, node)) return;
      const domain = ownValue(node.metadata.labels, constraint.topologyKey) ?? '';
      const counts = domains[i] as Map<string, number>;
      counts.set(domain, (counts.get(domain) ?? 0) + podsOnNode(info, constraint));
    });
  }
  return domains;
}

/** The filter with its PreFilter state, which explanations show. The lists have one entry for each constraint. */
export interface SpreadFilter extends NodeFilter {
  readonly constraints: readonly SpreadConstraint[];
  readonly domains: readonly Domains[];
  readonly least: readonly number[];
  checkConstraint(i: number, node: NodeInfo): Rejection | null;
}

/** A node is out when the Pod would make its domain exceed the emptiest one by more than maxSkew. */
function filterOf(
  constraints: readonly SpreadConstraint[],
  pod: PodInfo,
  domains: readonly Domains[],
): SpreadFilter {
  const least = constraints.map(({ minDomains }, i) => {
    const counts = domains[i] as Domains;
    return counts.size < minDomains ? 0 : Math.min(...counts.values());
  });
  const self = constraints.map(({ selector }) => (matchesLabels(selector, pod.pod.metadata.labels) ? 1 : 0));
  const checkConstraint = (i: number, { node }: NodeInfo): Rejection | null => {
    const { topologyKey, maxSkew } = constraints[i] as SpreadConstraint;
    const domain = ownValue(node?.metadata.labels, topologyKey);
    if (domain === undefined) return NO_LABEL;
    const count = domains[i]?.get(domain) ?? 0;
    return count + (self[i] ?? 0) - (least[i] ?? 0) > maxSkew ? NO_MATCH : null;
  };
  return {
    constraints,
    domains,
    least,
    checkConstraint,
    check: (node) => {
      for (let i = 0; i < constraints.length; i += 1) {
        const rejection = checkConstraint(i, node);
        if (rejection !== null) return rejection;
      }
      return null;
    },
    changed: (other, { node }, by, isDiscarded = false) => {
      const { namespace, labels } = other.pod.metadata;
      if (namespace !== pod.pod.metadata.namespace || node === null || !hasAllKeys(node, constraints))
        return filterOf(constraints, pod, domains);
      const changed = constraints.map((constraint, i) => {
        const counts = domains[i] as Domains;
        if (!matchesLabels(constraint.selector, labels) || !countsNode(constraint, pod, node)) return counts;
        return add(counts, ownValue(node.metadata.labels, constraint.topologyKey) ?? '', by, isDiscarded);
      });
      return filterOf(constraints, pod, changed);
    },
  };
}

/** A node with all the keys came, went, got or lost them, moved to another domain, or has other taints. */
function nodeMayHelp(
  constraints: readonly SpreadConstraint[],
  { old, now }: Extract<ClusterEvent, { on: 'node' }>,
): boolean {
  const counted = old !== null && hasAllKeys(old, constraints);
  const counts = now !== null && hasAllKeys(now, constraints);
  if (old === null || now === null || counted !== counts) return counted || counts;
  const moved = ({ topologyKey }: SpreadConstraint) =>
    ownValue(old.metadata.labels, topologyKey) !== ownValue(now.metadata.labels, topologyKey);
  return counts && (constraints.some(moved) || !jsonEqual(old.spec.taints, now.spec.taints));
}

/** A Pod of the same kind came or went, or one became or ceased to be of that kind. */
function podMayHelp(
  constraints: readonly SpreadConstraint[],
  { pod }: PodInfo,
  event: Extract<ClusterEvent, { on: 'pod' | 'itself' }>,
): boolean {
  const { old, now } = event;
  if ((now ?? old)?.metadata.namespace !== pod.metadata.namespace) return false;
  const tolerates =
    event.on === 'itself' && !jsonEqual(event.old.spec.tolerations, event.now.spec.tolerations);
  if (tolerates && constraints.some(({ honorsTaints }) => honorsTaints)) return true;
  const meant = ({ selector }: SpreadConstraint, one: Pod | null) =>
    one !== null && matchesLabels(selector, one.metadata.labels);
  return constraints.some((constraint) => meant(constraint, old) !== meant(constraint, now));
}

/** Models plugins/podtopologyspread filtering.go. */
export function podTopologySpreadFilter(args: PluginArgs['PodTopologySpread']): FilterPlugin {
  const defaults = defaultsOf(args);
  return {
    name: 'PodTopologySpread',
    prepare: (pod, { nodes, listers }) => {
      const constraints = constraintsOf(pod, 'DoNotSchedule', defaults.constraints, listers);
      if (constraints.length === 0) return null;
      return filterOf(constraints, pod, countDomains(constraints, pod, nodes));
    },
    mayHelp: (pod, event, listers) => {
      if (event.on === 'storage') return false;
      const constraints = constraintsOf(pod, 'DoNotSchedule', defaults.constraints, listers);
      return event.on === 'node' ? nodeMayHelp(constraints, event) : podMayHelp(constraints, pod, event);
    },
  };
}

/** Pods of a domain count more where there are many domains, so that many small ones do not drown. */
const weightOf = (domains: number): number => naturalLogarithm(domains + 2);

/** Counts for the domains in which a node fits; a hostname is a domain of its own and counted when its node is scored. */
function scoredDomains(
  constraints: readonly SpreadConstraint[],
  pod: PodInfo,
  { nodes, hasZones }: Snapshot,
  scored: readonly NodeInfo[],
  needsAllKeys: boolean,
): readonly Map<string, number>[] {
  return constraints.map((constraint) => {
    const counts = new Map<string, number>();
    const { topologyKey } = constraint;
    if (topologyKey === HOSTNAME || (topologyKey === ZONE && !hasZones)) return counts;
    // Where no node has the label, nobody will ask for the count.
    if (scored.every((info) => labelOf(info, topologyKey) === undefined)) return counts;
    for (const info of scored) counts.set(labelOf(info, topologyKey) ?? '', 0);
    for (const info of nodes) {
      const { node } = info;
      if (node === null || (needsAllKeys && !hasAllKeys(node, constraints))) continue;
      const domain = labelOf(info, topologyKey) ?? '';
      const before = counts.get(domain);
      if (before === undefined || !countsNode(constraint, pod, node)) continue;
      counts.set(domain, before + podsOnNode(info, constraint));
    }
    return counts;
  });
}

function normalizeSpread(scores: readonly number[], ignored: readonly boolean[]): readonly number[] {
  let min = Number.POSITIVE_INFINITY;
  let max = 0;
  scores.forEach((score, i) => {
    if (ignored[i]) return;
    min = Math.min(min, score);
    max = Math.max(max, score);
  });
  return scores.map((score, i) => {
    if (ignored[i]) return 0;
    return max === 0 ? MAX_NODE_SCORE : Math.trunc((MAX_NODE_SCORE * (max + min - score)) / max);
  });
}

const lacksKey = ({ node }: NodeInfo, constraints: readonly SpreadConstraint[]): boolean =>
  node === null || !hasAllKeys(node, constraints);

/** The fewer Pods of its kind a domain has, the better. Models plugins/podtopologyspread scoring.go. */
export function podTopologySpreadScore(args: PluginArgs['PodTopologySpread']): ScorePlugin {
  const defaults = defaultsOf(args);
  return {
    name: 'PodTopologySpread',
    weight: 2,
    prepare: (pod, snapshot, feasible): NodeScorer | null => {
      const constraints = constraintsOf(pod, 'ScheduleAnyway', defaults.constraints, snapshot.listers);
      if (constraints.length === 0) return null;
      // With the system's defaults a node without a zone is still spread over by its hostname.
      const own = (pod.pod.spec.topologySpreadConstraints ?? []).length > 0;
      const needsAllKeys = own || !defaults.bySystem;
      const ignored = feasible.map((info) => needsAllKeys && lacksKey(info, constraints));
      const scored = needsAllKeys ? feasible.filter((_, i) => !ignored[i]) : feasible;
      const domains = scoredDomains(constraints, pod, snapshot, scored, needsAllKeys);
      const weights = constraints.map(({ topologyKey }, i) =>
        weightOf(topologyKey === HOSTNAME ? scored.length : (domains[i]?.size ?? 0)),
      );
      // What stands on other nodes counts in every domain but a node's own.
      const isLocal = !needsAllKeys && !snapshot.hasZones;
      return {
        signature: isLocal ? `${scored.length} ${constraints[0]?.group ?? ''}` : undefined,
        score: (info) => {
          if (needsAllKeys && lacksKey(info, constraints)) return 0;
          let sum = 0;
          for (let i = 0; i < constraints.length; i += 1) {
            const constraint = constraints[i] as SpreadConstraint;
            const domain = labelOf(info, constraint.topologyKey);
            if (domain === undefined) continue;
            const count =
              constraint.topologyKey === HOSTNAME
                ? podsOnNode(info, constraint)
                : (domains[i]?.get(domain) ?? 0);
            sum += count * (weights[i] ?? 0) + (constraint.maxSkew - 1);
          }
          return Math.round(sum);
        },
        normalize: (scores) => normalizeSpread(scores, ignored),
      };
    },
  };
}

import { ownValue } from '../../../base/lookup.ts';
import { type Labels, matchesLabels } from '../../../kube/notation/labels.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import {
  NO_TERMS,
  type AffinityTerm,
  type AffinityTerms,
  affinityTermsOf,
  allTermsMatch,
  termMatches,
  type WeightedTerm,
} from '../affinity-terms.ts';
import {
  type ClusterEvent,
  type FilterPlugin,
  type Listers,
  MAX_NODE_SCORE,
  type NodeFilter,
  type ScorePlugin,
} from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PluginArgs } from '../plugin-args.ts';
import type { PodInfo } from '../pod-info.ts';

const NO_AFFINITY = { resolvable: false, reasons: ["node(s) didn't match pod affinity rules"] };
const ANTI_AFFINITY = { resolvable: true, reasons: ["node(s) didn't match pod anti-affinity rules"] };
const EXISTING_ANTI_AFFINITY = {
  resolvable: true,
  reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
};

/** `key=value` of a node's label → how many Pods there matter. */
type Counts = Map<string, number>;

interface Related {
  /** By anti-affinity of Pods that are there, which means the new one. */
  readonly existingAnti: Counts;
  readonly affinity: Counts;
  readonly anti: Counts;
}

function count(counts: Counts, { topologyKey }: AffinityTerm, { metadata }: Node, by: number): void {
  const domain = ownValue(metadata.labels, topologyKey);
  if (domain === undefined) return;
  const pair = `${topologyKey}=${domain}`;
  const sum = (counts.get(pair) ?? 0) + by;
  if (sum === 0) counts.delete(pair);
  else counts.set(pair, sum);
}

function countOf(counts: Counts, { topologyKey }: AffinityTerm, { metadata }: Node): number {
  const domain = ownValue(metadata.labels, topologyKey);
  return domain === undefined ? 0 : (counts.get(`${topologyKey}=${domain}`) ?? 0);
}

/** The Pod's own terms, with the namespaces that a namespaceSelector means added by name. */
function withNamespaces<T extends AffinityTerm>(terms: readonly T[], { namespaces }: Listers): readonly T[] {
  return terms.map((term) => {
    const { nothing, requirements } = term.namespaceSelector;
    if (nothing === true || requirements.length === 0) return term;
    const meant = [...namespaces.values()].filter(({ metadata }) =>
      matchesLabels(term.namespaceSelector, metadata.labels),
    );
    return { ...term, namespaces: [...term.namespaces, ...meant.map(({ metadata }) => metadata.name ?? '')] };
  });
}

function labelsOfNamespace(pod: PodInfo, { namespaces }: Listers): Labels | undefined {
  return namespaces.get(pod.pod.metadata.namespace ?? '')?.metadata.labels;
}

/** One more (or less) Pod on a node, as far as the new Pod and it have to do with each other. */
function relate(
  related: Related,
  pod: PodInfo,
  terms: Pick<AffinityTerms, 'required' | 'requiredAnti'>,
  namespaceLabels: Labels | undefined,
  other: PodInfo,
  node: Node,
  by: number,
): void {
  for (const term of other.terms.requiredAnti)
    if (termMatches(term, pod.pod, namespaceLabels)) count(related.existingAnti, term, node, by);
  if (allTermsMatch(terms.required, other.pod))
    for (const term of terms.required) count(related.affinity, term, node, by);
  for (const term of terms.requiredAnti)
    if (termMatches(term, other.pod, undefined)) count(related.anti, term, node, by);
}

function satisfiesAffinity(
  { affinity }: Related,
  required: readonly AffinityTerm[],
  pod: PodInfo,
  node: Node,
): boolean {
  if (!required.every(({ topologyKey }) => ownValue(node.metadata.labels, topologyKey) !== undefined))
    return false;
  if (required.every((term) => countOf(affinity, term, node) > 0)) return true;
  // The first Pod of a group that wants to be together may go anywhere, or none of them ever could.
  return affinity.size === 0 && allTermsMatch(required, pod.pod);
}

function meetsExistingAnti({ existingAnti }: Related, { metadata }: Node): boolean {
  if (existingAnti.size === 0) return false;
  for (const key in metadata.labels)
    if ((existingAnti.get(`${key}=${ownValue(metadata.labels, key) ?? ''}`) ?? 0) > 0) return true;
  return false;
}

/** Models plugins/interpodaffinity filtering.go. */
export const interPodAffinityFilter: FilterPlugin = {
  name: 'InterPodAffinity',
  prepare: (pod, { nodes, listers, podsWithAffinity }) => {
    if (podsWithAffinity === 0 && pod.terms === NO_TERMS) return null;
    const required = withNamespaces(pod.terms.required, listers);
    const requiredAnti = withNamespaces(pod.terms.requiredAnti, listers);
    const own = required.length > 0 || requiredAnti.length > 0;
    const terms = { required, requiredAnti };
    const namespaceLabels = labelsOfNamespace(pod, listers);
    const related: Related = { existingAnti: new Map(), affinity: new Map(), anti: new Map() };
    for (const { node, pods, withAntiAffinity } of nodes) {
      if (node === null) continue;
      for (const other of own ? pods : withAntiAffinity)
        relate(related, pod, terms, namespaceLabels, other, node, 1);
    }
    if (!own && related.existingAnti.size === 0) return null;
    const filterOf = (now: Related): NodeFilter => ({
      check: ({ node }) => {
        if (node === null) return NO_AFFINITY;
        if (required.length > 0 && !satisfiesAffinity(now, required, pod, node)) return NO_AFFINITY;
        if (requiredAnti.some((term) => countOf(now.anti, term, node) > 0)) return ANTI_AFFINITY;
        return meetsExistingAnti(now, node) ? EXISTING_ANTI_AFFINITY : null;
      },
      changed: (other, { node }, by, isDiscarded) => {
        if (node === null) return filterOf(now);
        const { existingAnti, affinity, anti } = now;
        const next = isDiscarded
          ? now
          : {
              existingAnti: new Map(existingAnti),
              affinity: new Map(affinity),
              anti: new Map(anti),
            };
        relate(next, pod, terms, namespaceLabels, other, node, by);
        return filterOf(next);
      },
    });
    return filterOf(related);
  },
  mayHelp: (pod, event, listers) => {
    if (event.on === 'storage') return false;
    const { terms } = pod;
    if (event.on === 'itself') return !jsonEqual(event.old.metadata.labels, event.now.metadata.labels);
    if (event.on === 'node') return nodeMayHelp(terms, event);
    const required = withNamespaces(terms.required, listers);
    const requiredAnti = withNamespaces(terms.requiredAnti, listers);
    return podMayHelp(required, requiredAnti, pod.pod, event);
  },
};

/** A domain to be in came up, or one to stay out of vanished. */
function nodeMayHelp(
  { required, requiredAnti }: AffinityTerms,
  { old, now }: Extract<ClusterEvent, { on: 'node' }>,
): boolean {
  if (now === null) return false;
  const of = (node: Node, { topologyKey }: AffinityTerm) => ownValue(node.metadata.labels, topologyKey);
  if (old === null) return requiredAnti.length > 0 || required.some((term) => of(now, term) !== undefined);
  return (
    required.some((term) => of(now, term) !== undefined && of(now, term) !== of(old, term)) ||
    requiredAnti.some((term) => of(old, term) !== undefined && of(now, term) !== of(old, term))
  );
}

/** A Pod came that the waiting one wants to be with, or one went that either did not want to be with the other. */
function podMayHelp(
  required: readonly AffinityTerm[],
  requiredAnti: readonly AffinityTerm[],
  pod: Pod,
  { old, now }: Extract<ClusterEvent, { on: 'pod' }>,
): boolean {
  const wanted = (one: Pod | null) => one !== null && allTermsMatch(required, one);
  const shunned = (one: Pod | null) => one !== null && allTermsMatch(requiredAnti, one);
  if (now !== null && !wanted(old) && wanted(now)) return true;
  if (old === null) return false;
  if (shunned(old) && !shunned(now)) return true;
  return now === null && allTermsMatch(affinityTermsOf(old).requiredAnti, pod);
}

/** Topology key → domain → sum of the weights that speak for it (or, below 0, against it). */
type Points = Map<string, Map<string, number>>;

function addPoints(points: Points, { topologyKey }: AffinityTerm, { metadata }: Node, weight: number): void {
  const domain = ownValue(metadata.labels, topologyKey);
  if (domain === undefined) return;
  const domains = points.get(topologyKey) ?? new Map<string, number>();
  points.set(topologyKey, domains.set(domain, (domains.get(domain) ?? 0) + weight));
}

function normalizeAffinity(scores: readonly number[]): readonly number[] {
  const min = Math.min(...scores);
  const span = Math.max(...scores) - min;
  return scores.map((score) => (span > 0 ? Math.trunc(MAX_NODE_SCORE * ((score - min) / span)) : 0));
}

/** What the Pod prefers, and what Pods that are there prefer of it. Models plugins/interpodaffinity scoring.go. */
export function interPodAffinityScore(args: PluginArgs['InterPodAffinity']): ScorePlugin {
  const hardWeight = args?.hardPodAffinityWeight ?? 1;
  return {
    name: 'InterPodAffinity',
    weight: 2,
    prepare: (pod, { nodes, listers, podsWithAffinity }) => {
      const own = pod.terms.preferred.length > 0 || pod.terms.preferredAnti.length > 0;
      if (!own && (podsWithAffinity === 0 || args?.ignorePreferredTermsOfExistingPods === true)) return null;
      const points: Points = new Map();
      const namespaceLabels = labelsOfNamespace(pod, listers);
      const preferred = withNamespaces(pod.terms.preferred, listers);
      const preferredAnti = withNamespaces(pod.terms.preferredAnti, listers);
      const weigh = (
        terms: readonly WeightedTerm[],
        meant: PodInfo,
        labels: Labels | undefined,
        node: Node,
        sign: 1 | -1,
      ) => {
        for (const term of terms)
          if (termMatches(term, meant.pod, labels)) addPoints(points, term, node, sign * term.weight);
      };
      const weighPod = (other: PodInfo, node: Node) => {
        weigh(preferred, other, undefined, node, 1);
        weigh(preferredAnti, other, undefined, node, -1);
        if (hardWeight > 0)
          for (const term of other.terms.required)
            if (termMatches(term, pod.pod, namespaceLabels)) addPoints(points, term, node, hardWeight);
        weigh(other.terms.preferred, pod, namespaceLabels, node, 1);
        weigh(other.terms.preferredAnti, pod, namespaceLabels, node, -1);
      };
      for (const { node, pods, withAffinity } of nodes)
        if (node !== null) for (const other of own ? pods : withAffinity) weighPod(other, node);
      if (points.size === 0) return null;
      return {
        score: ({ node }: NodeInfo) => {
          let sum = 0;
          for (const [key, domains] of points) {
            const domain = ownValue(node?.metadata.labels, key);
            if (domain !== undefined) sum += domains.get(domain) ?? 0;
          }
          return sum;
        },
        normalize: normalizeAffinity,
      };
    },
  };
}

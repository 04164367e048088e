/** Affinity and anti-affinity between Pods, worked out once a Pod. Models kube-scheduler/framework AffinityTerm. */
import { named } from '../../base/graph/named-values.ts';
import {
  compileLabelSelector,
  type Labels,
  matchesLabels,
  NOTHING,
  type Selector,
} from '../../kube/notation/labels.ts';
import type { Pod, PodAffinityTerm } from '../../kube/types/pod.ts';
import type { LabelSelector } from '../../kube/json/value.ts';

export interface AffinityTerm {
  readonly namespaces: readonly string[];
  readonly namespaceSelector: Selector;
  readonly selector: Selector;
  readonly topologyKey: string;
}

export interface WeightedTerm extends AffinityTerm {
  readonly weight: number;
}

/** `required` and `preferred` as in the Pod's spec; `anti` is anti-affinity. */
export interface AffinityTerms {
  readonly required: readonly AffinityTerm[];
  readonly requiredAnti: readonly AffinityTerm[];
  readonly preferred: readonly WeightedTerm[];
  readonly preferredAnti: readonly WeightedTerm[];
}

export const NO_TERMS: AffinityTerms = named('scheduler/NO_TERMS', {
  required: [],
  requiredAnti: [],
  preferred: [],
  preferredAnti: [],
});

/** Selectors of stored objects are sound; one that is not matches nothing. */
export function selectorOf(selector: LabelSelector | null | undefined): Selector {
  const compiled = compileLabelSelector(selector);
  return typeof compiled === 'string' ? NOTHING : compiled;
}

function termOf(pod: Pod, term: PodAffinityTerm): AffinityTerm {
  const { namespaces = [], namespaceSelector, labelSelector, topologyKey } = term;
  const own = namespaces.length === 0 && !namespaceSelector;
  return {
    namespaces: own ? [pod.metadata.namespace ?? ''] : namespaces,
    namespaceSelector: selectorOf(namespaceSelector),
    selector: selectorOf(labelSelector),
    topologyKey,
  };
}

export function affinityTermsOf(pod: Pod): AffinityTerms {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  if (!podAffinity && !podAntiAffinity) return NO_TERMS;
  const required = (from: typeof podAffinity) =>
    (from?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => termOf(pod, term));
  const preferred = (from: typeof podAffinity) =>
    (from?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) => ({
      ...termOf(pod, podAffinityTerm),
      weight,
    }));
  return {
    required: required(podAffinity),
    requiredAnti: required(podAntiAffinity),
    preferred: preferred(podAffinity),
    preferredAnti: preferred(podAntiAffinity),
  };
}

/** Whether a term means that Pod. `namespaceLabels` are those of the Pod's namespace. */
export function termMatches(term: AffinityTerm, pod: Pod, namespaceLabels: Labels | undefined): boolean {
  return (
    (term.namespaces.includes(pod.metadata.namespace ?? '') ||
      matchesLabels(term.namespaceSelector, namespaceLabels)) &&
    matchesLabels(term.selector, pod.metadata.labels)
  );
}

/** One Pod has to match every term; no terms match nothing. Models podMatchesAllAffinityTerms. */
export function allTermsMatch(terms: readonly AffinityTerm[], pod: Pod): boolean {
  return terms.length > 0 && terms.every((term) => termMatches(term, pod, undefined));
}

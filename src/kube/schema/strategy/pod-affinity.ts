/** Models mutatePodAffinity in pkg/registry/core/pod/strategy.go. */
import { ownValue } from '../../../base/lookup.ts';
import type { Pod, PodAffinity, PodAffinityTerm } from '../../types/pod.ts';
import { put } from '../defaults/fill.ts';

type Labels = Readonly<Record<string, string>>;

function mergeTerm(term: PodAffinityTerm, labels: Labels): PodAffinityTerm {
  const requirements = (operator: 'In' | 'NotIn', keys: readonly string[] = []) =>
    keys.flatMap((key) => {
      const value = ownValue(labels, key);
      return value === undefined ? [] : [{ key, operator, values: [value] }];
    });
  const added = [
    ...requirements('In', term.matchLabelKeys),
    ...requirements('NotIn', term.mismatchLabelKeys),
  ];
  const { labelSelector } = term;
  if (!labelSelector || added.length === 0) return term;
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...added];
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } };
}

function mergeTerms(affinity: PodAffinity, labels: Labels): PodAffinity {
  const required = affinity.requiredDuringSchedulingIgnoredDuringExecution?.map((term) =>
    mergeTerm(term, labels),
  );
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution?.map((weighted) =>
    put(weighted, 'podAffinityTerm', mergeTerm(weighted.podAffinityTerm, labels)),
  );
  return {
    ...affinity,
    ...(required && { requiredDuringSchedulingIgnoredDuringExecution: required }),
    ...(preferred && { preferredDuringSchedulingIgnoredDuringExecution: preferred }),
  };
}

/** Turns `matchLabelKeys` and `mismatchLabelKeys` into selector requirements with the Pod's own values. */
export function withAffinityLabelKeys(pod: Pod): Pod {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  if (!podAffinity && !podAntiAffinity) return pod;
  const labels = pod.metadata.labels ?? {};
  return put(
    pod,
    'spec',
    put(pod.spec, 'affinity', {
      ...pod.spec.affinity,
      ...(podAffinity && { podAffinity: mergeTerms(podAffinity, labels) }),
      ...(podAntiAffinity && { podAntiAffinity: mergeTerms(podAntiAffinity, labels) }),
    }),
  );
}

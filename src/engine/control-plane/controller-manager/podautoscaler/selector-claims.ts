/**
 * Which autoscalers select which Pods: no Pod may have two. Models util/selectors and
 * hpasControllingPodsUnderSelector.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { type Labels, matchesLabels, type Selector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import {
  type LabelIndex,
  addToLabelIndex,
  neededLabels,
  labelPairsOf,
  removeFromLabelIndex,
} from './label-index.ts';

interface Claim {
  readonly selector: Selector;
  /** Where it stands in the index. */
  readonly label: string;
}

export interface SelectorClaims {
  /** By the key of the autoscaler. */
  readonly selectors: SortedMap<Claim>;
  /** Each stands under one label that it needs, with its namespace before it; under the namespace alone when it needs none. */
  readonly byLabel: LabelIndex;
}

export const NO_CLAIMS: SelectorClaims = { selectors: SortedMap.empty(), byLabel: SortedMap.empty() };

const namespaceOf = (key: string) => key.slice(0, key.indexOf('/') + 1);

export function withoutSelectorClaim(claims: SelectorClaims, key: string): SelectorClaims {
  const claim = claims.selectors.get(key);
  if (claim === undefined) return claims;
  return {
    selectors: claims.selectors.without(key),
    byLabel: removeFromLabelIndex(claims.byLabel, claim.label, key),
  };
}

/** An autoscaler has found out what its target selects. */
export function withSelectorClaim(claims: SelectorClaims, key: string, selector: Selector): SelectorClaims {
  const label = `${namespaceOf(key)}${neededLabels(selector)[0] ?? ''}`;
  const { selectors, byLabel } = withoutSelectorClaim(claims, key);
  return {
    selectors: selectors.with(key, { selector, label }),
    byLabel: addToLabelIndex(byLabel, label, key),
  };
}

/** The autoscalers that select any of these Pods, all of one namespace. */
export function autoscalersSelecting(
  { selectors, byLabel }: SelectorClaims,
  pods: readonly Pod[],
): readonly string[] {
  const found = new Set<string>();
  const look = (label: string, labels: Labels | undefined) => {
    for (const key of byLabel.get(label)?.keys() ?? []) {
      const claim = selectors.get(key);
      if (claim !== undefined && !found.has(key) && matchesLabels(claim.selector, labels)) found.add(key);
    }
  };
  for (const { metadata } of pods) {
    const namespace = `${metadata.namespace ?? ''}/`;
    look(namespace, metadata.labels);
    for (const text of labelPairsOf(metadata.labels)) look(`${namespace}${text}`, metadata.labels);
  }
  return [...found].sort();
}

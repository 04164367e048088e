/** The parts of a Pod's nodeSelector and node affinity that a node does not meet. */
import { matchesNodeSelectorTerm } from '../kube/pods/node-selector.ts';
import type { Node } from '../kube/types/node.ts';
import type { NodeSelectorRequirement, PodSpec } from '../kube/types/pod.ts';

export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

type Requirements = readonly NodeSelectorRequirement[];

const unmet = (
  list: 'matchExpressions' | 'matchFields',
  node: Node,
  requirements: Requirements = [],
): Requirements => requirements.filter((one) => !matchesNodeSelectorTerm({ [list]: [one] }, node));

export const unmetSelector = ({ nodeSelector = {} }: PodSpec, node: Node): Requirements =>
  unmet(
    'matchExpressions',
    node,
    Object.entries(nodeSelector).map(([key, value]) => ({ key, operator: 'In', values: [value] })),
  );

/** The terms are alternatives, so this is about the term that comes closest. */
export function unmetAffinity({ affinity }: PodSpec, node: Node): Requirements {
  const terms = (affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [])
    .filter((term) => term.matchExpressions?.length || term.matchFields?.length)
    .map((term) => [
      ...unmet('matchExpressions', node, term.matchExpressions),
      ...unmet('matchFields', node, term.matchFields),
    ]);
  return terms.sort((a, b) => a.length - b.length)[0] ?? [];
}

/** In the notation of label selectors. */
export function requirementText({ key, operator, values = [] }: NodeSelectorRequirement): string {
  if (operator === 'Exists') return key;
  if (operator === 'DoesNotExist') return `!${key}`;
  if (operator === 'Gt' || operator === 'Lt') return `${key}${operator === 'Gt' ? '>' : '<'}${values.join()}`;
  if (values.length === 1) return `${key}${operator === 'In' ? '=' : '!='}${values.join()}`;
  return `${key} ${operator.toLowerCase()} (${values.join()})`;
}

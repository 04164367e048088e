/**
 * Matches nodes against nodeSelector and node affinity, for the scheduler and the controllers alike.
 * Models component-helpers nodeaffinity.
 */
import type { Node } from '../types/node.ts';
import type { NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, PodSpec } from '../types/pod.ts';

const INTEGER = /^[+-]?\d{1,18}$/;

function isBeyond(value: string | undefined, bound: string | undefined, sign: number): boolean {
  if (value === undefined || bound === undefined || !INTEGER.test(value) || !INTEGER.test(bound))
    return false;
  return sign * (Number(value) - Number(bound)) > 0;
}

function matchesValue(value: string | undefined, { operator, values }: NodeSelectorRequirement): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values?.includes(value) === true;
    case 'NotIn':
      return value === undefined || values?.includes(value) !== true;
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'Gt':
      return isBeyond(value, values?.[0], 1);
    case 'Lt':
      return isBeyond(value, values?.[0], -1);
    default:
      return false;
  }
}

/** A term without requirements matches nothing. */
export function matchesNodeSelectorTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  { metadata }: Node,
): boolean {
  if (matchExpressions.length + matchFields.length === 0) return false;
  const labels = metadata.labels ?? {};
  return (
    matchExpressions.every((r) =>
      matchesValue(Object.hasOwn(labels, r.key) ? labels[r.key] : undefined, r),
    ) && matchFields.every((r) => r.key === 'metadata.name' && matchesValue(metadata.name, r))
  );
}

/** Terms are alternatives: one match is enough. */
export function matchesNodeSelector({ nodeSelectorTerms }: NodeSelector, node: Node): boolean {
  return nodeSelectorTerms.some((term) => matchesNodeSelectorTerm(term, node));
}

/** Checks both nodeSelector and required node affinity. Models GetRequiredNodeAffinity. */
export function matchesRequiredNodeAffinity({ nodeSelector, affinity }: PodSpec, node: Node): boolean {
  for (const key in nodeSelector) if (node.metadata.labels?.[key] !== nodeSelector[key]) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return !required || matchesNodeSelector(required, node);
}

/** A placement as the scheduler notes it on a binding: JSON with the fields in the order in which Go writes them. */
import type { Placement } from './types.ts';

const ORDER = [
  'affinityName clusterAffinity clusterAffinities clusterTolerations spreadConstraints replicaScheduling',
  'labelSelector matchLabels matchExpressions fieldSelector clusterNames exclude',
  'key operator value values effect tolerationSeconds spreadByField spreadByLabel maxGroups minGroups',
  'replicaSchedulingType replicaDivisionPreference weightPreference staticWeightList targetCluster weight dynamicWeight',
]
  .join(' ')
  .split(' ');

const rankOf = (field: string): number => (ORDER.includes(field) ? ORDER.indexOf(field) : ORDER.length);

function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => rankOf(a) - rankOf(b) || (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([field, inner]) => [field, inOrder(inner)]));
}

export const placementText = (placement: Placement): string => JSON.stringify(inOrder(placement));

/** The placement that a binding was scheduled by last; null before that. */
export function appliedPlacement(text: string | undefined): Placement | null {
  return text === undefined || text === '' ? null : (JSON.parse(text) as Placement);
}

/** Which templates a policy means, and which clusters. Models pkg/util/selector.go. */
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { NodeSelectorRequirement } from '../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Cluster, ClusterAffinity, ResourceSelector } from './types.ts';

/** How exactly a selector means an object: by its kind alone, by its labels, or by its name. */
export const MISMATCH = 0;
const BY_KIND = 1;
const BY_LABELS = 2;
const BY_NAME = 3;

function exactnessOf(template: KubeObject, selector: ResourceSelector): number {
  const { name, namespace, labels } = template.metadata;
  if (template.apiVersion !== selector.apiVersion || template.kind !== selector.kind) return MISMATCH;
  if (selector.namespace && selector.namespace !== namespace) return MISMATCH;
  if (selector.name) return selector.name === name ? BY_NAME : MISMATCH;
  if (selector.labelSelector === undefined) return BY_KIND;
  return matchesLabelSelector(selector.labelSelector, labels) ? BY_LABELS : MISMATCH;
}

/** That of the selector that means it most exactly. */
export function selectorPriority(template: KubeObject, selectors: readonly ResourceSelector[]): number {
  let most = MISMATCH;
  for (const selector of selectors) most = Math.max(most, exactnessOf(template, selector));
  return most;
}

export const isSelected = (template: KubeObject, selectors: readonly ResourceSelector[]): boolean =>
  selectors.some((selector) => exactnessOf(template, selector) !== MISMATCH);

/** A cluster may have several zones: `In` wants all of them among the values. */
function matchesZones({ operator, values = [] }: NodeSelectorRequirement, zones: readonly string[]): boolean {
  switch (operator) {
    case 'In':
      return zones.length > 0 && zones.every((zone) => values.includes(zone));
    case 'NotIn':
      return !zones.some((zone) => values.includes(zone));
    case 'Exists':
      return zones.length > 0;
    default:
      return operator === 'DoesNotExist' && zones.length === 0;
  }
}

function matchesFields(cluster: Cluster, requirements: readonly NodeSelectorRequirement[]): boolean {
  const { provider, region, zones = [] } = cluster.spec;
  const fields = { ...(provider ? { provider } : {}), ...(region ? { region } : {}) };
  return requirements.every((requirement) =>
    requirement.key === 'zone'
      ? matchesZones(requirement, zones)
      : matchesLabelSelector({ matchExpressions: [requirement] }, fields),
  );
}

/** Whether a cluster is among those that an affinity asks for. */
export function clusterMatches(cluster: Cluster, affinity: ClusterAffinity): boolean {
  const { name = '', labels } = cluster.metadata;
  const { exclude = [], clusterNames = [], labelSelector, fieldSelector } = affinity;
  if (exclude.includes(name)) return false;
  if (labelSelector !== undefined && !matchesLabelSelector(labelSelector, labels)) return false;
  if (!matchesFields(cluster, fieldSelector?.matchExpressions ?? [])) return false;
  return clusterNames.length === 0 || clusterNames.includes(name);
}

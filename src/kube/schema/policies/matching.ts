/** Which requests a policy is about. Models apiserver pkg/admission/plugin/policy/matching and webhook/predicates. */
import { matchesLabelSelector } from '../../notation/labels.ts';
import type { KubeObject } from '../../json/value.ts';
import type { MatchResources, ResourceRule } from './types.ts';

/** A request as policies see it. */
export interface AdmissionAttributes {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
  readonly subresource: string;
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly name: string;
  readonly namespace: string;
  /** Null for a deletion. */
  readonly object: KubeObject | null;
  readonly old: KubeObject | null;
  /** Undefined for what is in none. */
  readonly home: KubeObject | undefined;
  readonly isDryRun: boolean;
  readonly user: { readonly name: string; readonly uid?: string; readonly groups: readonly string[] };
}

const has = (list: readonly string[] | undefined, word: string) =>
  list?.some((each) => each === '*' || each === word) === true;

function isMeant(rule: ResourceRule, asked: AdmissionAttributes): boolean {
  const { plural, subresource, namespaced, name } = asked;
  const scope = rule.scope ?? '*';
  const isResource = rule.resources?.some((wanted) => {
    const [resource, sub = ''] = wanted.split('/');
    return (resource === '*' || resource === plural) && (sub === '*' || sub === subresource);
  });
  return (
    has(rule.operations, asked.operation) &&
    has(rule.apiGroups, asked.group) &&
    has(rule.apiVersions, asked.version) &&
    isResource === true &&
    (scope === '*' || (scope === 'Namespaced') === namespaced) &&
    (!rule.resourceNames?.length || rule.resourceNames.includes(name))
  );
}

/** Namespaces are chosen by their own labels. */
function isHomeMeant(
  { namespaceSelector }: MatchResources,
  { kind, group, object, old, home }: AdmissionAttributes,
): boolean {
  const place = kind === 'Namespace' && group === '' ? (object ?? old ?? undefined) : home;
  return place === undefined || matchesLabelSelector(namespaceSelector, place.metadata.labels);
}

export function matches(match: MatchResources | undefined, asked: AdmissionAttributes): boolean {
  if (match === undefined) return true;
  const { objectSelector, resourceRules = [], excludeResourceRules = [] } = match;
  const isObjectMeant = [asked.object, asked.old].some(
    (object) => object !== null && matchesLabelSelector(objectSelector, object.metadata.labels),
  );
  return (
    isObjectMeant &&
    isHomeMeant(match, asked) &&
    !excludeResourceRules.some((rule) => isMeant(rule, asked)) &&
    (resourceRules.length === 0 || resourceRules.some((rule) => isMeant(rule, asked)))
  );
}

/** Where objects are found: Karmada's own kinds, templates of any kind, and what is in the member clusters. */
import { apiPathOf, kindOf, qualifiedResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { parseApiVersion } from '../../../../kube/json/value.ts';
import { type InformerConfig, type InformerSet, storeOf } from '../../../client-go/informer.ts';

/** As much of a resource as a path needs. */
export type ResourceRef = Pick<Resource, 'group' | 'version' | 'plural' | 'namespaced'>;

const own = (group: string, version: string, plural: string, namespaced: boolean): ResourceRef => ({
  group: `${group}.karmada.io`,
  version,
  plural,
  namespaced,
});

export const CLUSTERS = own('cluster', 'v1alpha1', 'clusters', false);
export const POLICIES = own('policy', 'v1alpha1', 'propagationpolicies', true);
export const CLUSTER_POLICIES = own('policy', 'v1alpha1', 'clusterpropagationpolicies', false);
export const OVERRIDES = own('policy', 'v1alpha1', 'overridepolicies', true);
export const CLUSTER_OVERRIDES = own('policy', 'v1alpha1', 'clusteroverridepolicies', false);
export const TAINT_POLICIES = own('policy', 'v1alpha1', 'clustertaintpolicies', false);
export const BINDINGS = own('work', 'v1alpha2', 'resourcebindings', true);
export const CLUSTER_BINDINGS = own('work', 'v1alpha2', 'clusterresourcebindings', false);
export const WORKS = own('work', 'v1alpha1', 'works', true);
export const NAMESPACES: ResourceRef = { group: '', version: 'v1', plural: 'namespaces', namespaced: false };
export const DEFINITIONS: ResourceRef = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  plural: 'customresourcedefinitions',
  namespaced: false,
};

/** The informer of one of these; its name is the plural. */
export const informerOf = (place: ResourceRef): InformerConfig => ({
  name: place.plural,
  path: apiPathOf(place),
});

const TEMPLATES = 'templates/';
const MEMBERS = 'members/';

/** `templates/deployments.apps` */
export const templateInformer = (place: ResourceRef): InformerConfig => ({
  name: TEMPLATES + qualifiedResource(place),
  path: apiPathOf(place),
});

/** `members/member1/deployments.apps` */
export const memberInformer = (cluster: string, server: PartId, place: ResourceRef): InformerConfig => ({
  name: memberInformerName(cluster, place),
  path: apiPathOf(place),
  server,
});

export const memberInformerName = (cluster: string, place: Pick<ResourceRef, 'group' | 'plural'>): string =>
  `${MEMBERS}${cluster}/${qualifiedResource(place)}`;

export const isTemplateInformer = (name: string): boolean => name.startsWith(TEMPLATES);

/** The member that an informer watches; empty for one of Karmada's own API server. */
export const memberOfInformer = (name: string): string =>
  name.startsWith(MEMBERS) ? name.slice(MEMBERS.length, name.indexOf('/', MEMBERS.length)) : '';

/** The resource of a kind, built in or defined in Karmada's API server; undefined when nobody knows it. */
export function resourceRefOfKind(
  caches: InformerSet,
  apiVersion: string,
  kind: string,
): ResourceRef | undefined {
  const builtIn = kindOf(apiVersion, kind);
  if (builtIn !== undefined) return builtIn;
  const { group, version } = parseApiVersion(apiVersion);
  for (const { spec } of storeOf<Definition>(caches, DEFINITIONS.plural).values())
    if (
      spec.group === group &&
      spec.names.kind === kind &&
      spec.versions.some(({ name }) => name === version)
    )
      return { group, version, plural: spec.names.plural, namespaced: spec.scope === 'Namespaced' };
  return undefined;
}

/** Adds aggregated APIs to discovery. Models kube-aggregator pkg/apiserver: handler_apis.go and handler_discovery.go. */
import { compareVersions } from '../../../kube/schema/custom-resources/definition.ts';

export const API_SERVICES = 'apiregistration.k8s.io/apiservices';

/** An entry of an APIResourceList. */
export interface ListedResource {
  readonly name: string;
  readonly singularName: string;
  readonly namespaced: boolean;
  readonly kind: string;
  readonly verbs: readonly string[];
}

/** A group version that another server provides. */
export interface AggregatedApi {
  readonly group: string;
  readonly version: string;
  /** Undefined while that server is unavailable. */
  readonly resources: readonly ListedResource[] | undefined;
}

function byGroup(apis: readonly AggregatedApi[]): readonly (readonly [string, readonly AggregatedApi[]])[] {
  const sorted = apis.toSorted((a, b) => compareVersions(a.version, b.version));
  const names = new Set(apis.map(({ group }) => group));
  return [...names].map((name) => [name, sorted.filter(({ group }) => group === name)] as const);
}

/** The legacy APIGroup entries. They list a version whether or not it is available. */
export function legacyGroupsOf(apis: readonly AggregatedApi[]): readonly { readonly name: string }[] {
  return byGroup(apis).map(([name, own]) => {
    const versions = own.map(({ version }) => ({ groupVersion: `${name}/${version}`, version }));
    return { name, versions, preferredVersion: versions[0] };
  });
}

function versionEntry({ version, resources }: AggregatedApi): object {
  if (resources === undefined) return { version, freshness: 'Stale' };
  const entries = resources.map(({ name, singularName, namespaced, kind, verbs }) => ({
    resource: name,
    responseKind: { group: '', version: '', kind },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singularName,
    verbs,
  }));
  return { version, resources: entries, freshness: 'Current' };
}

interface RootDocument {
  readonly groups?: readonly { readonly name: string }[];
  readonly items?: readonly { readonly metadata: { readonly name?: string } }[];
}

/** The document at /apis, in either format, with the aggregated groups appended. */
export function withAggregatedGroups(document: RootDocument, apis: readonly AggregatedApi[]): object {
  const { groups = [], items } = document;
  const known = new Set(items?.map(({ metadata }) => metadata.name) ?? groups.map(({ name }) => name));
  const others = apis.filter(({ group }) => !known.has(group));
  if (others.length === 0) return document;
  if (items === undefined) return { ...document, groups: [...groups, ...legacyGroupsOf(others)] };
  const added = byGroup(others).map(([name, own]) => ({
    metadata: { name },
    versions: own.map(versionEntry),
  }));
  return { ...document, items: [...items, ...added] };
}

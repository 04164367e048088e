/** Reads aggregated discovery. Models client-go discovery/aggregated_discovery.go. */
import { type Resource, resources } from '../kinds/kinds.ts';

/** A resource as far as its objects can be found by it. */
export type ServedResource = Pick<Resource, 'group' | 'version' | 'kind' | 'plural' | 'namespaced' | 'verbs'>;

/** Everything at once: the only form that tells verbs and versions in one answer. */
export const WHOLE_DISCOVERY = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const BUILT_IN_GROUPS: ReadonlySet<string> = new Set(resources.map(({ group }) => group));

/** apidiscovery.k8s.io/v2 APIGroupDiscoveryList, as far as it is read here. */
interface GroupList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly freshness?: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly responseKind: { readonly kind: string };
        readonly scope: string;
        readonly subresources?: readonly { readonly subresource: string }[];
        readonly verbs: readonly string[];
      }[];
    }[];
  }[];
}

/** What is served beside the built-in resources: every version, of each resource the preferred one first. */
export function customResourcesInDiscovery(answer: unknown): readonly ServedResource[] {
  const { items } = answer as GroupList;
  return items.flatMap(({ metadata: { name: group = '' }, versions }) =>
    BUILT_IN_GROUPS.has(group)
      ? []
      : versions.flatMap(({ version, resources: served = [] }) =>
          served.map(
            ({ resource: plural, responseKind: { kind }, scope, verbs }): ServedResource => ({
              group,
              version,
              kind,
              plural,
              namespaced: scope === 'Namespaced',
              verbs,
            }),
          ),
        ),
  );
}

/** The custom kinds of an APIGroupDiscoveryList that have no status subresource. */
export function customKindsWithoutStatus(answer: unknown): readonly string[] {
  return (answer as GroupList).items
    .flatMap(({ metadata, versions }) => (BUILT_IN_GROUPS.has(metadata.name ?? '') ? [] : versions))
    .flatMap((version) => version.resources ?? [])
    .filter(({ subresources = [] }) => !subresources.some(({ subresource }) => subresource === 'status'))
    .map(({ responseKind }) => responseKind.kind);
}

/** The group versions of an APIGroupDiscoveryList whose server is unavailable, such as `metrics.k8s.io/v1beta1`. */
export function staleGroupVersions(list: unknown): readonly string[] {
  return ((list as GroupList | null)?.items ?? []).flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, freshness }) =>
      freshness === 'Stale' ? `${metadata?.name ?? ''}/${version}` : [],
    ),
  );
}

/** client-go's ErrGroupDiscoveryFailed. */
export function discoveryErrorOf(stale: readonly string[]): string {
  const causes = stale.map((name) => `${name}: stale GroupVersion discovery: ${name}`);
  return `unable to retrieve the complete list of server APIs: ${causes.sort().join(', ')}`;
}

/** Stale group versions in aggregated discovery. Models client-go discovery/aggregated_discovery.go. */

interface GroupList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions: readonly { readonly version: string; readonly freshness?: string }[];
  }[];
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

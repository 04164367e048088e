/** Adds the API groups of aggregated API servers to discovery. */
import type { ApiService } from '../../../kube/types/administration.ts';

export const API_SERVICES = 'apiregistration.k8s.io/apiservices';

/** The list of API groups with those of other servers behind it. */
export function withAggregatedGroups(document: object, services: Iterable<ApiService>): object {
  const { groups = [] } = document as { readonly groups?: readonly { readonly name: string }[] };
  const known = new Set(groups.map(({ name }) => name));
  const others = [...services].flatMap(({ spec }) => {
    const { group = '', version = '', service } = spec ?? {};
    if (!service || known.has(group)) return [];
    const entry = { groupVersion: `${group}/${version}`, version };
    return [{ name: group, versions: [entry], preferredVersion: entry }];
  });
  return others.length === 0 ? document : { ...document, groups: [...groups, ...others] };
}

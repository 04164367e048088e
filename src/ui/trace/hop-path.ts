/** The URL path in a hop's label, without the verb and the query: `/api/v1/namespaces/default/pods`. */
export function urlPathOfLabel(label: string): string {
  const slash = label.indexOf('/');
  if (slash < 0) return label;
  const end = label.slice(slash).search(/[? ]/);
  return end < 0 ? label.slice(slash) : label.slice(slash, slash + end);
}

/** A Namespace's own subresources are no resources inside it. */
const API_PATH =
  /^\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/(?!status$|finalize$))?([^/]+)(?:\/[^/]+\/([^/]+))?/;

/** Such as `pods`. It goes by the position in the path, because a name or a namespace may be the same word. */
export const resourceOfLabel = (label: string): string => API_PATH.exec(urlPathOfLabel(label))?.[1] ?? '';

/** Such as `status` or `eviction`; empty if there is none. */
export const subresourceOfLabel = (label: string): string => API_PATH.exec(urlPathOfLabel(label))?.[2] ?? '';

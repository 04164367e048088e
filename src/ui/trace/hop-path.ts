/** The URL path in a hop's label, without the verb and the query: `/api/v1/namespaces/default/pods`. */
export function urlPathOfLabel(label: string): string {
  const slash = label.indexOf('/');
  if (slash < 0) return label;
  const end = label.slice(slash).search(/[? ]/);
  return end < 0 ? label.slice(slash) : label.slice(slash, slash + end);
}

/** Commands in the words of sigs.k8s.io/knftables, all about kube-proxy's own table. */
export type Family = 'ip' | 'ip6';

const TABLE = 'kube-proxy';

/** `add chain ip kube-proxy services`: `what` is the verb and the kind of thing. */
export function command(family: Family, what: string, name: string, rest = ''): string {
  return rest === '' ? `${what} ${family} ${TABLE} ${name}` : `${what} ${family} ${TABLE} ${name} ${rest}`;
}

export const withComment = (text: string, comment: string | undefined): string =>
  comment === undefined ? text : `${text} comment "${comment}"`;

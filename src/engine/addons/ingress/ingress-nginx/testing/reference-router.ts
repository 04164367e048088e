/**
 * A slow, simple reference implementation of Ingress rules as the Kubernetes documentation describes them: it
 * reads them one by one for every request.
 */
import type { Ingress, IngressPath } from '../../../../../kube/types/network.ts';

interface Rule {
  readonly host: string;
  readonly path: IngressPath;
}

const segmentsOf = (path: string) => path.split('/').filter((segment) => segment !== '');

function matches({ pathType, path = '/' }: IngressPath, asked: string): boolean {
  if (pathType === 'Exact') return path === asked;
  const wanted = segmentsOf(path);
  const given = segmentsOf(asked);
  return wanted.every((segment, i) => given[i] === segment);
}

function isHost(host: string, asked: string): boolean {
  if (!host.startsWith('*.')) return host === asked;
  const [first = '', ...rest] = asked.split('.');
  return first !== '' && rest.join('.') === host.slice(2);
}

/** The host's own rules, else those of its wildcard, else those without a host. */
function rulesFor(rules: readonly Rule[], asked: string): readonly Rule[] {
  const own = rules.filter(({ host }) => host === asked);
  if (own.length > 0) return own;
  const wild = rules.filter(({ host }) => host.startsWith('*.') && isHost(host, asked));
  return wild.length > 0 ? wild : rules.filter(({ host }) => host === '');
}

/** Name of the Service that gets a request; undefined for none. `ingresses` from the oldest to the youngest. */
export function serviceByRules(
  ingresses: readonly Ingress[],
  host: string,
  path: string,
): string | undefined {
  const rules = ingresses.flatMap(({ spec }) =>
    (spec?.rules ?? []).flatMap((rule) =>
      (rule.http?.paths ?? []).map((each) => ({ host: rule.host ?? '', path: each })),
    ),
  );
  let best: IngressPath | undefined;
  for (const { path: rule } of rulesFor(rules, host)) {
    if (!matches(rule, path)) continue;
    const isBetter =
      best === undefined ||
      (rule.pathType === 'Exact' && best.pathType !== 'Exact') ||
      (rule.pathType === best.pathType &&
        segmentsOf(rule.path ?? '/').length > segmentsOf(best.path ?? '/').length);
    if (isBetter) best = rule;
  }
  return best?.backend?.service?.name;
}

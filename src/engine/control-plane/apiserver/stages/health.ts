/** Health pages: which checks a server makes, and how it tells them. Models apiserver server/healthz/healthz.go. */
import type { HttpRequest } from '../../../wires/http.ts';
import type { Plan, StageWorld } from '../types.ts';

type Page = 'healthz' | 'livez' | 'readyz';

/** What a check looks at: the process itself, its way to etcd, or whether it has come up. */
type Watched = 'process' | 'etcd' | 'start';

interface Check {
  readonly name: string;
  readonly watched: Watched;
  /** Pages that make it; undefined = all. */
  readonly pages?: readonly Page[];
}

const hook = (name: string): Check => ({ name: `poststarthook/${name}`, watched: 'start' });

/** In the order in which kube-apiserver adds them. */
const CHECKS: readonly Check[] = [
  { name: 'ping', watched: 'process' },
  { name: 'log', watched: 'process' },
  { name: 'loopback-serving-certificate', watched: 'process', pages: ['healthz', 'livez'] },
  { name: 'etcd', watched: 'etcd' },
  { name: 'etcd-readiness', watched: 'etcd', pages: ['readyz'] },
  { name: 'informer-sync', watched: 'start', pages: ['readyz'] },
  ...[
    'start-apiserver-admission-initializer',
    'generic-apiserver-start-informers',
    'priority-and-fairness-config-consumer',
    'priority-and-fairness-filter',
    'storage-object-count-tracker-hook',
    'start-apiextensions-informers',
    'start-apiextensions-controllers',
    'crd-informer-synced',
    'start-system-namespaces-controller',
    'peer-endpoint-reconciler-controller',
    'start-cluster-authentication-info-controller',
    'start-kube-apiserver-identity-lease-controller',
    'start-kube-apiserver-identity-lease-garbage-collector',
    'storage-readiness',
    'start-legacy-token-tracking-controller',
    'start-service-ip-repair-controllers',
    'rbac/bootstrap-roles',
    'scheduling/bootstrap-system-priority-classes',
    'priority-and-fairness-config-producer',
    'bootstrap-controller',
    'start-kubernetes-service-cidr-controller',
    'start-kube-aggregator-informers',
    'apiservice-status-local-available-controller',
    'apiservice-status-remote-available-controller',
    'apiservice-registration-controller',
    'apiservice-discovery-controller',
    'kube-apiserver-autoregistration',
  ].map(hook),
  { name: 'autoregister-completion', watched: 'start' },
  hook('apiservice-openapi-controller'),
  hook('apiservice-openapiv3-controller'),
  { name: 'shutdown', watched: 'process', pages: ['readyz'] },
];

const checksOf = (page: Page) => CHECKS.filter(({ pages }) => pages === undefined || pages.includes(page));

/** Paths of all health pages, as the index at `/` lists them. */
export const HEALTH_PATHS: readonly string[] = (['healthz', 'livez', 'readyz'] as const).flatMap((page) => [
  `/${page}`,
  ...checksOf(page).map(({ name }) => `/${page}/${name}`),
]);

function passes({ watched }: Check, world: StageWorld): boolean {
  if (watched === 'etcd') return world.reachesEtcd;
  return watched === 'process' || world.ready;
}

const text = (code: number, body: string): Plan => ({
  kind: 'answer',
  code,
  body,
  contentType: 'text/plain; charset=utf-8',
});

/** The state of every check as series, for /metrics/slis. Models component-base/metrics/prometheus/slis. */
export function healthMetrics(world: StageWorld): string {
  const lines = (['healthz', 'livez', 'readyz'] as const).flatMap((page) =>
    checksOf(page).map(
      (check) =>
        `kubernetes_healthcheck{name="${check.name}",type="${page}"} ${passes(check, world) ? 1 : 0}\n`,
    ),
  );
  return `# HELP kubernetes_healthcheck [STABLE]\n# TYPE kubernetes_healthcheck gauge\n${lines.join('')}`;
}

/** The answer below /healthz, /livez and /readyz; undefined when there is no such check. */
export function planHealth({ path, query }: HttpRequest, world: StageWorld): Plan | undefined {
  const [, page = '', ...rest] = path.split('/');
  if (page !== 'healthz' && page !== 'livez' && page !== 'readyz') return undefined;
  const checks = checksOf(page);
  const name = rest.join('/');
  if (name !== '') {
    const check = checks.find((one) => one.name === name);
    if (check === undefined) return undefined;
    return passes(check, world) ? text(200, 'ok') : text(500, 'internal server error: not finished\n');
  }
  const excluded = new Set(query.filter(([key]) => key === 'exclude').map(([, value]) => value));
  const failed = checks.filter((check) => !excluded.has(check.name) && !passes(check, world));
  const lines = checks.map((check) => {
    if (excluded.delete(check.name)) return `[+]${check.name} excluded: ok\n`;
    return failed.includes(check) ? `[-]${check.name} failed: reason withheld\n` : `[+]${check.name} ok\n`;
  });
  if (excluded.size > 0) {
    const names = [...excluded].sort().map((word) => JSON.stringify(word));
    lines.push(`warn: some health checks cannot be excluded: no matches for ${names.join(', ')}\n`);
  }
  if (failed.length > 0) return text(500, `${lines.join('')}${page} check failed\n`);
  const isVerbose = query.some(([key]) => key === 'verbose');
  return text(200, isVerbose ? `${lines.join('')}${page} check passed\n` : 'ok');
}

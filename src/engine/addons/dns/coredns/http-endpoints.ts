/** The HTTP endpoints for probes and metrics. Models plugin/health, plugin/ready and plugin/metrics. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { CorednsConfig, PluginConfig } from './config.ts';
import type { DnsServer } from './types.ts';

export interface Page {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

const TEXT = 'text/plain; charset=utf-8';
const METRICS = 'text/plain; version=0.0.4; charset=utf-8';
const NOT_FOUND: Page = { status: 404, contentType: TEXT, body: '404 page not found\n' };

const pluginsOf = ({ sites }: CorednsConfig): readonly PluginConfig[] => [
  ...new Set(sites.flatMap(({ plugins }) => plugins)),
];

/** How long the process waits for its first lists before it answers questions without them. */
export function startupTimeoutOf(config: CorednsConfig): number {
  const timeouts = pluginsOf(config).map((each) =>
    each.plugin === 'kubernetes' ? each.startupTimeoutInUs : 0,
  );
  return Math.max(0, ...timeouts);
}

/** Names of plugins that are not ready, as the page of the ready plugin lists them. */
export function unreadyPlugins({ config, hasSynced }: DnsServer): readonly string[] {
  return pluginsOf(config).some(({ plugin }) => plugin === 'kubernetes') && !hasSynced ? ['kubernetes'] : [];
}

/** Where the process listens for scrapes. */
export const metricsPortsOf = (config: CorednsConfig): ReadonlySet<number> =>
  new Set(pluginsOf(config).flatMap((each) => (each.plugin === 'prometheus' ? [each.port] : [])));

function metricsText({ counters, caches }: DnsServer): string {
  const series = new Map(counters);
  for (const [, { success, denial }] of caches) {
    series.set('coredns_cache_entries{server="dns://:53",type="denial",view="",zones="."}', denial.size);
    series.set('coredns_cache_entries{server="dns://:53",type="success",view="",zones="."}', success.size);
  }
  const lines: string[] = [];
  let last = '';
  for (const [name, value] of [...series].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const family = name.split('{', 1)[0] as string;
    if (family !== last) lines.push(`# TYPE ${family} ${family.endsWith('_total') ? 'counter' : 'gauge'}`);
    last = family;
    lines.push(`${name} ${value}`);
  }
  return lines.map((line) => `${line}\n`).join('');
}

/** The page that a path means when nobody says at which port. */
export function pageFor(server: DnsServer, isEnding: boolean, path: string): Page {
  const { health, ready } = server.config;
  const metrics = pluginsOf(server.config).find((each) => each.plugin === 'prometheus');
  const ports: Readonly<Record<string, number | undefined>> = lookupTable({
    '/health': health?.port,
    '/ready': ready?.port,
    '/metrics': metrics?.port,
  });
  const port = ports[path];
  return (port === undefined ? null : pageAt(server, isEnding, port, path)) ?? NOT_FOUND;
}

/** The page at a port, or null where nobody listens. Once the process has been asked to end, only the health page is left. */
export function pageAt(server: DnsServer, isEnding: boolean, port: number, path: string): Page | null {
  const { config } = server;
  if (port === config.health?.port)
    return path === '/health' ? { status: 200, contentType: TEXT, body: 'OK' } : NOT_FOUND;
  if (isEnding) return null;
  if (port === config.ready?.port) {
    if (path !== '/ready') return NOT_FOUND;
    const unready = unreadyPlugins(server);
    return { status: unready.length === 0 ? 200 : 503, contentType: TEXT, body: unready.join() || 'OK' };
  }
  const hasMetrics = pluginsOf(config).some((each) => each.plugin === 'prometheus' && each.port === port);
  if (!hasMetrics) return null;
  return path === '/metrics' ? { status: 200, contentType: METRICS, body: metricsText(server) } : NOT_FOUND;
}

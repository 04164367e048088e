/** The routing table as a flat list of rules, in the form in which they were written. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { IngressBackend, IngressRule } from '../../../../protocol/addons/ingress.ts';
import type { Entry, GatewayTable } from './gateway/table.ts';
import {
  type Backend,
  type CanaryPolicy,
  CATCH_ALL,
  type Location,
  type RoutingTable,
  type Server,
} from './table/types.ts';

type Match = Location | Entry;
type RuleDraft = Omit<IngressRule, 'id'>;

interface RuleList {
  readonly rules: readonly IngressRule[];
  readonly byMatch: ReadonlyMap<Match, IngressRule>;
}

const backendOf = (
  { name, service, endpoints }: Pick<Backend, 'name' | 'service' | 'endpoints'>,
  share: number,
): IngressBackend => ({
  name,
  service,
  share,
  isCanary: false,
  override: '',
  addresses: endpoints.map(({ address }) => address),
});

function overrideOf({ header, headerValue, headerPattern, cookie }: CanaryPolicy): string {
  if (header !== '') return `${header}: ${headerValue || headerPattern || 'always'}`;
  return cookie === '' ? '' : `Cookie: ${cookie}=always`;
}

function backendsBehind({ backends }: RoutingTable, primary: Backend): readonly IngressBackend[] {
  const other = backends.get(primary.alternatives[0] ?? '');
  if (!other?.canary) return [backendOf(primary, 1)];
  const share = Math.min(1, other.canary.weight / other.canary.weightTotal);
  return [
    backendOf(primary, 1 - share),
    { ...backendOf(other, share), isCanary: true, override: overrideOf(other.canary) },
  ];
}

/** nginx has the Prefix path `/cart` twice: as the prefix `/cart/` and as the exact path `/cart`. */
function writtenPath(
  location: Location,
  { exact, prefixes }: Server,
): Pick<IngressRule, 'path' | 'pathType'> {
  const { path, isExact, backend } = location;
  const bare = isExact ? path : path.slice(0, -1);
  const twin = isExact ? prefixes.get(`${path}/`) : exact.get(bare);
  if (bare !== '' && twin?.backend === backend) return { path: bare, pathType: 'Prefix' };
  return { path, pathType: isExact ? 'Exact' : 'Prefix' };
}

function* ingressRules(table: RoutingTable): Generator<readonly [Match, RuleDraft]> {
  for (const server of table.servers.values())
    for (const location of server.locations) {
      const backend = table.backends.get(location.backend);
      if (backend === undefined || location.ingress === '') continue;
      yield [
        location,
        {
          source: `ingresses.networking.k8s.io/${location.ingress}`,
          host: server.host === CATCH_ALL ? '*' : server.host,
          ...(server.isRegex ? { path: location.path, pathType: 'Regex' } : writtenPath(location, server)),
          conditions: [],
          backends: backendsBehind(table, backend),
        },
      ];
    }
}

function routeRule(host: string, { match, backends, route }: Entry): RuleDraft {
  const { path, method, headers = [], queryParams = [] } = match;
  const total = backends.reduce((sum, { weight }) => sum + weight, 0);
  return {
    source: `httproutes.gateway.networking.k8s.io/${route}`,
    host: host || '*',
    path: path?.value ?? '/',
    pathType: path?.type === 'Exact' ? 'Exact' : path?.type === 'RegularExpression' ? 'Regex' : 'Prefix',
    conditions: [
      ...(method === undefined ? [] : [method]),
      ...headers.map(({ name, value }) => `${name}: ${value}`),
      ...queryParams.map(({ name, value }) => `?${name}=${value}`),
    ],
    backends: backends.map((backend) => backendOf(backend, total === 0 ? 0 : backend.weight / total)),
  };
}

function* gatewayRules({ ports }: GatewayTable): Generator<readonly [Match, RuleDraft]> {
  for (const { listeners } of ports.values())
    for (const [host, { exact, patterns, prefixes }] of [...listeners.values()].flatMap((hosts) => [
      ...hosts,
    ]))
      for (const entry of [...exact.values(), patterns, ...prefixes.values()].flat())
        yield [entry, routeRule(host, entry)];
}

const lists = new WeakMap<RoutingTable, RuleList>();

/** Computed once for each table. HTTPRoutes come first because they take precedence. */
export function ruleListOf(table: RoutingTable): RuleList {
  const known = lists.get(table);
  if (known !== undefined) return known;
  const byId = new Map<string, IngressRule>();
  const byMatch = new Map<Match, IngressRule>();
  for (const [match, draft] of [...gatewayRules(table.gateways), ...ingressRules(table)]) {
    const { source, host, path, pathType, conditions } = draft;
    const id = [source, host, path, pathType, ...conditions].join(',').replaceAll(' ', '+');
    const rule = byId.get(id) ?? { id, ...draft };
    byId.set(id, rule);
    byMatch.set(match, rule);
  }
  const list = { rules: [...byId.values()], byMatch };
  lists.set(table, list);
  return list;
}

/** Drops the counts of rules whose weights or endpoints changed, so that they measure the current split. */
export function keptCounts(
  counts: SortedMap<number>,
  old: RoutingTable,
  now: RoutingTable,
): SortedMap<number> {
  if (counts.size === 0) return counts;
  const before = new Map(ruleListOf(old).rules.map(({ id, backends }) => [id, backends]));
  const after = new Map(ruleListOf(now).rules.map(({ id, backends }) => [id, backends]));
  let kept = counts;
  for (const [key] of counts) {
    const [rule = ''] = key.split(' ', 1);
    if (JSON.stringify(before.get(rule)) !== JSON.stringify(after.get(rule))) kept = kept.without(key);
  }
  return kept;
}

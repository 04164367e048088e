/**
 * The controller's view state: its routes, its responses by host and code, and how traffic is split with
 * canaries.
 */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { IngressDetail } from '../../../../protocol/addons/ingress.ts';
import type { ViewState, ViewStateRow, Status } from '../../../../protocol/view-state.ts';
import type { Text } from '../../../../protocol/text.ts';
import type { GatewayTable } from './gateway/table.ts';
import type { Phase, Share } from './proxy/types.ts';
import { ruleListOf } from './rule-list.ts';
import { type Backend, CATCH_ALL, type Location, type RoutingTable, type Server } from './table/types.ts';
import type { IngressOptions, IngressState } from './types.ts';

const STATUS: Readonly<Record<Phase, Status>> = {
  starting: 'pending',
  serving: 'ready',
  leaving: 'terminating',
  quitting: 'terminating',
  waiting: 'terminating',
  ended: 'failed',
};
const ROUTES_MAX = 12;
const ANSWERS_MAX = 24;

const backendText = ({ service, endpoints }: Pick<Backend, 'service' | 'endpoints'>) =>
  `${service} (${endpoints.length === 1 ? '1 endpoint' : `${endpoints.length} endpoints`})`;

/** A prefix stands there twice for nginx: once is enough for people. */
const isShown = ({ ingress, isExact, path }: Location, { prefixes }: Server) =>
  ingress !== '' && !(isExact && prefixes.has(`${path}/`));

/** Which certificate a host has. */
const certificateRows = ({ servers }: RoutingTable): readonly ViewStateRow[] =>
  [...servers.values()]
    .flatMap(({ host, certificate }) =>
      certificate === null || host === CATCH_ALL ? [] : [{ name: `https://${host}`, value: certificate }],
    )
    .slice(0, ROUTES_MAX);

/** The matches of HTTPRoutes, by host. */
function* gatewayRows({ ports }: GatewayTable): Generator<ViewStateRow> {
  for (const { listeners } of ports.values())
    for (const [host, rules] of [...listeners.values()].flatMap((hosts) => [...hosts]))
      for (const { match, backends } of [
        ...rules.exact.values(),
        rules.patterns,
        ...rules.prefixes.values(),
      ].flat())
        yield {
          name: `${host || '*'}${match.path?.value ?? '/'}`,
          value: backends.map(backendText).join(', '),
        };
}

/** Made once for each table: requests do not change it. */
const routes = new WeakMap<RoutingTable, readonly ViewStateRow[]>();

function routeRows(table: RoutingTable): readonly ViewStateRow[] {
  const known = routes.get(table);
  if (known !== undefined) return known;
  const rows: ViewStateRow[] = [];
  let count = 0;
  for (const row of gatewayRows(table.gateways)) {
    count += 1;
    if (count <= ROUTES_MAX) rows.push(row);
  }
  for (const server of table.servers.values())
    for (const location of server.locations) {
      const backend = table.backends.get(location.backend);
      if (backend === undefined || !isShown(location, server)) continue;
      count += 1;
      if (count <= ROUTES_MAX)
        rows.push({ name: `${server.host}${location.path}`, value: backendText(backend) });
    }
  if (count > ROUTES_MAX) rows.push({ name: 'ingressMoreRoutes', value: String(count - ROUTES_MAX) });
  rows.push(...certificateRows(table));
  routes.set(table, rows);
  return rows;
}

/** `shop.example` → `200 × 1980, 502 × 3`. */
function answerRows(answers: SortedMap<number>): readonly ViewStateRow[] {
  const hosts = new Map<string, string[]>();
  for (const [key, count] of answers.range('', undefined, ANSWERS_MAX)) {
    const [host = '', code = ''] = key.split(' ');
    const text = `${code} × ${count}`;
    const known = hosts.get(host);
    if (known === undefined) hosts.set(host, [text]);
    else known.push(text);
  }
  return [...hosts].map(([name, texts]) => ({ name, value: texts.join(', ') }));
}

function shareRows(shares: SortedMap<Share>): readonly ViewStateRow[] {
  return shares.range('', undefined, ROUTES_MAX).map(([key, { canary, toCanary, total }]) => ({
    name: `${key.split(' ', 1)[0]} → ${canary}`,
    value: `${((100 * toCanary) / total).toFixed(1)} % (${toCanary} / ${total})`,
  }));
}

/** The rule of the latest request is always included, however many rules there are. */
function detailOf({ table, traffic: { latest, counts } }: IngressState): IngressDetail {
  const all = ruleListOf(table).rules;
  const rules =
    all.length <= ROUTES_MAX ? all : all.filter(({ id }, i) => i < ROUTES_MAX || id === latest?.rule);
  return {
    kind: 'ingress',
    rules,
    moreRules: all.length - rules.length,
    latest,
    counts: Object.fromEntries(rules.flatMap(({ id }) => counts.range(`${id} `, `${id}!`))),
  };
}

function waitingFor({ phase }: IngressState): Text | null {
  return phase === 'starting' ? { code: 'waiting.apiserver' } : null;
}

export function ingressViewState({ id, kind, config }: IngressOptions, state: IngressState): ViewState {
  const { phase, failure, table, traffic } = state;
  return {
    id,
    kind,
    title: 'ingress-nginx',
    place: config.machine,
    status: STATUS[phase],
    waitingFor: waitingFor(state),
    badges: [],
    gauges: [],
    rows: [
      { name: 'ingressUnderWay', value: String(traffic.passages.size) },
      ...(failure === '' ? [] : [{ name: 'ingressFailure', value: failure }]),
      ...routeRows(table),
      ...answerRows(traffic.answers),
      ...shareRows(traffic.shares),
    ],
    charts: [],
    timers: [],
    detail: detailOf(state),
  };
}

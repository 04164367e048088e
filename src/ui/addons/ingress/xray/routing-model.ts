/** The controller's rules, its latest request and the measured split, joined with the API objects they refer to. */
import {
  endpointCountKey,
  type IngressBackend,
  type IngressDetail,
  type IngressRule,
  type RoutedRequest,
} from '../../../../protocol/addons/ingress.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { endpointsAt, serviceView } from '../../../trace/traffic/services.ts';

export interface PodShare {
  readonly address: string;
  /** Empty if no Pod has the address any more. */
  readonly key: string;
  readonly count: number;
}

export interface BackendShare extends Omit<IngressBackend, 'addresses'> {
  readonly key: string;
  readonly pods: readonly PodShare[];
  readonly count: number;
  /** Why it has no endpoints. `not-synced`: the Service has some, but the controller has not loaded them yet. */
  readonly problem: 'no-service' | 'no-endpoints' | 'not-synced' | null;
}

export type Verdict =
  'proxied' | 'no-host' | 'no-path' | 'no-endpoints' | 'redirect' | 'upstream-error' | 'rejected';

export interface Routing {
  readonly rules: readonly IngressRule[];
  readonly moreRules: number;
  readonly request: RoutedRequest | null;
  readonly verdict: Verdict | null;
  /** The rule whose backends are shown. */
  readonly shown: IngressRule | null;
  readonly backends: readonly BackendShare[];
  readonly total: number;
}

function coversHost({ host }: IngressRule, asked: string): boolean {
  return host === '*' || host === asked || (host.startsWith('*.') && asked.endsWith(host.slice(1)));
}

function verdictOf(
  { rule, backend, code, host }: RoutedRequest,
  { rules, moreRules }: IngressDetail,
): Verdict {
  if (backend !== '') return code === 502 || code === 504 ? 'upstream-error' : 'proxied';
  if (code >= 300 && code < 400) return 'redirect';
  if (code === 503) return 'no-endpoints';
  if (code !== 404 || rule !== '') return 'rejected';
  // The rules that are left out may cover the host.
  return moreRules > 0 || rules.some((one) => coversHost(one, host)) ? 'no-path' : 'no-host';
}

function backendShareOf(
  trace: TraceWindow,
  us: number,
  { counts }: IngressDetail,
  rule: string,
  { addresses, ...backend }: IngressBackend,
): BackendShare {
  const key = `services/${backend.service}`;
  const service = trace.objectAt(key, us);
  const endpoints = service === undefined ? [] : endpointsAt(trace, us, serviceView(key, service.object));
  const pods = addresses.map((address) => ({
    address,
    key: endpoints.find((endpoint) => endpoint.address === address)?.pod ?? '',
    count: counts[endpointCountKey(rule, backend.name, address)] ?? 0,
  }));
  const missing = endpoints.some(({ isReady }) => isReady) ? 'not-synced' : 'no-endpoints';
  const problem = pods.length > 0 ? null : service === undefined ? 'no-service' : missing;
  return { ...backend, key, pods, count: pods.reduce((sum, { count }) => sum + count, 0), problem };
}

/** `about` is a rule's id or the key of an Ingress or HTTPRoute. Null while the controller is not running. */
export function routingAt(trace: TraceWindow, us: number, part: PartId, about = ''): Routing | null {
  const detail = trace.viewStateAt(part, us)?.detail;
  if (detail?.kind !== 'ingress' || (trace.dynamicComponents.at(part, us)?.leftAtUs ?? 0) <= us) return null;
  const { rules, moreRules, latest } = detail;
  const wanted = rules.filter(({ id, source }) => id === about || source === about);
  const matched = (wanted.length > 0 ? wanted : rules).find(({ id }) => id === latest?.rule);
  const shown = matched ?? wanted[0] ?? (latest === null ? rules[0] : undefined) ?? null;
  const backends = shown?.backends.map((one) => backendShareOf(trace, us, detail, shown.id, one)) ?? [];
  return {
    rules,
    moreRules,
    request: latest,
    verdict: latest && verdictOf(latest, detail),
    shown,
    backends,
    total: backends.reduce((sum, { count }) => sum + count, 0),
  };
}

/** The request's custom headers, and any other that a rule or a canary tests. */
export function routingHeadersOf({ request, rules }: Routing): RoutedRequest['headers'] {
  const tested = rules
    .flatMap(({ conditions, backends }) => [...conditions, ...backends.map(({ override }) => override)])
    .map((condition) => condition.toLowerCase());
  return (request?.headers ?? []).filter(
    ([name]) => /^x-/i.test(name) || tested.some((one) => one.startsWith(`${name.toLowerCase()}:`)),
  );
}

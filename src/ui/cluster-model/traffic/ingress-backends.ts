/** The rules of the Ingresses, with the Services behind them, their weights and their response counts. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { responseCountOfPod } from '../../trace/traffic/responses.ts';
import { endpointsAt, servicesAt } from '../../trace/traffic/services.ts';
import { ingressRoutesOf } from './ingress-routes.ts';

export interface IngressBackend {
  /** The keys of the Ingress that names it, and of the Service. */
  readonly ingress: string;
  readonly service: string;
  readonly name: string;
  /** Its share of the rule's requests, in percent; undefined for a rule without a canary. */
  readonly weight?: number;
}

export interface IngressRule {
  /** Empty for any host. */
  readonly host: string;
  readonly path: string;
  readonly backends: readonly IngressBackend[];
}

const CANARY = 'nginx.ingress.kubernetes.io/canary';

/** True for a Pod that forwards requests instead of answering them, as an Ingress controller does. */
export function isProxyPod(trace: TraceWindow, us: number, pod: string): boolean {
  const programs = trace.dynamicComponents.inPod(pod, us);
  return (
    programs.length > 0 && programs.every((part) => trace.viewStateAt(part, us)?.title === 'ingress-nginx')
  );
}

/** The Services that Ingresses send requests to, and how many each has answered. */
export function ingressBackendViews(
  trace: TraceWindow,
  us: number,
): readonly { readonly key: string; readonly name: string; readonly answers: number }[] {
  const named = new Set(
    trace.objectsAt(us, 'ingresses').flatMap(({ key, object }) => {
      const namespace = key.split('/')[1] ?? '';
      return ingressRoutesOf(object).map(({ service }) => `services/${namespace}/${service}`);
    }),
  );
  return servicesAt(trace, us)
    .filter(({ key }) => named.has(key))
    .map((service) => ({
      key: service.key,
      name: service.name,
      answers: endpointsAt(trace, us, service).reduce(
        (sum, { pod }) => sum + responseCountOfPod(trace, pod, us),
        0,
      ),
    }));
}

/** In percent; undefined for an Ingress that is not a canary. */
function canaryWeightOf(ingress: unknown): number | undefined {
  const { annotations = {} } = (ingress as KubeObject).metadata;
  if (annotations[CANARY] !== 'true') return undefined;
  const total = Math.max(100, Number(annotations[`${CANARY}-weight-total`]) || 0);
  return Math.min(100, Math.round((100 * (Number(annotations[`${CANARY}-weight`]) || 0)) / total));
}

/** One rule for each host and path that has a primary backend. Those of `wantedHost` come first. */
export function ingressRulesOf(
  ingresses: readonly { readonly key: string; readonly object: unknown }[],
  wantedHost: string,
): readonly IngressRule[] {
  const routes = ingresses.flatMap(({ key, object }) =>
    ingressRoutesOf(object).map(({ host, path, service }) => ({
      host,
      path,
      backend: {
        ingress: key,
        service: `services/${key.split('/')[1]}/${service}`,
        name: service,
        weight: canaryWeightOf(object),
      },
    })),
  );
  return [...groupBy(routes, ({ host, path }) => host + path).values()]
    .flatMap((same) => {
      const primary = same.find(({ backend }) => backend.weight === undefined);
      const canary = same.find(({ backend }) => backend.weight !== undefined)?.backend;
      if (primary === undefined) return [];
      const { host, path, backend } = primary;
      const backends = canary ? [{ ...backend, weight: 100 - (canary.weight ?? 0) }, canary] : [backend];
      return [{ host, path, backends }];
    })
    .sort((a, b) => Number(b.host === wantedHost) - Number(a.host === wantedHost));
}

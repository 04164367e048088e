/** Reads a Gateway's listeners, and one HTTPRoute that refers to it with the requests that its rules get. */
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import { type Cited, type Evidence, stateOf, stored } from '../../../protocol/evidence.ts';
import { endpointCountKey, type IngressDetail } from '../../../protocol/addons/ingress.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { FormReading } from '../form.ts';
import { addonsAt } from '../parts/panels.ts';

export const ROUTES = 'httproutes.gateway.networking.k8s.io';

interface Reference {
  readonly name: string;
  readonly namespace?: string;
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string;
    readonly listeners: readonly {
      readonly protocol: string;
      readonly port: number;
      readonly allowedRoutes?: { readonly namespaces?: { readonly from?: string } };
    }[];
  };
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string };
}

interface Match {
  readonly path?: { readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly { readonly name: string; readonly value: string }[];
  readonly queryParams?: readonly { readonly name: string; readonly value: string }[];
}

interface HttpRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly Reference[];
    readonly rules?: readonly {
      readonly matches?: readonly Match[];
      readonly backendRefs?: readonly (Reference & { readonly weight?: number })[];
    }[];
  };
  readonly status?: {
    readonly parents?: readonly {
      readonly parentRef: Reference;
      readonly conditions: readonly Condition[];
    }[];
  };
}

export interface RouteRule {
  readonly path: string;
  /** The method, headers and query parameters that it also tests. */
  readonly conditions: string;
  readonly otherMatchCount: number;
  readonly isNew: boolean;
  /** The latest request took it. */
  readonly isMatched: boolean;
  readonly backends: readonly { readonly key: string; readonly weight: number; readonly count: number }[];
}

export interface Route extends Cited {
  readonly key: string;
  /** Undefined until the controller has decided. */
  readonly accepted: Condition | undefined;
  readonly rules: readonly RouteRule[];
  /** The Gateway's other routes. */
  readonly otherCount: number;
}

export function proxyOf(reading: FormReading<'hide:requests'>): IngressDetail | undefined {
  const [part = ''] = addonsAt(reading, 'ingress');
  const detail = viewStateDetailOf(reading.trace.viewStateAt(part, reading.us), 'ingress');
  return detail && reading.has('hide:requests') ? { ...detail, latest: null, counts: {} } : detail;
}

/** What `proxyOf` reads. Undefined without a proxy. */
export function proxyEvidenceOf(reading: FormReading): Evidence | undefined {
  const [part] = addonsAt(reading, 'ingress');
  return part === undefined ? undefined : stateOf(part);
}

/** As the proxy lists them. */
const conditionsOf = ({ method, headers = [], queryParams = [] }: Match): readonly string[] => [
  ...(method === undefined ? [] : [method]),
  ...headers.map(({ name, value }) => `${name}: ${value}`),
  ...queryParams.map(({ name, value }) => `?${name}=${value}`),
];

function rulesOf(reading: FormReading, key: string, { metadata, spec }: HttpRoute): readonly RouteRule[] {
  const proxy = proxyOf(reading);
  const taken = proxy?.rules.find(({ id, source }) => id === proxy.latest?.rule && source === key);
  const isTaken = (match: Match) =>
    (match.path?.value ?? '/') === taken?.path && conditionsOf(match).join() === taken.conditions.join();
  const countOf = (service: string) =>
    (taken?.backends ?? [])
      .filter((backend) => backend.service === service)
      .flatMap(({ name, addresses }) => addresses.map((one) => endpointCountKey(taken?.id ?? '', name, one)))
      .reduce((sum, one) => sum + (proxy?.counts[one] ?? 0), 0);
  const rules = spec.rules ?? [];
  const before = reading.trace.objectAt(key, reading.sinceUs)?.object as HttpRoute | undefined;
  const matched = rules.findIndex(({ matches = [{}] }) => matches.some(isTaken));
  return rules.map(({ matches = [], backendRefs = [] }, i) => {
    const match = matches.find(isTaken) ?? matches[0] ?? {};
    return {
      otherMatchCount: matches.length - 1,
      path: match.path?.value ?? '/',
      conditions: conditionsOf(match).join(', '),
      isNew: i >= (before?.spec.rules ?? rules).length,
      isMatched: i === matched,
      backends: backendRefs.map(({ name, namespace = metadata.namespace, weight = 1 }) => ({
        key: `services/${namespace}/${name}`,
        weight,
        count: i === matched ? countOf(`${namespace}/${name}`) : 0,
      })),
    };
  });
}

/** The route among the subjects, or else the first that refers to the Gateway. */
export function routeOf(reading: FormReading, { metadata }: Gateway): Route | undefined {
  const isParentOf = (route: HttpRoute) => (parent: Reference) =>
    parent.name === metadata.name && (parent.namespace ?? route.metadata.namespace) === metadata.namespace;
  const routes = reading.cluster.index
    .list<HttpRoute>(ROUTES)
    .filter(({ object }) => object.spec.parentRefs?.some(isParentOf(object)));
  const route = routes.find(({ key }) => reading.subjects.includes(key)) ?? routes[0];
  if (route === undefined) return undefined;
  const { key, object } = route;
  const status = object.status?.parents?.find(({ parentRef }) => isParentOf(object)(parentRef));
  return {
    key,
    evidence: stored(key, object),
    accepted: status?.conditions.find(({ type }) => type === 'Accepted'),
    rules: rulesOf(reading, key, object),
    otherCount: routes.length - 1,
  };
}

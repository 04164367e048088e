/** How requests get into the cluster at one instant: the Service, the load balancer and the Ingress controller. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type App, appOf, isSystemObject } from '../../../../kube/relations/app.ts';
import type { IngressRule, RoutedRequest } from '../../../../protocol/addons/ingress.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../../trace/traffic/responses.ts';
import {
  type EndpointView,
  endpointsAt,
  hostAndPort,
  type ServiceView,
  serviceForAddress,
  servicesAt,
} from '../../../trace/traffic/services.ts';
import { balancerAddressAt } from '../model/cloud-balancer.ts';
import type { Stop } from './outcomes.ts';

export interface Backend extends ServiceView {
  readonly app: App;
  readonly endpoints: readonly EndpointView[];
}

export interface Controller extends Stop {
  readonly request: RoutedRequest | null;
  /** The rule that matched the latest request, or the first before any request. */
  readonly rule: IngressRule | undefined;
  /** `share` is the configured one, from 0 to 1. */
  readonly backends: readonly (Backend & { readonly share: number })[];
}

export interface Entrance {
  readonly service: Backend | undefined;
  /** What the clients connect to; empty while they send nothing. */
  readonly address: string;
  /** The port on the nodes: the Service's, or else the one that the clients try. 0 if there is none. */
  readonly nodePort: number;
  /** The address of the cloud load balancer that they call; empty if there is none. */
  readonly balancer: string;
  readonly controller: Controller | undefined;
}

/** The key of an Ingress or an HTTPRoute. */
export const isRoute = (key: string): boolean => /^(?:ingresses|httproutes)\./.test(key);

function backendOf(trace: TraceWindow, us: number, service: ServiceView): Backend {
  const endpoints = endpointsAt(trace, us, service);
  // It has the colour of the Pods behind it.
  const coloured = trace.objectAt(endpoints[0]?.pod ?? '', us) ?? trace.objectAt(service.key, us);
  return { ...service, endpoints, app: appOf(coloured?.object as KubeObject) };
}

function ingressDetailAt(trace: TraceWindow, us: number, pod: string) {
  const detail = trace.viewStateAt(trace.dynamicComponents.addonInPod(pod, us) ?? '', us)?.detail;
  return detail?.kind === 'ingress' ? detail : undefined;
}

/** What the controller has loaded, which can lag behind the API. */
function controllerOf(trace: TraceWindow, us: number, { endpoints }: Backend): Controller | undefined {
  for (const { node, pod } of endpoints) {
    const detail = ingressDetailAt(trace, us, pod);
    if (detail === undefined) continue;
    const { rules, latest } = detail;
    const rule = latest?.rule === '' ? undefined : (rules.find(({ id }) => id === latest?.rule) ?? rules[0]);
    const backends = (rule?.backends ?? []).flatMap(({ service, share }) =>
      servicesAt(trace, us)
        .filter(({ key }) => key === `services/${service}`)
        .map((view) => ({ ...backendOf(trace, us, view), share })),
    );
    return { node, pod, request: latest, rule, backends };
  }
  return undefined;
}

/** The Pods that can get a request. */
export const readyEndpointsOf = ({ service, controller }: Entrance): readonly EndpointView[] =>
  (controller?.backends.filter(({ share }) => share > 0) ?? (service ? [service] : []))
    .flatMap(({ endpoints }) => endpoints)
    .filter(({ isReady, pod }) => isReady && pod !== '');

/** The same text for as long as the controller has the same rules and weights. */
export function loadedRulesAt(trace: TraceWindow, us: number, { pod }: Controller): string {
  const rules = ingressDetailAt(trace, us, pod)?.rules ?? [];
  return rules
    .map(({ id, backends }) => [id, ...backends.map(({ service, share }) => `${service}=${share}`)])
    .join();
}

/** While the clients send nothing, `subjects` choose the Service. */
function serviceOf(trace: TraceWindow, us: number, subjects: readonly string[]): Backend | undefined {
  const all = servicesAt(trace, us).map((view) => backendOf(trace, us, view));
  const isOwn = ({ key }: Backend) => !isSystemObject(trace.objectAt(key, us)?.object as KubeObject);
  const wantsIngress = subjects.some((one) =>
    ['ingress', 'entrance:split', 'entrance:layer-7'].includes(one),
  );
  return (
    (wantsIngress
      ? all.find((one) => one.type !== 'ClusterIP' && controllerOf(trace, us, one))
      : undefined) ??
    all.find(({ key }) => subjects.includes(key)) ??
    all.find(isOwn)
  );
}

export function entranceAt(trace: TraceWindow, us: number, subjects: readonly string[]): Entrance {
  const clients = clientsAt(trace, us);
  const url = isSending(clients) ? clients.url : '';
  const { host, port } = hostAndPort(url);
  const called = serviceForAddress(servicesAt(trace, us), url);
  const service = url === '' ? serviceOf(trace, us, subjects) : called && backendOf(trace, us, called);
  const balancer = url === '' ? '' : balancerAddressAt(trace, us);
  const ownPort = service?.ports.find((one) => url === '' || one.port === port)?.nodePort ?? 0;
  return {
    service,
    address: url && `${host}:${port}`,
    nodePort: url === '' || balancer !== '' ? ownPort : port,
    balancer,
    controller: service && controllerOf(trace, us, service),
  };
}

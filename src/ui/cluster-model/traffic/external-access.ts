/** Finds how external clients reach the selection: by NodePort, load balancer or Ingress. */
import { isProxyPod } from './ingress-backends.ts';
import { type IngressRouteView, ingressRoutesOf } from './ingress-routes.ts';
import type { Selection } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import {
  type NodeEntryPoint,
  endpointsAt,
  servicesAt,
  type ServiceView,
} from '../../trace/traffic/services.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import { isAboutAddOn } from '../../../kube/relations/app.ts';

/** How external clients reach the selection. */
export type ExternalAccess =
  /** Through a node port or a load balancer. `host` and `path` select a route of an ingress controller. */
  | {
      readonly kind: 'open';
      /** The id of its `TrafficTarget`. */
      readonly target: string;
      readonly service: ServiceView;
      readonly nodePort: number;
      readonly host: string;
      readonly path: string;
    }
  /** It is not exposed; `remedy` is the command that exposes it. */
  | { readonly kind: 'closed'; readonly target?: string; readonly name: string; readonly remedy: string }
  /** An ExternalName Service, or a headless one without a selector. No node port can lead to it. */
  | { readonly kind: 'dns-only'; readonly target: string; readonly name: string }
  /** There is no Service yet. */
  | { readonly kind: 'nothing' };

const OWN = 'services/default/kubernetes';

const nodePortOf = ({ ports }: ServiceView): number =>
  ports.find(({ nodePort }) => nodePort > 0)?.nodePort ?? 0;

const portOf = (pod: Pod | undefined): number =>
  pod?.spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort ?? 80;

const inNamespace = (namespace: string): string => (namespace === 'default' ? '' : ` -n ${namespace}`);

interface IngressTarget extends IngressRouteView {
  /** The key of the Ingress, and the number of the route in it. */
  readonly id: string;
  readonly ingress: string;
  readonly backend: string;
}

const ingressTargetsAt = (trace: TraceWindow, us: number): readonly IngressTarget[] =>
  trace.objectsAt(us, 'ingresses').flatMap(({ key, object }) =>
    ingressRoutesOf(object).map((route, i) => ({
      ...route,
      id: `${key}#${i}`,
      ingress: key,
      backend: `services/${key.split('/')[1]}/${route.service}`,
    })),
  );

const controllerAt = (trace: TraceWindow, us: number): ServiceView | undefined =>
  servicesAt(trace, us).find(
    (service) =>
      nodePortOf(service) > 0 &&
      endpointsAt(trace, us, service).some(({ pod }) => isProxyPod(trace, us, pod)),
  );

/** Access through the ingress controller; undefined if there is no controller or no such route. */
function byIngress(
  trace: TraceWindow,
  us: number,
  isWanted: (route: IngressTarget) => boolean,
): ExternalAccess | undefined {
  const found = ingressTargetsAt(trace, us).find(isWanted);
  const controller = found && controllerAt(trace, us);
  if (found === undefined || controller === undefined) return undefined;
  const { id, host, path } = found;
  return { kind: 'open', target: id, service: controller, nodePort: nodePortOf(controller), host, path };
}

export interface TrafficTarget {
  readonly id: string;
  readonly label: string;
}

/** What requests can be sent to: each route of an Ingress, and the user's Services. */
export function trafficTargetsAt(trace: TraceWindow, us: number): readonly TrafficTarget[] {
  const nameOf = (key: string) => key.slice(key.indexOf('/') + 1).replace(/^default\//, '');
  const routes = controllerAt(trace, us) === undefined ? [] : ingressTargetsAt(trace, us);
  const services = servicesAt(trace, us).filter((service) => service.key !== OWN && !isAboutAddOn(service));
  return [
    ...routes.map(({ id, ingress, host, path }) => ({
      id,
      label: `Ingress ${nameOf(ingress)}: ${host}${path}`,
    })),
    ...services.map(({ key }) => ({ id: key, label: `Service ${nameOf(key)}` })),
  ];
}

/** Leaves room for the suffix in a name of 63 characters. */
const NAME_LETTERS_MAX = 54;

/** A node port needs a cluster IP, which cannot be added later. So a second Service selects the same Pods. */
function accessWithoutClusterIp(trace: TraceWindow, us: number, service: ServiceView): ExternalAccess {
  const { key, name, namespace, type } = service;
  const specOf = (one: ServiceView) => (trace.objectAt(one.key, us)?.object as Service | undefined)?.spec;
  const { selector = {}, ports: [first] = [] } = specOf(service) ?? {};
  const subject = { target: key, name: `Service ${name}` };
  if (type === 'ExternalName' || Object.keys(selector).length === 0) return { kind: 'dns-only', ...subject };
  const twin = servicesAt(trace, us).find(
    (one) => one.namespace === namespace && nodePortOf(one) > 0 && jsonEqual(specOf(one)?.selector, selector),
  );
  if (twin !== undefined) return accessToService(trace, us, twin);
  const { port = 80, targetPort = port } = first ?? {};
  const flags = `--name=${name.slice(0, NAME_LETTERS_MAX)}-nodeport --port=${port} --target-port=${targetPort}`;
  const remedy = `kubectl expose service ${name}${inNamespace(namespace)} ${flags} --type=NodePort`;
  return { kind: 'closed', ...subject, remedy };
}

function accessToService(trace: TraceWindow, us: number, service: ServiceView): ExternalAccess {
  const nodePort = nodePortOf(service);
  const isController = endpointsAt(trace, us, service).some(({ pod }) => isProxyPod(trace, us, pod));
  const behind = byIngress(trace, us, ({ backend }) => isController || backend === service.key);
  if (behind !== undefined && (isController || nodePort === 0)) return behind;
  if (nodePort > 0) return { kind: 'open', target: service.key, service, nodePort, host: '', path: '/' };
  if (service.clusterIP === '') return accessWithoutClusterIp(trace, us, service);
  const { name, namespace } = service;
  const patch = `'{"spec":{"type":"NodePort"}}'`;
  const remedy = `kubectl patch service ${name}${inNamespace(namespace)} -p ${patch}`;
  return { kind: 'closed', target: service.key, name: `Service ${name}`, remedy };
}

/** Access to the selected Service, Ingress or Pod; otherwise to the first one that is exposed. */
export function externalAccessTo(
  trace: TraceWindow,
  us: number,
  selection: Selection | null,
): ExternalAccess {
  const services = servicesAt(trace, us).filter(({ key }) => key !== OWN);
  const id = selection?.id ?? '';
  const chosen = services.find(({ key }) => key === id);
  if (chosen !== undefined) return accessToService(trace, us, chosen);
  const ingress = byIngress(trace, us, (route) => route.id === id || route.ingress === id);
  if (ingress !== undefined) return ingress;
  if (selection?.kind === 'pod') {
    const before = services.find((service) => endpointsAt(trace, us, service).some(({ pod }) => pod === id));
    if (before !== undefined) return accessToService(trace, us, before);
    const [, namespace = '', name = ''] = id.split('/');
    const port = portOf(trace.objectAt(id, us)?.object as Pod | undefined);
    const remedy = `kubectl expose pod ${name}${inNamespace(namespace)} --port=${port} --type=NodePort`;
    return { kind: 'closed', name: `Pod ${name}`, remedy };
  }
  const own = services.filter((service) => !isAboutAddOn(service));
  const exposed = own.find((service) => nodePortOf(service) > 0);
  const routed = exposed === undefined ? byIngress(trace, us, () => true) : undefined;
  if (routed !== undefined) return routed;
  const first = exposed ?? own[0] ?? services.find(nodePortOf);
  return first === undefined ? { kind: 'nothing' } : accessToService(trace, us, first);
}

/** The node that requests enter by: the selected one, or else the first. */
export const entryPointFor = (
  entryPoints: readonly NodeEntryPoint[],
  selection: Selection | null,
): NodeEntryPoint | undefined =>
  entryPoints.find(({ node }) => selection?.id === `nodes/${node}`) ?? entryPoints[0];

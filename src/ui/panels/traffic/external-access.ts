/** Finds how external clients reach the selection: by NodePort, load balancer or Ingress. */
import { isProxyPod } from '../../map/view/ingress-backends.ts';
import { ingressRoutesOf } from '../../map/view/ingress-routes.ts';
import type { Selection } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import {
  type NodeEntryPoint,
  endpointsAt,
  servicesAt,
  type ServiceView,
} from '../../trace/traffic/services.ts';

/** How people outside get to what is selected. */
export type ExternalAccess =
  /** By this port of every node, or the addresses of its balancer; `host` and `path` where an ingress controller stands before it. */
  | {
      readonly kind: 'open';
      readonly service: ServiceView;
      readonly nodePort: number;
      readonly host: string;
      readonly path: string;
    }
  /** Nobody outside reaches it; `remedy` is the command that changes this. */
  | { readonly kind: 'closed'; readonly name: string; readonly remedy: string }
  /** There is nothing yet that could be asked. */
  | { readonly kind: 'nothing' };

const OWN = 'services/default/kubernetes';
/** Where a cluster's own Services are: nobody made them to be asked. */
const ADD_ONS = new Set(['kube-system', 'ingress-nginx', 'monitoring']);

const nodePortOf = ({ ports }: ServiceView): number =>
  ports.find(({ nodePort }) => nodePort > 0)?.nodePort ?? 0;

const inNamespace = (namespace: string): string => (namespace === 'default' ? '' : ` -n ${namespace}`);

/** By way of an ingress controller, to what an Ingress says; undefined where there is no controller, or no such Ingress. */
function byIngress(
  trace: TraceWindow,
  us: number,
  isWanted: (ingress: string, service: string) => boolean,
): ExternalAccess | undefined {
  const found = trace.objectsAt(us, 'ingresses').flatMap(({ key, object }) => {
    const namespace = key.split('/')[1] ?? '';
    return ingressRoutesOf(object).filter(({ service }) => isWanted(key, `services/${namespace}/${service}`));
  })[0];
  if (found === undefined) return undefined;
  const controller = servicesAt(trace, us).find(
    (service) =>
      nodePortOf(service) > 0 &&
      endpointsAt(trace, us, service).some(({ pod }) => isProxyPod(trace, us, pod)),
  );
  if (controller === undefined) return undefined;
  const { host, path } = found;
  return { kind: 'open', service: controller, nodePort: nodePortOf(controller), host, path };
}

function accessToService(trace: TraceWindow, us: number, service: ServiceView): ExternalAccess {
  const nodePort = nodePortOf(service);
  const isController = endpointsAt(trace, us, service).some(({ pod }) => isProxyPod(trace, us, pod));
  const behind = byIngress(trace, us, (_, key) => isController || key === service.key);
  if (behind !== undefined && (isController || nodePort === 0)) return behind;
  if (nodePort > 0) return { kind: 'open', service, nodePort, host: '', path: '/' };
  const { name, namespace } = service;
  const patch = `'{"spec":{"type":"NodePort"}}'`;
  const remedy = `kubectl patch service ${name}${inNamespace(namespace)} -p ${patch}`;
  return { kind: 'closed', name: `Service ${name}`, remedy };
}

/** The way to what is selected; with something else selected to the first Service that has one. */
export function externalAccessTo(
  trace: TraceWindow,
  us: number,
  selection: Selection | null,
): ExternalAccess {
  const services = servicesAt(trace, us).filter(({ key }) => key !== OWN);
  const id = selection?.id ?? '';
  const chosen = services.find(({ key }) => key === id);
  if (chosen !== undefined) return accessToService(trace, us, chosen);
  const ingress = byIngress(trace, us, (key) => key === id);
  if (ingress !== undefined) return ingress;
  if (selection?.kind === 'pod') {
    const before = services.find((service) => endpointsAt(trace, us, service).some(({ pod }) => pod === id));
    if (before !== undefined) return accessToService(trace, us, before);
    const [, namespace = '', name = ''] = id.split('/');
    const remedy = `kubectl expose pod ${name}${inNamespace(namespace)} --port=80 --type=NodePort`;
    return { kind: 'closed', name: `Pod ${name}`, remedy };
  }
  const own = services.filter(({ namespace }) => !ADD_ONS.has(namespace));
  const first = own.find((service) => nodePortOf(service) > 0) ?? own[0] ?? services.find(nodePortOf);
  return first === undefined ? { kind: 'nothing' } : accessToService(trace, us, first);
}

/** Through which node: the selected one, or the first. Any would do. */
export const entryPointFor = (
  entryPoints: readonly NodeEntryPoint[],
  selection: Selection | null,
): NodeEntryPoint | undefined =>
  entryPoints.find(({ node }) => selection?.id === `nodes/${node}`) ?? entryPoints[0];

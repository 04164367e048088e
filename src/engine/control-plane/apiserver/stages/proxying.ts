/**
 * Finds where `…/proxy` leads. Models ResourceLocation of registry/core/{pod,service,node} and apimachinery
 * util/net port_split.go.
 */
import { badRequest, notFound, serviceUnavailable, type Status } from '../../../../kube/api/status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Endpoints, EndpointAddress, Service } from '../../../../kube/types/service.ts';
import type { Plan, RequestInfo, StageWorld } from '../types.ts';

interface ProxyTarget {
  readonly isTls: boolean;
  readonly name: string;
  /** A number or a name; empty when none is asked for. */
  readonly port: string;
}

/** `web`, `web:80`, `https:web:443`. */
function splitSchemeNamePort(text: string): ProxyTarget | undefined {
  const parts = text.split(':');
  const [scheme, name = '', port = ''] = parts.length < 3 ? ['', ...parts] : parts;
  return parts.length > 3 || name === '' || !['', 'http', 'https'].includes(scheme ?? '')
    ? undefined
    : { name, port, isTls: scheme === 'https' };
}

function planFor({ spec, status }: Pod, port: number, isTls: boolean): Plan {
  const to = { address: status?.podIP ?? '', port };
  return { kind: 'proxy', node: spec.nodeName ?? '', nodeAddress: status?.hostIP ?? '', to, isTls };
}

/** Only Pods that still have the address are gone to. */
function podAt({ ip, targetRef }: EndpointAddress, namespace: string, world: StageWorld): Pod | undefined {
  if (targetRef === undefined || targetRef.namespace !== namespace) return undefined;
  const pod = world.cached('pods', `${namespace}/${targetRef.name}`) as Pod | undefined;
  return pod?.status?.podIPs?.some((one) => one.ip === ip) ? pod : undefined;
}

function serviceLocation(
  asked: string,
  { name, port, isTls }: ProxyTarget,
  namespace: string,
  world: StageWorld,
): Plan | Status {
  const key = `${namespace}/${name}`;
  // The real one looks for Endpoints, and speaks of the Service that the request is about.
  const missing = notFound({ group: '', plural: 'services' }, name);
  let portName = port;
  if (/^[-+]?\d+$/.test(port)) {
    const service = world.cached('services/specs', key) as Service | undefined;
    if (service === undefined) return missing;
    const found = (service.spec.ports ?? []).find((one) => one.port === Number(port));
    if (found === undefined)
      return serviceUnavailable(`no service port ${Number(port)} found for service ${JSON.stringify(name)}`);
    portName = found.name ?? '';
  }
  const endpoints = world.classes('services/endpoints').get(key) as Endpoints | undefined;
  if (endpoints === undefined) return missing;
  const subsets = endpoints.subsets ?? [];
  const plans = subsets.flatMap(({ addresses = [], ports = [] }) => {
    const found = ports.find((one) => (one.name ?? '') === portName);
    const pods = addresses.flatMap((address) => podAt(address, namespace, world) ?? []);
    return found === undefined ? [] : pods.map((pod) => planFor(pod, found.port ?? 0, isTls));
  });
  if (plans.length > 0) return plans[Math.floor(world.next() * plans.length)] as Plan;
  return serviceUnavailable(
    `no endpoints available for service ${JSON.stringify(subsets.length === 0 ? name : asked)}`,
  );
}

function podLocation(
  { name, port, isTls }: ProxyTarget,
  namespace: string,
  world: StageWorld,
): Plan | Status {
  const pod = world.cached('pods', `${namespace}/${name}`) as Pod | undefined;
  if (pod === undefined) return notFound({ group: '', plural: 'pods' }, name);
  if (!pod.status?.podIP) return badRequest('address not allowed');
  if (!/^\d*$/.test(port)) return badRequest(`invalid port ${JSON.stringify(`:${port}`)} after host`);
  const declared = pod.spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort;
  return planFor(pod, Number(port) || declared || (isTls ? 443 : 80), isTls);
}

export function planProxy({ resource, namespace, name }: RequestInfo, world: StageWorld): Plan | Status {
  const { plural = '', singular = '' } = resource ?? {};
  const place = splitSchemeNamePort(name);
  if (place === undefined) return badRequest(`invalid ${singular} request ${JSON.stringify(name)}`);
  if (plural === 'services') return serviceLocation(name, place, namespace, world);
  if (plural === 'pods') return podLocation(place, namespace, world);
  return world.cached('minions', place.name) === undefined
    ? notFound({ group: '', plural }, place.name)
    : serviceUnavailable("kube-orrery: the proxy to a node's kubelet is not simulated");
}

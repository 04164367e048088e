/**
 * `…/proxy`: where it leads, and why it leads nowhere; what would come from there is not modelled. Models ResourceLocation of registry/core/{pod,service,node} and
 * apimachinery util/net port_split.go.
 */
import { badRequest, notFound, serviceUnavailable, type Status } from '../../../../kube/api/status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Endpoints, EndpointAddress, Service } from '../../../../kube/types/service.ts';
import type { RequestInfo, StageWorld } from '../types.ts';

interface ProxyTarget {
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
    : { name, port };
}

/** Only Pods that still have the address are gone to. */
function leadsToPod({ ip, targetRef }: EndpointAddress, namespace: string, world: StageWorld): boolean {
  if (targetRef === undefined || targetRef.namespace !== namespace) return false;
  const pod = world.cached('pods', `${namespace}/${targetRef.name}`) as Pod | undefined;
  return pod?.status?.podIPs?.some((one) => one.ip === ip) ?? false;
}

function serviceRefusal(
  asked: string,
  { name, port }: ProxyTarget,
  namespace: string,
  world: StageWorld,
): Status | undefined {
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
  const isThere = subsets.some(
    ({ addresses = [], ports = [] }) =>
      ports.some((one) => (one.name ?? '') === portName) &&
      addresses.some((address) => leadsToPod(address, namespace, world)),
  );
  const whose = subsets.length === 0 ? name : asked;
  return isThere
    ? undefined
    : serviceUnavailable(`no endpoints available for service ${JSON.stringify(whose)}`);
}

function podRefusal({ name }: ProxyTarget, namespace: string, world: StageWorld): Status | undefined {
  const pod = world.cached('pods', `${namespace}/${name}`) as Pod | undefined;
  if (pod === undefined) return notFound({ group: '', plural: 'pods' }, name);
  return pod.status?.podIP ? undefined : badRequest('address not allowed');
}

export function proxyRefusal({ resource, namespace, name }: RequestInfo, world: StageWorld): Status {
  const { plural = '', singular = '' } = resource ?? {};
  const place = splitSchemeNamePort(name);
  if (place === undefined) return badRequest(`invalid ${singular} request ${JSON.stringify(name)}`);
  const refusal =
    plural === 'services'
      ? serviceRefusal(name, place, namespace, world)
      : plural === 'pods'
        ? podRefusal(place, namespace, world)
        : world.cached('minions', place.name) === undefined
          ? notFound({ group: '', plural }, place.name)
          : undefined;
  return refusal ?? serviceUnavailable('the model has no network that a proxy could use');
}

/** The Services that Ingresses name, as nginx' upstreams. Models createUpstreams of internal/ingress/controller/controller.go. */
import type { Ingress, IngressBackend } from '../../../../../kube/types/network.ts';
import type { Annotated } from './annotations.ts';
import { clusterEndpoint, endpointsOf, portOf, portText } from './endpoints.ts';
import type { Cluster } from './cluster.ts';
import { type Backend, type ConfigWarning, DEFAULT_BACKEND } from './types.ts';

/** An Ingress of this controller with what its annotations say. */
export interface Claim {
  readonly key: string;
  readonly ingress: Ingress;
  readonly annotated: Annotated;
}

/** The name by which nginx knows the port of a Service, or undefined for a backend that is no Service. */
export function backendName(namespace: string, { service }: IngressBackend): string | undefined {
  if (service === undefined) return undefined;
  const port = portText(service);
  return port === '' ? `${namespace}-INVALID` : `${namespace}-${service.name ?? ''}-${port}`;
}

const NOWHERE: Backend['endpoints'] = [];

function endpointsBehind(
  cluster: Cluster,
  key: string,
  text: string,
  isDirect: boolean,
  complaints: ConfigWarning[],
): Backend['endpoints'] {
  const service = cluster.services.get(key);
  if (service === undefined) {
    complaints.push({
      place: 'controller.go:1135',
      text: `Error obtaining Endpoints for Service "${key}": no object matching key "${key}" in local store`,
    });
    return NOWHERE;
  }
  if (service.spec.type === 'ExternalName') {
    complaints.push({
      place: 'controller.go:1241',
      text: `Kube Orrery: Service "${key}" is of type ExternalName. Such backends are not simulated, and answer 503.`,
    });
    return NOWHERE;
  }
  const own = isDirect ? undefined : clusterEndpoint(service, text);
  if (own !== undefined) return [own];
  const port = portOf(service, text);
  const found = port === undefined ? NOWHERE : endpointsOf(cluster.slicesOf(key), port);
  if (found.length === 0)
    complaints.push({
      place: 'controller.go:1241',
      text: `Service "${key}" does not have any active Endpoint.`,
    });
  return found;
}

/** All backends by name. The first Ingress that names one decides whether it is a canary, and the last that has it as its default backend. */
export function backendsOf(
  claims: readonly Claim[],
  cluster: Cluster,
  complaints: ConfigWarning[],
): Map<string, Backend> {
  const backends = new Map<string, Backend>();
  const add = ({ ingress, annotated }: Claim, backend: IngressBackend, replaces: boolean) => {
    const { namespace = '' } = ingress.metadata;
    const name = backendName(namespace, backend);
    const { service } = backend;
    if (name === undefined || service === undefined || (!replaces && backends.has(name))) return;
    const key = `${namespace}/${service.name ?? ''}`;
    const { settings, canary } = annotated;
    const endpoints = endpointsBehind(cluster, key, portText(service), !settings.serviceUpstream, complaints);
    const isExternalName = cluster.services.get(key)?.spec.type === 'ExternalName';
    backends.set(name, {
      name,
      service: key,
      endpoints,
      canary,
      alternatives: [],
      ...(isExternalName && { isExternalName }),
    });
  };
  for (const claim of claims) {
    const { defaultBackend, rules } = claim.ingress.spec ?? {};
    if (defaultBackend) add(claim, defaultBackend, true);
    for (const { http } of rules ?? [])
      for (const { backend } of http?.paths ?? []) if (backend) add(claim, backend, false);
  }
  return backends;
}

/** The Service that answers what nobody claims, as long as somebody is there; it listens on its first port. */
export function defaultBackendOf(service: string, cluster: Cluster): Backend | undefined {
  const port = cluster.services.get(service)?.spec.ports?.[0];
  const endpoints = port === undefined ? NOWHERE : endpointsOf(cluster.slicesOf(service), port);
  if (endpoints.length === 0) return undefined;
  return { name: DEFAULT_BACKEND, service, endpoints, canary: null, alternatives: [] };
}

/** An entry of `kubernetes_sd_configs`: what is watched for it. Models discovery/kubernetes/kubernetes.go of Prometheus. */
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import type { InformerConfig } from '../../../../client-go/informer.ts';
import { quote } from '../../../../../base/go/quote.ts';

export type Role = 'node' | 'pod' | 'service' | 'endpoints' | 'endpointslice' | 'ingress';
export type Resource = Role | 'namespace';

export interface Discovery {
  readonly role: Role;
  /** Names of the informers that bring objects of a resource: one for each namespace that is named, or one for all. */
  readonly sources: Readonly<Partial<Record<Resource, readonly string[]>>>;
  readonly informers: readonly InformerConfig[];
}

const PATHS: Readonly<Record<Resource, readonly [group: string, plural: string]>> = {
  node: ['/api/v1', 'nodes'],
  namespace: ['/api/v1', 'namespaces'],
  pod: ['/api/v1', 'pods'],
  service: ['/api/v1', 'services'],
  endpoints: ['/api/v1', 'endpoints'],
  endpointslice: ['/apis/discovery.k8s.io/v1', 'endpointslices'],
  ingress: ['/apis/networking.k8s.io/v1', 'ingresses'],
};

/** What else a role must know. */
const COMPANIONS: Readonly<Record<Role, readonly Resource[]>> = {
  node: [],
  pod: [],
  service: [],
  ingress: [],
  endpoints: ['service', 'pod'],
  endpointslice: ['service', 'pod'],
};

function isRole(value: unknown): value is Role {
  return typeof value === 'string' && Object.hasOwn(COMPANIONS, value);
}

function namespacesOf(entry: JsonObject, ownNamespace: string): readonly string[] {
  const given = isObject(entry['namespaces']) ? entry['namespaces'] : {};
  const names = Array.isArray(given['names']) ? given['names'].map(String) : [];
  return given['own_namespace'] === true ? [ownNamespace, ...names] : names;
}

interface Selectors {
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

function selectorsOf(entry: JsonObject, resource: Resource): Selectors {
  const all = Array.isArray(entry['selectors']) ? entry['selectors'].filter(isObject) : [];
  const own = all.find(({ role }) => role === resource);
  if (own === undefined) return {};
  const { label, field } = own;
  return {
    ...(typeof label === 'string' && label !== '' ? { labelSelector: label } : {}),
    ...(typeof field === 'string' && field !== '' ? { fieldSelector: field } : {}),
  };
}

function informersFor(
  resource: Resource,
  namespaces: readonly string[],
  selectors: Selectors,
): readonly InformerConfig[] {
  const [group, plural] = PATHS[resource];
  const isGlobal = resource === 'node' || resource === 'namespace' || namespaces.length === 0;
  const paths = isGlobal
    ? [`${group}/${plural}`]
    : namespaces.map((namespace) => `${group}/namespaces/${namespace}/${plural}`);
  const words = Object.values(selectors).join(' ');
  return paths.map((path) => ({ name: words === '' ? path : `${path}?${words}`, path, ...selectors }));
}

export function readDiscovery(entry: unknown, ownNamespace: string): Discovery | { readonly error: string } {
  const fields = isObject(entry) ? entry : {};
  const { role } = fields;
  if (role === undefined || role === null)
    return { error: 'role missing (one of: pod, service, endpoints, endpointslice, node, ingress)' };
  if (!isRole(role)) return { error: `unknown Kubernetes SD role ${quote(String(role))}` };
  const namespaces = namespacesOf(fields, ownNamespace);
  const attached = isObject(fields['attach_metadata']) ? fields['attach_metadata'] : {};
  const resources: Resource[] = [role, ...COMPANIONS[role]];
  if (attached['node'] === true && role !== 'node') resources.push('node');
  if (attached['namespace'] === true && role !== 'node') resources.push('namespace');
  const byResource = resources.map(
    (resource) => [resource, informersFor(resource, namespaces, selectorsOf(fields, resource))] as const,
  );
  return {
    role,
    sources: Object.fromEntries(
      byResource.map(([resource, informers]) => [resource, informers.map(({ name }) => name)]),
    ),
    informers: byResource.flatMap(([, informers]) => informers),
  };
}

/** Targets of each role, from what the API server says. Models discovery/kubernetes of Prometheus: node.go, pod.go, service.go, ingress.go. */
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { Service } from '../../../../../kube/types/service.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { Discovery } from './discovery.ts';
import { endpointsGroup, sliceGroup } from './endpoints.ts';
import {
  ADDRESS,
  addressTypeLabel,
  attachedMetadata,
  containerLabels,
  containersOf,
  hostPort,
  type DiscoveryCaches,
  META,
  type MetaLabels,
  objectLabels,
  podLabels,
  type TargetGroup,
} from './metadata.ts';

const ADDRESS_TYPES = ['InternalIP', 'InternalDNS', 'ExternalIP', 'ExternalDNS', 'LegacyHostIP', 'Hostname'];

function nodeGroup(node: Node): TargetGroup | undefined {
  const addresses = node.status?.addresses ?? [];
  const first = ADDRESS_TYPES.map((type) => addresses.find((each) => each.type === type)).find(
    (each) => each !== undefined,
  );
  if (first === undefined) return undefined;
  const port = node.status?.daemonEndpoints?.kubeletEndpoint?.Port ?? 0;
  const target: MetaLabels = {
    [ADDRESS]: hostPort(first.address, port),
    instance: node.metadata.name ?? '',
  };
  for (const { type, address } of addresses) target[addressTypeLabel(type)] ??= address;
  const conditions = (node.status?.conditions ?? []).map(
    ({ type, status }) => [`${META}node_condition_${type.toLowerCase()}`, status.toLowerCase()] as const,
  );
  return {
    source: `node/${node.metadata.name}`,
    labels: {
      [`${META}node_provider_id`]: node.spec.providerID ?? '',
      ...Object.fromEntries(conditions),
      ...objectLabels(node, 'node'),
    },
    targets: [target],
  };
}

function podGroup(pod: Pod, known: DiscoveryCaches): TargetGroup | undefined {
  const { metadata, spec, status } = pod;
  const ip = status?.podIP ?? '';
  if (ip === '') return undefined;
  if (known.isWatched('node') && known.find('node', spec.nodeName ?? '') === undefined) return undefined;
  const targets = containersOf(pod).flatMap((placed) => {
    const { container, isInit } = placed;
    const statuses = isInit ? status?.initContainerStatuses : status?.containerStatuses;
    const id = statuses?.find(({ name }) => name === container.name)?.containerID ?? '';
    const common = { [`${META}pod_container_id`]: id };
    const ports = container.ports ?? [];
    // Without a port the address stands alone: a rule has to add one.
    if (ports.length === 0) return [{ [ADDRESS]: ip, ...common, ...containerLabels(placed) }];
    return ports.map((port) => ({
      [ADDRESS]: hostPort(ip, port.containerPort),
      ...common,
      ...containerLabels(placed, port),
    }));
  });
  return {
    source: `pod/${metadata.namespace}/${metadata.name}`,
    labels: {
      ...podLabels(pod),
      [`${META}namespace`]: metadata.namespace ?? '',
      ...attachedMetadata(known, 'node', spec.nodeName),
    },
    targets,
  };
}

function serviceGroup(service: Service): TargetGroup {
  const { metadata, spec, status } = service;
  const { name, namespace = '' } = metadata;
  const { type = 'ClusterIP' } = spec;
  const balancer = status?.loadBalancer?.ingress?.[0]?.ip ?? '';
  const targets = (spec.ports ?? []).map((port) => ({
    [ADDRESS]: `${name}.${namespace}.svc:${port.port}`,
    [`${META}service_port_name`]: port.name ?? '',
    [`${META}service_port_number`]: String(port.port),
    [`${META}service_port_protocol`]: port.protocol ?? 'TCP',
    [`${META}service_type`]: type,
    ...(type === 'ExternalName'
      ? { [`${META}service_external_name`]: spec.externalName ?? '' }
      : { [`${META}service_cluster_ip`]: spec.clusterIP ?? '' }),
    ...(type === 'LoadBalancer' ? { [`${META}service_loadbalancer_ip`]: balancer } : {}),
  }));
  return {
    source: `svc/${namespace}/${name}`,
    labels: { [`${META}namespace`]: namespace, ...objectLabels(service, 'service') },
    targets,
  };
}

interface IngressSpec {
  readonly ingressClassName?: string;
  readonly tls?: readonly { readonly hosts?: readonly string[] }[];
  readonly rules?: readonly {
    readonly host?: string;
    readonly http?: { readonly paths?: readonly { readonly path?: string }[] };
  }[];
}

function ingressGroup(ingress: KubeObject): TargetGroup {
  const { metadata } = ingress;
  const spec = (ingress['spec'] ?? {}) as IngressSpec;
  const secured = new Set((spec.tls ?? []).flatMap(({ hosts }) => hosts ?? []));
  const targets = (spec.rules ?? []).flatMap(({ host = '*', http }) =>
    (http?.paths ?? [{ path: '/' }]).map(({ path }) => ({
      [ADDRESS]: host,
      [`${META}ingress_scheme`]: secured.has(host) ? 'https' : 'http',
      [`${META}ingress_host`]: host,
      [`${META}ingress_path`]: path === undefined || path === '' ? '/' : path,
    })),
  );
  return {
    source: `ingress/${metadata.namespace}/${metadata.name}`,
    labels: {
      [`${META}namespace`]: metadata.namespace ?? '',
      [`${META}ingress_class_name`]: spec.ingressClassName ?? '',
      ...objectLabels(ingress, 'ingress'),
    },
    targets,
  };
}

function groupOf(
  role: Discovery['role'],
  object: KubeObject,
  known: DiscoveryCaches,
): TargetGroup | undefined {
  switch (role) {
    case 'node':
      return nodeGroup(object as Node);
    case 'pod':
      return podGroup(object as Pod, known);
    case 'service':
      return serviceGroup(object as Service);
    case 'ingress':
      return ingressGroup(object);
    case 'endpoints':
      return endpointsGroup(object, known);
    case 'endpointslice':
      return sliceGroup(object, known);
  }
}

/** All groups of a discovery as the caches are now. */
export function groupsOf({ role }: Discovery, known: DiscoveryCaches): readonly TargetGroup[] {
  const groups: TargetGroup[] = [];
  for (const object of known.all(role)) {
    const group = groupOf(role, object, known);
    if (group === undefined) continue;
    const labels = attachedMetadata(known, 'namespace', object.metadata.namespace);
    groups.push({ ...group, labels: { ...group.labels, ...labels } });
  }
  return groups;
}

/** Labels that say what an object of the API is: `__meta_kubernetes_…`. Models discovery/kubernetes of Prometheus, pod.go and kubernetes.go. */
import { readyCondition } from '../../../../../kube/api/ready-condition.ts';
import type { Container, ContainerPort, Pod } from '../../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { Resource } from './discovery.ts';

/** Labels of a target, or of all targets of a group. */
export type MetaLabels = Record<string, string>;

export interface TargetGroup {
  /** `pod/default/web`: a group of the same name takes its place. */
  readonly source: string;
  readonly labels: MetaLabels;
  readonly targets: readonly MetaLabels[];
}

export const META = '__meta_kubernetes_';
export const ADDRESS = '__address__';

const sanitized = (name: string): string => name.replace(/[^a-zA-Z0-9_]/g, '_');

export const hostPort = (host: string, port: number | string): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;

/** Name, labels and annotations of an object. */
export function objectLabels({ metadata }: KubeObject, resource: string): MetaLabels {
  const labels: MetaLabels = { [`${META}${resource}_name`]: metadata.name ?? '' };
  const kinds = { label: metadata.labels, annotation: metadata.annotations };
  for (const [kind, entries] of Object.entries(kinds))
    for (const [name, value] of Object.entries(entries ?? {})) {
      labels[`${META}${resource}_${kind}_${sanitized(name)}`] = value;
      labels[`${META}${resource}_${kind}present_${sanitized(name)}`] = 'true';
    }
  return labels;
}

export const addressTypeLabel = (type: string): string => sanitized(`${META}node_address_${type}`);

export function podLabels(pod: Pod): MetaLabels {
  const { metadata, spec, status } = pod;
  const controller = metadata.ownerReferences?.find((owner) => owner.controller === true);
  const ready = readyCondition(pod)?.status ?? 'Unknown';
  return {
    [`${META}pod_ip`]: status?.podIP ?? '',
    [`${META}pod_ready`]: ready.toLowerCase(),
    [`${META}pod_phase`]: status?.phase ?? '',
    [`${META}pod_node_name`]: spec.nodeName ?? '',
    [`${META}pod_host_ip`]: status?.hostIP ?? '',
    [`${META}pod_uid`]: metadata.uid ?? '',
    ...objectLabels(pod, 'pod'),
    ...(controller === undefined
      ? {}
      : {
          [`${META}pod_controller_kind`]: controller.kind,
          [`${META}pod_controller_name`]: controller.name,
        }),
  };
}

export interface PlacedContainer {
  readonly container: Container;
  readonly isInit: boolean;
}

export function containersOf({ spec }: Pod): readonly PlacedContainer[] {
  return [
    ...spec.containers.map((container) => ({ container, isInit: false })),
    ...(spec.initContainers ?? []).map((container) => ({ container, isInit: true })),
  ];
}

export function containerLabels({ container, isInit }: PlacedContainer, port?: ContainerPort): MetaLabels {
  return {
    [`${META}pod_container_name`]: container.name,
    [`${META}pod_container_image`]: container.image ?? '',
    [`${META}pod_container_init`]: String(isInit),
    ...(port === undefined
      ? {}
      : {
          [`${META}pod_container_port_name`]: port.name ?? '',
          [`${META}pod_container_port_number`]: String(port.containerPort),
          [`${META}pod_container_port_protocol`]: port.protocol ?? 'TCP',
        }),
  };
}

/** Looks into the caches of one discovery. */
export interface DiscoveryCaches {
  /** All objects of a resource, in the order of their names. */
  all(resource: Resource): Iterable<KubeObject>;
  /** By `namespace/name`; undefined when the resource is not watched, too. */
  find(resource: Resource, key: string): KubeObject | undefined;
  isWatched(resource: Resource): boolean;
}

/** Labels of the node or the namespace that an object belongs to, when they are asked for. */
export function attachedMetadata(
  known: DiscoveryCaches,
  resource: 'node' | 'namespace',
  name: string | undefined,
): MetaLabels {
  const object = name === undefined ? undefined : known.find(resource, name);
  return object === undefined ? {} : objectLabels(object, resource);
}

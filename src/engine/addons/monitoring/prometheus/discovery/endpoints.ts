/** Targets behind Services: an address and port each, with the Pod that it belongs to, and that Pod's other ports. Models endpoints.go and endpointslice.go. */
import type { Pod } from '../../../../../kube/types/pod.ts';
import type {
  Endpoint,
  EndpointAddress,
  EndpointSlice,
  Endpoints,
  Service,
} from '../../../../../kube/types/service.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import {
  ADDRESS,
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

const SERVICE_NAME = 'kubernetes.io/service-name';

interface Reference {
  readonly kind?: string;
  readonly namespace?: string;
  readonly name?: string;
}

function serviceLabels(service: KubeObject | undefined): MetaLabels {
  if (service === undefined) return {};
  return {
    [`${META}namespace`]: service.metadata.namespace ?? '',
    ...objectLabels(service, 'service'),
  };
}

/** Collects the targets of one object; ports of Pods that no Service names come last. */
class Targets {
  private readonly known: DiscoveryCaches;
  private readonly targets: MetaLabels[] = [];
  private readonly seen = new Map<string, { readonly pod: Pod; readonly ports: Set<number> }>();

  constructor(known: DiscoveryCaches) {
    this.known = known;
  }

  private podOf({ kind, namespace, name }: Reference): Pod | undefined {
    return kind === 'Pod' ? (this.known.find('pod', `${namespace}/${name}`) as Pod | undefined) : undefined;
  }

  add(
    labels: MetaLabels,
    port: number | undefined,
    reference: Reference,
    nodeName: string | undefined,
  ): void {
    const node = reference.kind === 'Node' ? reference.name : nodeName;
    const target = { ...labels, ...attachedMetadata(this.known, 'node', node) };
    const pod = this.podOf(reference);
    if (pod === undefined) {
      this.targets.push(target);
      return;
    }
    const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const entry = this.seen.get(key) ?? { pod, ports: new Set<number>() };
    this.seen.set(key, entry);
    if (port !== undefined) entry.ports.add(port);
    // The last container with that port is the one that counts.
    const owner = containersOf(pod)
      .flatMap((placed) => (placed.container.ports ?? []).map((each) => ({ placed, each })))
      .findLast(({ each }) => each.containerPort === port);
    this.targets.push({
      ...target,
      ...podLabels(pod),
      ...(owner === undefined ? {} : containerLabels(owner.placed, owner.each)),
    });
  }

  all(): readonly MetaLabels[] {
    const others: MetaLabels[] = [];
    for (const { pod, ports } of this.seen.values()) {
      const ip = pod.status?.podIP ?? '';
      if (ip === '') continue;
      for (const placed of containersOf(pod))
        for (const port of placed.container.ports ?? [])
          if (!ports.has(port.containerPort))
            others.push({
              [ADDRESS]: hostPort(ip, port.containerPort),
              ...containerLabels(placed, port),
              ...podLabels(pod),
            });
    }
    return [...this.targets, ...others];
  }
}

/** Leaves out what is not said. */
function said(entries: Readonly<Record<string, string | number | boolean | undefined>>): MetaLabels {
  const labels: MetaLabels = {};
  for (const [name, value] of Object.entries(entries)) if (value !== undefined) labels[name] = String(value);
  return labels;
}

type Subset = NonNullable<Endpoints['subsets']>[number];
type SubsetPort = NonNullable<Subset['ports']>[number];
type SlicePort = NonNullable<EndpointSlice['ports']>[number];

function addressLabels(
  { ip = '', hostname, nodeName, targetRef }: EndpointAddress,
  { name = '', port = 0, protocol = 'TCP' }: SubsetPort,
  isReady: boolean,
): MetaLabels {
  return said({
    [ADDRESS]: hostPort(ip, port),
    [`${META}endpoint_port_name`]: name,
    [`${META}endpoint_port_protocol`]: protocol,
    [`${META}endpoint_ready`]: isReady,
    [`${META}endpoint_address_target_kind`]: targetRef?.kind,
    [`${META}endpoint_address_target_name`]: targetRef?.name,
    [`${META}endpoint_node_name`]: nodeName,
    [`${META}endpoint_hostname`]: hostname,
  });
}

export function endpointsGroup(object: KubeObject, known: DiscoveryCaches): TargetGroup {
  const { metadata, subsets = [] } = object as Endpoints;
  const { name, namespace = '' } = metadata;
  const targets = new Targets(known);
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets)
    for (const port of ports) {
      const add = (address: EndpointAddress, isReady: boolean) => {
        const labels = addressLabels(address, port, isReady);
        targets.add(labels, port.port, address.targetRef ?? {}, address.nodeName);
      };
      for (const address of addresses) add(address, true);
      for (const address of notReadyAddresses) add(address, false);
    }
  return {
    source: `endpoints/${namespace}/${name}`,
    labels: {
      [`${META}namespace`]: namespace,
      ...serviceLabels(known.find('service', `${namespace}/${name}`)),
      ...objectLabels(object, 'endpoints'),
    },
    targets: targets.all(),
  };
}

function endpointLabels(
  address: string,
  { conditions = {}, hostname, targetRef, nodeName, zone }: Endpoint,
  { name, port, protocol, appProtocol }: SlicePort,
): MetaLabels {
  return said({
    [ADDRESS]: port === undefined ? address : hostPort(address, port),
    [`${META}endpointslice_port_name`]: name,
    [`${META}endpointslice_port_protocol`]: protocol,
    [`${META}endpointslice_port`]: port,
    [`${META}endpointslice_port_app_protocol`]: appProtocol,
    [`${META}endpointslice_endpoint_conditions_ready`]: conditions.ready,
    [`${META}endpointslice_endpoint_conditions_serving`]: conditions.serving,
    [`${META}endpointslice_endpoint_conditions_terminating`]: conditions.terminating,
    [`${META}endpointslice_endpoint_hostname`]: hostname,
    [`${META}endpointslice_address_target_kind`]: targetRef?.kind,
    [`${META}endpointslice_address_target_name`]: targetRef?.name,
    [`${META}endpointslice_endpoint_node_name`]: nodeName,
    [`${META}endpointslice_endpoint_zone`]: zone,
  });
}

/** Slices of the second family would bring every Pod a second time. */
function isOfSecondFamily({ addressType }: EndpointSlice, service: Service | undefined): boolean {
  const { ipFamilyPolicy = '', ipFamilies = [] } = service?.spec ?? {};
  return ipFamilyPolicy.endsWith('DualStack') && ipFamilies.length > 0 && ipFamilies[0] !== addressType;
}

export function sliceGroup(object: KubeObject, known: DiscoveryCaches): TargetGroup {
  const slice = object as EndpointSlice;
  const { name, namespace = '', labels = {} } = slice.metadata;
  const found = known.find('service', `${namespace}/${labels[SERVICE_NAME] ?? ''}`);
  const service = found as Service | undefined;
  const targets = new Targets(known);
  for (const endpoint of isOfSecondFamily(slice, service) ? [] : (slice.endpoints ?? []))
    for (const port of slice.ports ?? [])
      for (const address of endpoint.addresses) {
        const { targetRef = {}, nodeName } = endpoint;
        targets.add(endpointLabels(address, endpoint, port), port.port, targetRef, nodeName);
      }
  return {
    source: `endpointslice/${namespace}/${name}`,
    labels: {
      [`${META}namespace`]: namespace,
      [`${META}endpointslice_address_type`]: slice.addressType,
      ...objectLabels(object, 'endpointslice'),
      ...serviceLabels(service),
    },
    targets: targets.all(),
  };
}

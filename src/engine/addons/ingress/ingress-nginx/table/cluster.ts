/** What the table is made of: the controller's caches, with EndpointSlices by their Service. */
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { ConfigMap, Secret } from '../../../../../kube/types/config.ts';
import type { Ingress, IngressClass } from '../../../../../kube/types/network.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import type { GatewayCaches } from '../gateway/objects.ts';

/** Objects by `namespace/name`, IngressClasses by name. */
export interface Caches {
  readonly ingresses: SortedMap<Ingress>;
  readonly classes: SortedMap<IngressClass>;
  readonly services: SortedMap<Service>;
  readonly slices: SortedMap<EndpointSlice>;
  readonly secrets: SortedMap<Secret>;
  /** The data of the controller's ConfigMap. */
  readonly config?: ConfigMap['data'];
  /** Undefined until somebody has installed the Gateway API, with a GatewayClass for this controller. */
  readonly gatewayApi?: GatewayCaches | undefined;
}

export interface Cluster extends Caches {
  readonly slicesOf: (service: string) => readonly EndpointSlice[];
}

const SERVICE_NAME = 'kubernetes.io/service-name';
const NONE: readonly EndpointSlice[] = [];

export function clusterOf(caches: Caches): Cluster {
  const byService = new Map<string, EndpointSlice[]>();
  for (const slice of caches.slices.values()) {
    const { namespace = '', labels } = slice.metadata;
    const key = `${namespace}/${labels?.[SERVICE_NAME] ?? ''}`;
    const known = byService.get(key);
    if (known === undefined) byService.set(key, [slice]);
    else known.push(slice);
  }
  const { ingresses, classes, services, slices, secrets, gatewayApi } = caches;
  return {
    ingresses,
    classes,
    services,
    slices,
    secrets,
    gatewayApi,
    slicesOf: (service) => byService.get(service) ?? NONE,
  };
}

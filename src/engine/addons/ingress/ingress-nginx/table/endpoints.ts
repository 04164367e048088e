/** Where the Service behind a path is: its ready endpoints, or its own address. Models internal/ingress/controller/endpointslices.go and serviceEndpoints. */
import type { IngressBackend } from '../../../../../kube/types/network.ts';
import type { EndpointSlice, Service, ServicePort } from '../../../../../kube/types/service.ts';
import type { Endpoint } from '../../../../wires/packet.ts';

type ServiceBackend = NonNullable<IngressBackend['service']>;

/** As an Ingress names it: `80`, `http`; empty when it does neither. */
export function portText({ port }: ServiceBackend): string {
  return port?.number ? String(port.number) : (port?.name ?? '');
}

/** A port is named by its number, its name, or what it leads to. */
export function portOf(service: Service, text: string): ServicePort | undefined {
  return service.spec.ports?.find(
    ({ port, name, targetPort }) =>
      String(port) === text || String(targetPort ?? port) === text || name === text,
  );
}

function numbersOf({ ports }: EndpointSlice, port: ServicePort): readonly number[] {
  const target = typeof port.targetPort === 'number' ? port.targetPort : 0;
  if (!ports?.length) return target === 0 ? [] : [target];
  return ports.flatMap(({ name = '', protocol = 'TCP', port: number = 0 }) => {
    if (protocol !== 'TCP') return [];
    const found = !port.name || port.name === name ? number : 0;
    return found !== 0 ? [found] : target === 0 ? [] : [target];
  });
}

/** Ready endpoints, each once, in the order of the slices. */
export function endpointsOf(slices: readonly EndpointSlice[], port: ServicePort): readonly Endpoint[] {
  const found = new Map<string, Endpoint>();
  for (const slice of slices) {
    const numbers = numbersOf(slice, port);
    for (const { conditions, addresses } of slice.endpoints ?? []) {
      if (conditions?.ready === false) continue;
      for (const number of numbers)
        for (const address of addresses) found.set(`${address} ${number}`, { address, port: number });
    }
  }
  return [...found.values()];
}

/** For `service-upstream`: the cluster's own address of the Service, which kube-proxy spreads; undefined when it has none. */
export function clusterEndpoint({ spec }: Service, text: string): Endpoint | undefined {
  if (!spec.clusterIP || spec.clusterIP === 'None') return undefined;
  const number = /^\d+$/.test(text) ? Number(text) : spec.ports?.find(({ name }) => name === text)?.port;
  return number === undefined ? undefined : { address: spec.clusterIP, port: number };
}

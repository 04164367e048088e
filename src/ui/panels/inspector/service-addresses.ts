/**
 * The addresses of a Service, read from its object: load balancer, NodePort, ClusterIP and Pods. Each Service
 * type includes those of the previous type.
 */

export interface ServiceAddress {
  readonly kind: 'balancer' | 'nodePort' | 'clusterIP' | 'pods' | 'alias';
  /** Address and port; empty where the Service has no such address. */
  readonly address: string;
  /** Why there is no address; null where there is one. */
  readonly why: 'onlyBalancer' | 'pending' | 'onlyNodePort' | 'headless' | null;
}

interface ServiceLike {
  readonly spec?: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly externalName?: string;
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly {
      readonly port?: number;
      readonly targetPort?: number | string;
      readonly nodePort?: number;
    }[];
  };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] } };
}

/** `app=web,tier=front`; empty where the Service chooses no Pods itself. */
export const formatServiceSelector = (service: unknown): string =>
  Object.entries((service as ServiceLike).spec?.selector ?? {})
    .map(([name, value]) => `${name}=${value}`)
    .join(',');

/** From the load balancer to the Pods. An ExternalName Service is only a DNS record. */
export function serviceAddressesOf(service: unknown): readonly ServiceAddress[] {
  const { spec = {}, status } = service as ServiceLike;
  if (spec.type === 'ExternalName') return [{ kind: 'alias', address: spec.externalName ?? '', why: null }];
  const ports = spec.ports ?? [];
  const isHeadless = spec.clusterIP === 'None';
  const list = (of: (port: (typeof ports)[number]) => string) =>
    ports
      .map(of)
      .filter((text) => text !== '')
      .join(', ');
  const ip = status?.loadBalancer?.ingress?.[0]?.ip;
  const nodePorts = list(({ nodePort = 0 }) => (nodePort > 0 ? `:${nodePort}` : ''));
  return [
    {
      kind: 'balancer',
      address: ip === undefined ? '' : list(({ port }) => `${ip}:${port}`),
      why: ip !== undefined ? null : spec.type === 'LoadBalancer' ? 'pending' : 'onlyBalancer',
    },
    { kind: 'nodePort', address: nodePorts, why: nodePorts === '' ? 'onlyNodePort' : null },
    {
      kind: 'clusterIP',
      address: isHeadless ? '' : list(({ port }) => `${spec.clusterIP ?? ''}:${port}`),
      why: isHeadless ? 'headless' : null,
    },
    { kind: 'pods', address: list(({ port, targetPort }) => `:${targetPort ?? port}`), why: null },
  ];
}

import type { TraceWindow } from '../trace-window.ts';

/** A Service as people outside and the map see it. */
export interface ServiceView {
  /** `services/default/web`. */
  readonly key: string;
  readonly name: string;
  readonly namespace: string;
  /** ClusterIP, NodePort, LoadBalancer … */
  readonly type: string;
  /** Empty for a headless one. */
  readonly clusterIP: string;
  readonly ports: readonly { readonly port: number; readonly nodePort: number }[];
  /** Addresses of its load balancers. */
  readonly balancers: readonly string[];
}

/** One of those to whom a Service's requests go. */
export interface EndpointView {
  readonly address: string;
  /** `pods/default/web-6d4b`, or empty for what is no Pod. */
  readonly pod: string;
  readonly name: string;
  readonly node: string;
  readonly isReady: boolean;
}

interface ServiceLike {
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly spec?: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly ports?: readonly {
      readonly port?: number;
      readonly nodePort?: number;
      readonly protocol?: string;
    }[];
  };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] } };
}

interface SliceLike {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly addressType?: string;
  readonly endpoints?:
    | readonly {
        readonly addresses?: readonly string[];
        readonly conditions?: { readonly ready?: boolean };
        readonly targetRef?: { readonly kind?: string; readonly namespace?: string; readonly name?: string };
        readonly nodeName?: string;
      }[]
    | null;
}

interface NodeLike {
  readonly metadata?: { readonly name?: string };
  readonly status?: { readonly addresses?: readonly { readonly type?: string; readonly address?: string }[] };
}

export function serviceView(key: string, object: unknown): ServiceView {
  const { metadata, spec, status } = object as ServiceLike;
  const { type = 'ClusterIP', clusterIP = '', ports = [] } = spec ?? {};
  return {
    key,
    name: metadata?.name ?? '',
    namespace: metadata?.namespace ?? '',
    type,
    clusterIP: clusterIP === 'None' ? '' : clusterIP,
    ports: ports
      .filter(({ protocol = 'TCP' }) => protocol === 'TCP')
      .map(({ port = 0, nodePort = 0 }) => ({ port, nodePort })),
    balancers: (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? []),
  };
}

/** All Services at an instant, by key. */
export const servicesAt = (trace: TraceWindow, us: number): readonly ServiceView[] =>
  trace.objectsAt(us, 'services/').map(({ key, object }) => serviceView(key, object));

/** Where a node is reached from outside. */
export interface NodeEntryPoint {
  readonly node: string;
  readonly address: string;
}

export function nodeEntryPointsAt(trace: TraceWindow, us: number): readonly NodeEntryPoint[] {
  return trace.objectsAt(us, 'nodes/').flatMap(({ object }) => {
    const { metadata, status } = object as NodeLike;
    const address = status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    return address === undefined ? [] : [{ node: metadata?.name ?? '', address }];
  });
}

/** Host and port of an address as people type it; port 80 where it names none. */
export function hostAndPort(url: string): { readonly host: string; readonly port: number } {
  const [, host = '', port = '80'] = /^http:\/\/([^/:]+)(?::(\d+))?/.exec(url) ?? [];
  return { host, port: Number(port) };
}

/** The Service whose node port or load balancer an address names, if there is one. */
export function serviceForAddress(services: readonly ServiceView[], url: string): ServiceView | undefined {
  const asked = hostAndPort(url);
  return services.find(({ ports, balancers }) =>
    balancers.includes(asked.host)
      ? ports.some(({ port }) => port === asked.port)
      : ports.some(({ nodePort }) => nodePort > 0 && nodePort === asked.port),
  );
}

/** To whom a Service's requests go at an instant, by name: its EndpointSlices say it. */
export function endpointsAt(trace: TraceWindow, us: number, service: ServiceView): readonly EndpointView[] {
  const prefix = `endpointslices.discovery.k8s.io/${service.namespace}/`;
  const found = trace.objectsAt(us, prefix).flatMap(({ object }) => {
    const { metadata, addressType, endpoints } = object as SliceLike;
    const isOwn = metadata?.labels?.['kubernetes.io/service-name'] === service.name;
    return isOwn && addressType === 'IPv4' ? (endpoints ?? []) : [];
  });
  return found
    .map(({ addresses, conditions, targetRef, nodeName = '' }) => {
      const address = addresses?.[0] ?? '';
      const isPod = targetRef?.kind === 'Pod';
      return {
        address,
        pod: isPod ? `pods/${targetRef.namespace ?? ''}/${targetRef.name ?? ''}` : '',
        name: targetRef?.name ?? address,
        node: nodeName,
        isReady: conditions?.ready !== false,
      };
    })
    .sort((one, two) => (one.name < two.name ? -1 : 1));
}

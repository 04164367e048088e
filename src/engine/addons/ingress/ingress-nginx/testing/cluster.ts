/** Objects for tests, in few words, and the caches that hold them. */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { Secret } from '../../../../../kube/types/config.ts';
import type { Ingress, IngressClass, IngressPath, IngressSpec } from '../../../../../kube/types/network.ts';
import type { EndpointSlice, Service } from '../../../../../kube/types/service.ts';
import { keyOf, type KubeObject } from '../../../../../kube/json/value.ts';
import type { Caches } from '../table/cluster.ts';
import type { TableFlags } from '../table/table.ts';

export const FLAGS: TableFlags = {
  controllerClass: 'k8s.io/ingress-nginx',
  ingressClass: 'nginx',
  watchesWithoutClass: false,
  watchNamespace: '',
  defaultBackendService: '',
  httpPort: 80,
  httpsPort: 443,
};

const NETWORKING = 'networking.k8s.io/v1';

export const NGINX_CLASS: IngressClass = {
  apiVersion: NETWORKING,
  kind: 'IngressClass',
  metadata: { name: 'nginx' },
  spec: { controller: 'k8s.io/ingress-nginx' },
};

/** `web:80`, `web:http` → the port of a Service as an Ingress names it. */
export function backendTo(text: string): NonNullable<IngressPath['backend']> {
  const [name = '', port = '80'] = text.split(':');
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

/** `Exact /cart`, `Prefix /cart` or `/cart`. */
export function pathTo(words: string, backend: string): IngressPath {
  const [type, path] = words.includes(' ') ? words.split(' ') : ['Prefix', words];
  return { path, pathType: type, backend: backendTo(backend) };
}

export interface TestIngressOptions {
  readonly annotations?: Readonly<Record<string, string>>;
  /** Seconds after noon at which it was made. */
  readonly age?: number;
  /** host → path → Service. */
  readonly rules?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly spec?: IngressSpec;
}

export function ingressOf(
  name: string,
  { annotations = {}, age = 0, rules = {}, spec = {} }: TestIngressOptions,
): Ingress {
  const prefixed = Object.entries(annotations).map(([key, value]) => [
    `nginx.ingress.kubernetes.io/${key}`,
    value,
  ]);
  return {
    apiVersion: NETWORKING,
    kind: 'Ingress',
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-${name}`,
      creationTimestamp: `2026-01-05T12:00:${String(age).padStart(2, '0')}Z`,
      annotations: Object.fromEntries(prefixed) as Record<string, string>,
    },
    spec: {
      ingressClassName: 'nginx',
      rules: Object.entries(rules).map(([host, paths]) => ({
        ...(host === '' ? {} : { host }),
        http: { paths: Object.entries(paths).map(([path, backend]) => pathTo(path, backend)) },
      })),
      ...spec,
    },
  };
}

export function serviceOf(name: string, clusterIP = '10.96.0.50'): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default' },
    spec: { clusterIP, ports: [{ name: 'http', protocol: 'TCP', port: 80, targetPort: 8080 }] },
  };
}

/** The ready endpoints of a Service; `!10.244.1.9` is one that is not. */
export function sliceOf(service: string, addresses: readonly string[]): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: `${service}-x`,
      namespace: 'default',
      labels: { 'kubernetes.io/service-name': service },
    },
    addressType: 'IPv4',
    ports: [{ name: 'http', protocol: 'TCP', port: 8080 }],
    endpoints: addresses.map((address) => ({
      addresses: [address.replace('!', '')],
      conditions: { ready: !address.startsWith('!') },
    })),
  };
}

/** A Service with its slice. */
export const served = (name: string, ...addresses: readonly string[]): readonly KubeObject[] => [
  serviceOf(name),
  sliceOf(name, addresses),
];

export function cachesOf(objects: readonly KubeObject[]): Caches {
  const all = <T extends KubeObject>(kind: string) =>
    SortedMap.from(
      objects.filter((each) => each.kind === kind).map((each) => [keyOf(each), each as T] as const),
    );
  return {
    ingresses: all<Ingress>('Ingress'),
    classes: all<IngressClass>('IngressClass'),
    services: all<Service>('Service'),
    slices: all<EndpointSlice>('EndpointSlice'),
    secrets: all<Secret>('Secret'),
  };
}

import type { IpAddress } from '../types/administration.ts';

/** The IPAddress that says which Service has an address of the cluster, as kube-apiserver's allocator makes it (registry/core/service/ipallocator). */
export function addressClaim(
  ip: string,
  service: { readonly namespace: string; readonly name: string },
): IpAddress {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IPAddress',
    metadata: {
      name: ip,
      labels: {
        'ipaddress.kubernetes.io/ip-family': ip.includes(':') ? 'IPv6' : 'IPv4',
        'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
      },
    },
    spec: { parentRef: { resource: 'services', namespace: service.namespace, name: service.name } },
  };
}

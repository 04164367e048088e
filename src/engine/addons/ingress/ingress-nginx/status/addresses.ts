/** Addresses at which the controller can be reached, as they are written to Ingresses. Models internal/ingress/status/status.go. */
import { isReady } from '../../../../../kube/api/ready-condition.ts';
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { Node } from '../../../../../kube/types/node.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { BalancerIngress, Service } from '../../../../../kube/types/service.ts';
import { parseIp } from '../../../../../kube/notation/ip-address.ts';

const toBalancerIngress = (text: string): BalancerIngress =>
  parseIp(text) === undefined ? { hostname: text } : { ip: text };

/** Each place once, hostnames in their order, then addresses in theirs. */
export function toBalancerIngresses(texts: readonly string[]): readonly BalancerIngress[] {
  const keyOf = ({ hostname = '', ip = '' }: BalancerIngress) => `${hostname} ${ip}`;
  return [...new Set(texts)].map(toBalancerIngress).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

export const isRunningAndReady = (pod: Pod): boolean => pod.status?.phase === 'Running' && isReady(pod);

/** External addresses of a node, or its internal ones where it has none or these are asked for. */
export function addressesOfNode({ status }: Node, prefersInternal: boolean): readonly string[] {
  const of = (wanted: string) =>
    (status?.addresses ?? []).flatMap(({ type, address }) => (type === wanted && address ? [address] : []));
  const external = of('ExternalIP');
  return prefersInternal || external.length === 0 ? of('InternalIP') : external;
}

/** For `--publish-service`. */
export function addressesOfService({ spec, status }: Service): readonly string[] {
  const external = spec.externalIPs ?? [];
  switch (spec.type) {
    case 'ExternalName':
      return spec.externalName ? [spec.externalName] : [];
    case 'LoadBalancer': {
      const given = (status?.loadBalancer?.ingress ?? []).flatMap(({ hostname, ip }) => hostname ?? ip ?? []);
      return [...given, ...external];
    }
    case 'NodePort':
      return external.length > 0 ? external : [spec.clusterIP ?? ''];
    default:
      return [spec.clusterIP ?? ''];
  }
}

const addressListKey = (places: readonly BalancerIngress[] | undefined) =>
  (places ?? [])
    .map(({ hostname = '', ip = '' }) => `${hostname} ${ip}`)
    .sort()
    .join();

export const hasStatusAddresses = ({ status }: Ingress, places: readonly BalancerIngress[]): boolean =>
  addressListKey(status?.loadBalancer?.ingress) === addressListKey(places);

/**
 * What stands behind the controllers of a cloud: here a range of addresses for load balancers. Nothing of it is kept beside the cluster, so that a controller that
 * begins anew finds all again in the Services. Models the interface LoadBalancer of cloud-provider/cloud.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import {
  contains,
  ipOfNumber,
  networkOf,
  numberOfIp,
  parseCidr,
  parseIp,
} from '../../../../kube/notation/ip-address.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { nextFree } from '../address-range.ts';

export interface CloudConfig {
  /** IPv4 addresses that load balancers get, such as `203.0.113.0/24`. The first and the last are left out. */
  readonly loadBalancerCidr: string;
}

export interface Balancers {
  /** Key of the Service by address. */
  readonly taken: SortedMap<string>;
  /** Where the search for a free address begins: behind the last that was given out. */
  readonly next: number;
}

export const NO_BALANCERS: Balancers = { taken: SortedMap.empty(), next: 0 };

/** The addresses that a Service says it has. */
export function ingressOf({ status }: Service): readonly string[] {
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (ip === undefined ? [] : [ip]));
}

type Found = { readonly ip: string; readonly next: number } | { readonly error: string };

/** An address for a Service: the one that it asks for, the one that it has, or one that is free. `error` says why there is none. */
export function addressFor(
  { loadBalancerCidr }: CloudConfig,
  balancers: Balancers,
  key: string,
  service: Service,
): Found {
  const range = parseCidr(loadBalancerCidr);
  if (range === undefined || range.bytes.length !== 4)
    return { error: `loadBalancerCidr is "${loadBalancerCidr}"; write an IPv4 range such as 203.0.113.0/24` };
  const { taken, next } = balancers;
  const isIn = (ip: string) => contains(range, parseIp(ip) ?? []);
  const isFree = (ip: string) => (taken.get(ip) ?? key) === key;
  const wanted = service.spec['loadBalancerIP'];
  if (typeof wanted === 'string' && wanted !== '') {
    if (!isIn(wanted)) return { error: `${wanted} is not within ${loadBalancerCidr}` };
    return isFree(wanted) ? { ip: wanted, next } : { error: `${wanted} belongs to ${taken.get(wanted)}` };
  }
  const own = ingressOf(service).find((ip) => isIn(ip) && isFree(ip));
  if (own !== undefined) return { ip: own, next };
  const first = numberOfIp(networkOf(range)) + 1;
  const place = nextFree(next, 2 ** (32 - range.prefixLength) - 2, (at) => taken.has(ipOfNumber(first + at)));
  return place === undefined
    ? { error: `every address of ${loadBalancerCidr} is taken` }
    : { ip: ipOfNumber(first + place), next: place + 1 };
}

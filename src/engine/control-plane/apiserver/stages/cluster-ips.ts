/**
 * Addresses for Services, out of the ranges of the ServiceCIDRs. Who holds one is written down as an IPAddress, whose name only one can have: it is created
 * before the Service is. Models pkg/registry/core/service/ipallocator/{cidrallocator,ipallocator}.go.
 */
import { addressClaim } from '../../../../kube/api/cluster-ip.ts';
import {
  ipOfNumber,
  type IpRange,
  networkOf,
  numberOfIp,
  parseCidr,
  parseIp,
} from '../../../../kube/notation/ip-address.ts';
import { type Resource, resourceOf } from '../../../../kube/kinds/kinds.ts';
import { randomUid } from '../../../../kube/notation/names.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { ServiceCidr } from '../../../../kube/types/administration.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Call, PrerequisiteWrite, StageWorld } from '../types.ts';

export const IP_ADDRESSES = resourceOf('networking.k8s.io', 'v1', 'ipaddresses') as Resource;
const SERVICE_CIDRS = resourceOf('networking.k8s.io', 'v1', 'servicecidrs') as Resource;

const TAKEN = 'provided IP is already allocated';
const FOREIGN = 'the provided network does not match the current range';

/** IPv4 addresses of a range as numbers. Those before `dynamicFrom` are kept for Services that ask for one of them. */
interface Subnet {
  readonly cidr: string;
  readonly network: number;
  readonly first: number;
  readonly dynamicFrom: number;
  readonly last: number;
  readonly isUsable: boolean;
}

/** How many addresses at the beginning are not drawn while others are free. Models calculateRangeOffset. */
function keptOf(size: number): number {
  return size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
}

function subnetOf(cidr: string, range: IpRange, isUsable: boolean): Subnet {
  const network = numberOfIp(networkOf(range));
  const size = 2 ** (32 - range.prefixLength);
  const first = network + 1;
  return { cidr, network, first, dynamicFrom: first + keptOf(size), last: network + size - 2, isUsable };
}

/** A range is usable unless it is being deleted or its controller has marked it not ready. */
function isUsable(range: ServiceCidr): boolean {
  const ready = readyCondition(range);
  return range.metadata.deletionTimestamp === undefined && (ready === undefined || ready.status === 'True');
}

/** The cluster's Services have IPv4 only, whatever else a ServiceCIDR names. */
function subnetsOf(world: StageWorld): readonly Subnet[] {
  return [...world.classes(SERVICE_CIDRS.etcdPrefix).values()].flatMap((object) => {
    const { spec } = object as ServiceCidr;
    return (spec?.cidrs ?? []).flatMap((cidr) => {
      const range = parseCidr(cidr);
      return range?.bytes.length === 4 ? [subnetOf(cidr, range, isUsable(object))] : [];
    });
  });
}

/** An address for a Service: what has to be written for it, or why there is none. `isFull` says that none is left in any range. */
export type IpAllocation =
  | { readonly ip: string; readonly charge?: PrerequisiteWrite }
  | { readonly refusal: string; readonly isFull?: boolean };

/** Who asks for addresses: what a request has already, and what it was told is taken. */
export type IpRequester = Pick<Call, 'reserved' | 'newer'> & {
  readonly namespace: string;
  readonly name: string;
  readonly dryRun: boolean;
};

const isAddress = ({ kind }: KubeObject) => kind === IP_ADDRESSES.kind;

function claim(ip: string, asker: IpRequester, world: StageWorld): IpAllocation {
  const object = addressClaim(ip, asker);
  const uid = randomUid(() => world.next());
  const creationTimestamp = timeText(world.nowUs, world.epochSeconds);
  const metadata = { ...object.metadata, uid, creationTimestamp };
  return { ip, charge: { resource: IP_ADDRESSES, object: { ...object, metadata } } };
}

/** The address that a Service asks for. That it is free is certain only when its IPAddress is created; what is only tried does not find out. */
export function allocateRequestedIp(ip: string, asker: IpRequester, world: StageWorld): IpAllocation {
  const number = numberOfIp(parseIp(ip) ?? []);
  const subnets = subnetsOf(world);
  const holds = ({ first, last }: Subnet) => number >= first && number <= last;
  if (asker.dryRun) {
    const any = subnets[0];
    return any === undefined || holds(any)
      ? { ip }
      : {
          refusal: `the provided IP (${ip}) is not in the valid range. The range of valid IPs is ${any.cidr}`,
        };
  }
  if (!subnets.some((subnet) => subnet.isUsable && holds(subnet))) return { refusal: FOREIGN };
  const isIt = (object: KubeObject) => isAddress(object) && object.metadata.name === ip;
  if (asker.reserved.some(isIt)) return { ip };
  const isTaken = world.classes(IP_ADDRESSES.etcdPrefix).get(ip) !== undefined || asker.newer.some(isIt);
  return isTaken ? { refusal: TAKEN } : claim(ip, asker, world);
}

/** The first free address from a random one on, around the end of the band. */
function freeIn(first: number, last: number, isTaken: (ip: string) => boolean, world: StageWorld): string {
  const size = last - first + 1;
  const start = size < 1 ? 0 : Math.floor(world.next() * size);
  for (let i = 0; i < size; i += 1) {
    const ip = ipOfNumber(first + ((start + i) % size));
    if (!isTaken(ip)) return ip;
  }
  return '';
}

/** Any free address; what is only tried gets the range's own, which nobody can have. */
export function allocateNextIp(asker: IpRequester, world: StageWorld): IpAllocation {
  const subnets = subnetsOf(world);
  if (asker.dryRun) return { ip: ipOfNumber(subnets[0]?.network ?? 0) };
  const before = asker.reserved.find(isAddress)?.metadata.name;
  if (before !== undefined) return { ip: before };
  const known = world.classes(IP_ADDRESSES.etcdPrefix);
  const met = new Set(asker.newer.filter(isAddress).map(({ metadata }) => metadata.name));
  const isTaken = (ip: string) => known.get(ip) !== undefined || met.has(ip);
  const ready = subnets.filter((subnet) => subnet.isUsable);
  const from = ready.length < 2 ? 0 : Math.floor(world.next() * ready.length);
  for (const { first, dynamicFrom, last } of [...ready.slice(from), ...ready.slice(0, from)]) {
    const ip = freeIn(dynamicFrom, last, isTaken, world) || freeIn(first, dynamicFrom - 1, isTaken, world);
    if (ip !== '') return claim(ip, asker, world);
  }
  return { refusal: 'range is full', isFull: true };
}

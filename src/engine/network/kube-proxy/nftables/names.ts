/** Names of chains and sets that one port of a Service has. Models the name functions in pkg/proxy/nftables/proxier.go. */
import { sha256 } from '../../../../base/hashing/sha256.ts';
import type { EndpointInfo } from '../endpoints.ts';
import type { ServicePortInfo } from '../service-ports.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
/** nft takes names of 256 letters; the longest prefix takes 16 of them. */
const LONGEST = 240;

/** Eight letters of the hash, so that names that differ in one digit look different, and a shortened one stays unique. */
function hashed(name: string): string {
  const bits = Array.from(sha256(name).subarray(0, 5), (byte) => byte.toString(2).padStart(8, '0')).join('');
  const hash = bits.replace(/.{5}/gu, (five) => ALPHABET[Number.parseInt(five, 2)] as string);
  const whole = `${hash}-${name}`;
  return whole.length > LONGEST ? `${whole.slice(0, LONGEST - 3)}...` : whole;
}

/** `ns/web/tcp/http`; the last part is empty when the port has no name. */
function pathOf({ service, name, protocol }: ServicePortInfo): string {
  return `${service}/${protocol.toLowerCase()}/${name.slice(service.length + 1)}`;
}

export interface PortNames {
  /** Endpoints for traffic policy Cluster, and for Local. */
  readonly cluster: string;
  readonly local: string;
  /** Where traffic for anything but the cluster address begins. */
  readonly external: string;
  readonly firewall: string;
}

export function portNames(port: ServicePortInfo): PortNames {
  const base = hashed(pathOf(port));
  return {
    cluster: `service-${base}`,
    local: `local-${base}`,
    external: `external-${base}`,
    firewall: `firewall-${base}`,
  };
}

export interface EndpointNames {
  readonly chain: string;
  /** The set of clients that are kept to the endpoint. */
  readonly affinitySet: string;
}

export function endpointNames(port: ServicePortInfo, { ip, port: number }: EndpointInfo): EndpointNames {
  const base = hashed(`${pathOf(port)}__${ip.replaceAll(':', '.')}/${number}`);
  return { chain: `endpoint-${base}`, affinitySet: `affinity-${base}` };
}

/** Whether a chain belongs to a port of a Service: the other chains have no slash in their names. */
export const isServiceChain = (name: string): boolean => name.includes('/');

export const isAffinitySet = (name: string): boolean => name.startsWith('affinity-');

/** Names of the chains that a port of a Service has of its own: a prefix and half a hash, since iptables takes 28 letters at most. */
import { sha256 } from '../../../../base/hashing/sha256.ts';
import type { EndpointInfo } from '../endpoints.ts';
import type { ServicePortInfo } from '../service-ports.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';
/** 16 letters of 5 bits. */
const BYTES_SHOWN = 10;

export interface ChainNames {
  /** Endpoints for traffic policy Cluster, and for Local. */
  readonly cluster: string;
  readonly local: string;
  readonly firewall: string;
  /** Where traffic for anything but the cluster address begins. */
  readonly external: string;
}

/** The first 16 letters of the text's SHA-256 in base32 (RFC 4648). */
function hashText(text: string): string {
  const digest = sha256(text);
  let out = '';
  let bits = 0;
  let held = 0;
  for (let i = 0; i < BYTES_SHOWN; i += 1) {
    held = (held << 8) | (digest[i] as number);
    bits += 8;
    for (; bits >= 5; bits -= 5) out += ALPHABET[(held >> (bits - 5)) & 31];
    held &= 31;
  }
  return out;
}

const hashed = ({ name, protocol }: ServicePortInfo): string => name + protocol.toLowerCase();

export function chainNames(port: ServicePortInfo): ChainNames {
  const hash = hashText(hashed(port));
  return {
    cluster: `KUBE-SVC-${hash}`,
    local: `KUBE-SVL-${hash}`,
    firewall: `KUBE-FW-${hash}`,
    external: `KUBE-EXT-${hash}`,
  };
}

/** An endpoint belongs to one port of one Service, so its chain is named once. */
const endpointChains = new WeakMap<EndpointInfo, string>();

export function endpointChain(port: ServicePortInfo, endpoint: EndpointInfo): string {
  const known = endpointChains.get(endpoint);
  if (known !== undefined) return known;
  const name = `KUBE-SEP-${hashText(hashed(port) + endpoint.address)}`;
  endpointChains.set(endpoint, name);
  return name;
}

const PREFIXES = ['KUBE-SVC-', 'KUBE-SVL-', 'KUBE-SEP-', 'KUBE-FW-', 'KUBE-EXT-'];

/** Whether a chain is one of these, so that kube-proxy may remove it. */
export function isServiceChain(name: string): boolean {
  return PREFIXES.some((prefix) => name.startsWith(prefix));
}

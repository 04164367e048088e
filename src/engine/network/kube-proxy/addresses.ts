/** Addresses and ranges sorted by family, in their canonical text. Models pkg/proxy/util utils.go. */
import { contains, ipText, networkOf, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
import type { IpFamily } from '../../wires/netlink.ts';

const BYTES_OF_FAMILY: Readonly<Record<IpFamily, number>> = { ipv4: 4, ipv6: 16 };

/** The canonical texts of those that are addresses of `family`; what is no address is left out, as the real one does. */
export function addressesOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => {
    const bytes = parseIp(text);
    return bytes?.length === BYTES_OF_FAMILY[family] ? [ipText(bytes)] : [];
  });
}

/** Ranges of `family` as `10.0.0.0/8`, bits behind the prefix cleared; blanks around them and what is no range are passed over. */
export function cidrsOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => {
    const range = parseCidr(text.trim());
    return range?.bytes.length === BYTES_OF_FAMILY[family]
      ? [`${ipText(networkOf(range))}/${range.prefixLength}`]
      : [];
  });
}

export const isWholeFamily = (cidr: string): boolean => cidr.endsWith('/0');

export function cidrContains(cidr: string, address: string): boolean {
  const range = parseCidr(cidr);
  const bytes = parseIp(address);
  return range !== undefined && bytes !== undefined && contains(range, bytes);
}

export const isLoopback = (address: string): boolean => address === '::1' || address.startsWith('127.');

/** `10.0.0.1:80`, `[fd00::1]:80`. */
export const withPort = (ip: string, port: number): string =>
  ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;

/** At which of a node's addresses node ports answer. Models pkg/proxy/util/nodeport_addresses.go. */
import type { IpFamily } from '../../wires/netlink.ts';
import { cidrContains, cidrsOf, isWholeFamily } from './addresses.ts';

export interface NodePortAddresses {
  /** All addresses of the node; `cidrs` says no more than that. */
  readonly matchAll: boolean;
  readonly cidrs: readonly string[];
  readonly containsIpv4Loopback: boolean;
}

const WHOLE: Readonly<Record<IpFamily, string>> = { ipv4: '0.0.0.0/0', ipv6: '::/0' };

/** `ranges` of both families as they are configured; a family of which none is named has all its addresses. */
export function nodePortAddresses(family: IpFamily, ranges: readonly string[]): NodePortAddresses {
  const named = cidrsOf(family, ranges);
  const cidrs = named.length === 0 ? [WHOLE[family]] : named;
  const whole = cidrs.findIndex(isWholeFamily);
  // What stands behind the whole family is not looked at.
  const seen = whole < 0 ? cidrs : cidrs.slice(0, whole + 1);
  return {
    matchAll: whole >= 0,
    cidrs: whole < 0 ? cidrs : [WHOLE[family]],
    containsIpv4Loopback: seen.some((cidr) => cidr.startsWith('127.') || cidrContains(cidr, '127.0.0.0')),
  };
}

/** Those of the node's addresses at which node ports answer, each once, in the order of the ranges. */
export function nodePortIps(
  { cidrs }: NodePortAddresses,
  interfaceAddresses: readonly string[],
): readonly string[] {
  const found = cidrs.flatMap((cidr) => interfaceAddresses.filter((address) => cidrContains(cidr, address)));
  return [...new Set(found)];
}

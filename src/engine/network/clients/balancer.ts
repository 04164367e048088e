/**
 * The load balancers of a cloud: they hand a connection to one of the nodes that answer, with its addresses as they are, and leave the rest to the rules there. Models
 * the passthrough balancers of clouds, which ask each node for its health.
 */
import { contains, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import type { Packet } from '../../wires/packet.ts';
import type { ClientsConfig } from './types.ts';

export function balancerAt(
  { balancers }: ClientsConfig,
  address: string,
): ClientsConfig['balancers'][number] | undefined {
  return balancers.find(({ cidr }) => {
    const range = parseCidr(cidr);
    return range !== undefined && contains(range, parseIp(address) ?? []);
  });
}

/** The kernel that a packet for a balancer goes to; undefined when the address is none of theirs, or no node answers. All packets of a connection go the same way. */
export function balancerTargetOf(
  config: ClientsConfig,
  { source, destination }: Packet,
  context: Context,
): PartId | undefined {
  const meant = balancerAt(config, destination.address);
  if (meant === undefined) return undefined;
  const healthy = meant.kernels.filter(
    (kernel) => context.isThere(kernel) && context.silenceOf(kernel) === null,
  );
  return healthy[source.port % Math.max(1, healthy.length)];
}

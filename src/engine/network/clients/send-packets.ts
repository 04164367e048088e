import type { Context } from '../../sim/part.ts';
import { withFlow } from '../../os/net/sockets.ts';
import type { SocketStep, SocketTable } from '../../os/net/sockets-table.ts';
import { endpointText, mayBeLost } from '../../wires/packet.ts';
import { balancerTargetOf } from './balancer.ts';
import type { ClientsConfig } from './types.ts';

/** Sends a step's packets. The returned table has the hop ids of the requests that began with them. */
export function sendAll(
  { table, packets }: SocketStep,
  config: ClientsConfig,
  context: Context,
): SocketTable {
  let now = table;
  for (const packet of packets) {
    const node = config.routeTo(packet.destination.address);
    const to =
      node === undefined
        ? balancerTargetOf(config, packet, context)
        : context.isThere(node)
          ? node
          : undefined;
    // An address that no node has: the packet is lost on the way, and nobody says so.
    if (to === undefined) continue;
    const { payload, segment, flow, numbered } = packet;
    const hop = context.send({
      to,
      wire: 'packet',
      verb: payload?.verb ?? segment,
      label: `${payload === null ? '' : `${payload.label} · `}${endpointText(packet.source)} → ${endpointText(packet.destination)}`,
      body: packet,
      // The first packet of a request stands for the request: whoever follows it begins here.
      role: flow === 0 ? 'request' : 'event',
      ...(flow === 0 ? {} : { exchange: flow }),
      mayBeLost: mayBeLost(packet),
      ...(segment === 'ACK' ? { exchange: 0, background: true } : {}),
      ...(numbered?.isAgain === true ? { cause: flow, background: false } : {}),
    });
    if (flow === 0) now = withFlow(now, packet, hop);
  }
  return now;
}

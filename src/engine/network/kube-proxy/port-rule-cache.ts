/**
 * Most Service ports need the same rules on every node, so what one node has computed is cached for all nodes
 * with the same settings.
 */
import type { EndpointInfo } from './endpoints.ts';
import { type ServicePortInfo, usesLocalEndpoints } from './service-ports.ts';

interface Known<Result> {
  readonly endpoints: readonly EndpointInfo[];
  readonly style: string;
  readonly result: Result;
}

/** Whether it matters which node asks: by what is near, or by whether its own address is let through a firewall. */
function isOfNode(port: ServicePortInfo, endpoints: readonly EndpointInfo[]): boolean {
  return (
    usesLocalEndpoints(port) ||
    port.loadBalancerSourceRanges.length > 0 ||
    endpoints.some(({ zoneHints, nodeHints }) => zoneHints.length + nodeHints.length > 0)
  );
}

/** Remembers for each port what was worked out last. `style` tells apart nodes that would write differently. */
export class PortRuleCache<Result> {
  private readonly known = new WeakMap<ServicePortInfo, Known<Result>>();

  of(port: ServicePortInfo, endpoints: readonly EndpointInfo[], style: string, write: () => Result): Result {
    const last = this.known.get(port);
    if (last?.endpoints === endpoints && last.style === style) return last.result;
    const result = write();
    if (!isOfNode(port, endpoints)) this.known.set(port, { endpoints, style, result });
    return result;
  }
}

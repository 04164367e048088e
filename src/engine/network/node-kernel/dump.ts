/** The node's interfaces and listening sockets, for `ip` and `ss`. */
import { LOOPBACK } from '../../os/net/sockets.ts';
import type { NetworkDump } from '../../wires/netlink.ts';
import type { NodeKernelState } from './types.ts';

export function dumpOf({ bridge, pods, bound, sockets }: NodeKernelState, address: string): NetworkDump {
  const listeners = [...sockets.listeners].flatMap(([key, owner]) => {
    const [protocol = '', host, port] = key.split(/[ :]/);
    return host === address && Number(port) > 0
      ? [{ protocol, port: Number(port), isLoopback: key.endsWith(LOOPBACK), owner }]
      : [];
  });
  return {
    bridge,
    veths: [...pods.values()].map(({ device }) => device),
    serviceAddresses: [...bound],
    listeners,
  };
}

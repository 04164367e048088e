import type { FilterPlugin } from '../framework.ts';
import { hostPortsOf } from '../pod-info.ts';

const NO_FREE_PORTS = {
  resolvable: true,
  reasons: ["node(s) didn't have free ports for the requested pod ports"],
};
const ANY_ADDRESS = '0.0.0.0';

function clash(a: string, b: string): boolean {
  const [protocolA, addressA, portA] = a.split('/');
  const [protocolB, addressB, portB] = b.split('/');
  if (protocolA !== protocolB || portA !== portB) return false;
  return addressA === addressB || addressA === ANY_ADDRESS || addressB === ANY_ADDRESS;
}

/** Models plugins/nodeports node_ports.go. */
export const nodePorts: FilterPlugin = {
  name: 'NodePorts',
  prepare: ({ hostPorts }) => {
    if (hostPorts.length === 0) return null;
    return {
      check: ({ usedPorts }) =>
        hostPorts.some((wanted) => usedPorts.some((used) => clash(wanted, used))) ? NO_FREE_PORTS : null,
    };
  },
  mayHelp: ({ hostPorts }, event) => {
    if (event.on === 'node') return event.old === null;
    if (event.on !== 'pod' || event.old === null || event.now !== null) return false;
    const freed = hostPortsOf(event.old);
    return hostPorts.some((wanted) => freed.some((port) => clash(wanted, port)));
  },
};

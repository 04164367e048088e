import { hostPortsConflict, hostPortsOf } from '../../../kube/pods/host-ports.ts';
import type { FilterPlugin } from '../framework.ts';

const NO_FREE_PORTS = {
  resolvable: true,
  reasons: ["node(s) didn't have free ports for the requested pod ports"],
};

/** Models plugins/nodeports node_ports.go. */
export const nodePorts: FilterPlugin = {
  name: 'NodePorts',
  prepare: ({ hostPorts }) => {
    if (hostPorts.length === 0) return null;
    return {
      check: ({ usedPorts }) =>
        hostPorts.some((wanted) => usedPorts.some((used) => hostPortsConflict(wanted, used)))
          ? NO_FREE_PORTS
          : null,
    };
  },
  mayHelp: ({ hostPorts }, event) => {
    if (event.on === 'node') return event.old === null;
    if (event.on !== 'pod' || event.old === null || event.now !== null) return false;
    const freed = hostPortsOf(event.old);
    return hostPorts.some((wanted) => freed.some((port) => hostPortsConflict(wanted, port)));
  },
};

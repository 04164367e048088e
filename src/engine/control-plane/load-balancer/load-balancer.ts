import type { Part } from '../../sim/part.ts';
import { connect, disconnect, NO_CONNECTIONS } from './connections.ts';
import { loadBalancerViewState } from './view-state.ts';
import type { LoadBalancerConfig, LoadBalancerState } from './types.ts';

/** Stands before several kube-apiservers and gives each connection to one of them. The kernel asks it whom a message is for (sim/balanced-connections.ts). */
export function createLoadBalancer(config: LoadBalancerConfig): Part<LoadBalancerState> {
  const { id, servers } = config;
  return {
    id,
    kind: 'load-balancer',
    title: 'load balancer',
    machine: '',
    start: () => NO_CONNECTIONS,
    handle: (state) => state,
    survive: () => undefined,
    forwards: {
      servers,
      serverOf: (state, client) => state.connections.get(client),
      connect: (state, client, isUp) => connect(state, client, servers, isUp),
      disconnect,
      connections: (state) => [...state.connections],
    },
    viewState: (state) => loadBalancerViewState(config, state),
  };
}

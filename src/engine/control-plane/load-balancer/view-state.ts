/** The load balancer's view state: which clients each server has. */
import type { ViewState } from '../../../protocol/view-state.ts';
import type { LoadBalancerConfig, LoadBalancerState } from './types.ts';

/** The balancer as the page sees it: which clients each server has. */
export function loadBalancerViewState(config: LoadBalancerConfig, state: LoadBalancerState): ViewState {
  const clients = new Map(config.servers.map((server) => [server, [] as string[]] as const));
  for (const [client, server] of state.connections) clients.get(server)?.push(client);
  return {
    id: config.id,
    kind: 'load-balancer',
    title: 'load balancer',
    place: '',
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: {
      kind: 'load-balancer',
      servers: [...clients].map(([id, own]) => ({ id, clients: own })),
    },
  };
}

/** Which client talks with which server, and whose turn it is. Models HAProxy's `balance roundrobin` in mode tcp. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { LoadBalancerState } from './types.ts';

export const NO_CONNECTIONS: LoadBalancerState = { connections: SortedMap.empty(), turn: 0 };

/** A client opens a connection: it gets the next server in turn that is up. The same state when none is. */
export function connect(
  state: LoadBalancerState,
  client: PartId,
  servers: readonly PartId[],
  isUp: (server: PartId) => boolean,
): LoadBalancerState {
  for (let i = 0; i < servers.length; i += 1) {
    const place = (state.turn + i) % servers.length;
    const server = servers[place] as PartId;
    if (isUp(server))
      return { connections: state.connections.with(client, server), turn: (place + 1) % servers.length };
  }
  return state;
}

export function disconnect(state: LoadBalancerState, client: PartId): LoadBalancerState {
  return state.connections.has(client)
    ? { connections: state.connections.without(client), turn: state.turn }
    : state;
}

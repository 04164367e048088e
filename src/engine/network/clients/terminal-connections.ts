/** Single requests from the terminal's curl and wget, to a node or a load balancer. */
import { SmallMap } from '../../../base/collections/small-map.ts';
import { type IoResult, ioResultOf } from '../../os/clients/script.ts';
import {
  NO_ROUTE_TIMER,
  OUTBOUND_RESULT_TIMER,
  OUTBOUND_TIMER,
  type OutboundConnection,
  type OutboundResult,
} from '../../os/clients/workstation.ts';
import { callSocket } from '../../os/net/sockets.ts';
import { socketNameKey } from '../../os/net/sockets-table.ts';
import type { Context } from '../../sim/part.ts';
import { endpointText } from '../../wires/packet.ts';
import type { SocketEvent } from '../../wires/syscall.ts';
import { isWebRequest } from '../../wires/web.ts';
import { balancerAt } from './balancer.ts';
import { sendAll } from './send-packets.ts';
import type { ClientsConfig, ClientsState } from './types.ts';

/** A connection's socket and its timer have the same name. */
export const isOutbound = (name: string): boolean => name.startsWith(OUTBOUND_TIMER);

/** Unless other traffic is running, the request is shown and diagnosed as the clients' latest. */
function asLatest(state: ClientsState, { to, payload }: OutboundConnection, nowUs: number): ClientsState {
  const request = payload.body;
  if ((state.traffic?.perSecond ?? 0) > 0 || !isWebRequest(request)) return state;
  const url = `http://${endpointText(to)}${request.path}`;
  const traffic = { url, perSecond: 0, keptConnections: 0, headers: [] };
  const host = request.host.split(':')[0] === to.address ? '' : request.host;
  return { ...state, traffic, host, sent: 1, answers: SmallMap.empty(), recent: [], recentAtUs: nowUs };
}

function finish(
  state: ClientsState,
  socket: string,
  result: IoResult,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  const connection = state.outbound?.get(socket);
  if (connection === undefined) return state;
  const { id, from } = connection;
  context.cancel(socket);
  context.stir(from, OUTBOUND_RESULT_TIMER + id, JSON.stringify({ id, result } satisfies OutboundResult));
  const sockets = sendAll(
    callSocket(state.sockets, config.id, { call: 'close', socket }, 0, context),
    config,
    context,
  );
  const next = { ...state, sockets, outbound: state.outbound?.without(socket) };
  if (state.traffic?.perSecond !== 0) return next;
  const failure =
    result.heard === 'failed' ? result.why : result.heard === 'closed' ? 'ECONNRESET' : 'ETIMEDOUT';
  const code = result.heard === 'answer' ? result.payload.verb : failure;
  return { ...next, recent: [code], recentAtUs: context.nowUs, answers: SmallMap.from([[code, 1]]) };
}

/** With `data`, the terminal opens a connection. Without, the connection's time is up. */
export function onOutboundTimer(
  state: ClientsState,
  socket: string,
  data: string | undefined,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  const atUs = context.nowUs;
  if (data === undefined) {
    const { names, sockets } = state.sockets;
    const isOpen = sockets.get(names.get(socketNameKey(config.id, socket)) ?? '')?.state === 'open';
    const result: IoResult = isOpen
      ? { heard: 'nothing', atUs }
      : { heard: 'failed', why: 'ETIMEDOUT', atUs };
    return finish(state, socket, result, config, context);
  }
  const connection = JSON.parse(data) as OutboundConnection;
  const { id, from, to, payload, timeoutInUs } = connection;
  if (config.routeTo(to.address) === undefined && balancerAt(config, to.address) === undefined)
    context.stir(from, NO_ROUTE_TIMER + id, to.address);
  context.timer({ name: socket, afterInUs: timeoutInUs });
  const call = { call: 'connect', socket, protocol: 'tcp', address: config.address, to, payload } as const;
  const sockets = sendAll(callSocket(state.sockets, config.id, call, 0, context), config, context);
  const outbound = (state.outbound ?? SmallMap.empty()).with(socket, connection);
  return asLatest({ ...state, sockets, outbound }, connection, atUs);
}

export function onOutboundEvent(
  state: ClientsState,
  event: SocketEvent,
  config: ClientsConfig,
  context: Context,
): ClientsState {
  return finish(state, event.socket, ioResultOf(event, context.nowUs), config, context);
}

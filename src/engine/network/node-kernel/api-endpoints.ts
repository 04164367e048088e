/**
 * Connections from Pods to kube-apiserver. The API server has no sockets in the model, so once a packet has
 * passed this node's rules, the node accepts the connection in its place and relays each request to it.
 */
import { SmallMap } from '../../../base/collections/small-map.ts';
import { parseQuery, pathUnescape, splitTarget } from '../../../base/go/url.ts';
import { CLUSTER_CA } from '../../../kube/api/cluster-ca.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { withTextBody } from '../../os/http-servers/message-text.ts';
import { headerOf } from '../../os/http-servers/types.ts';
import { callSocket } from '../../os/net/sockets.ts';
import type { SocketNotification, SocketStep, SocketTable } from '../../os/net/sockets-table.ts';
import type { Context } from '../../sim/part.ts';
import {
  credentialOfHeader,
  type HttpMessage,
  type HttpRequest,
  type HttpResponse,
} from '../../wires/http.ts';
import type { Packet, Payload } from '../../wires/packet.ts';
import { isWebRequest, responsePayload, tlsAlert, type WebRequest } from '../../wires/web.ts';
import type { ApiCall, NodeKernelConfig, NodeKernelState } from './types.ts';

const API_PORT = 6443;

/** The API server that a packet is for. */
export function apiserverOf(
  { apiservers }: NodeKernelConfig,
  { protocol, destination }: Packet,
): PartId | undefined {
  return destination.port === API_PORT && protocol === 'tcp'
    ? apiservers?.get(destination.address)
    : undefined;
}

/** Before a connection attempt: the port is open if the API server runs. */
export function withApiListener(
  table: SocketTable,
  server: PartId,
  packet: Packet,
  context: Context,
): SocketTable {
  if (packet.segment !== 'SYN') return table;
  const call =
    context.exitCodeOf(server) === null
      ? ({ call: 'listen', protocol: 'tcp', ...packet.destination } as const)
      : ({ call: 'unlisten' } as const);
  return callSocket(table, server, call, 0, context).table;
}

const textPayload = (code: number, body: string, label: string): Payload =>
  responsePayload(withTextBody({ code, headers: [['Content-Type', 'text/plain']], body }), label);

/** The reply to a request that does not get past the TLS handshake. */
function handshakeFailureOf({ isTls, trustedCa, path }: WebRequest): Payload | undefined {
  if (!isTls) return textPayload(400, 'Client sent an HTTP request to an HTTPS server.\n', path);
  if (trustedCa === undefined || trustedCa.includes(CLUSTER_CA.trim())) return undefined;
  return tlsAlert('unable to get local issuer certificate');
}

function apiRequestOf(id: number, { method, path: target, headers: given, body }: WebRequest): HttpRequest {
  const [path, query] = splitTarget(target);
  const header = (name: string) => headerOf(given, name) ?? '';
  return {
    kind: 'request',
    id,
    method: method as HttpRequest['method'],
    path: pathUnescape(path),
    query: parseQuery(query),
    contentType: header('Content-Type'),
    accept: header('Accept'),
    userAgent: header('User-Agent'),
    credential: credentialOfHeader(header('Authorization')),
    kubectlCommand: '',
    body: null,
    headers: given.map(([name, value]) => [name.toLowerCase(), value]),
    text: body,
  };
}

/** A null payload closes the connection. */
function reply(
  table: SocketTable,
  { server, socket }: ApiCall,
  payload: Payload | null,
  context: Context,
): SocketStep {
  const call =
    payload === null
      ? ({ call: 'close', socket } as const)
      : ({ call: 'send', socket, payload, ends: true } as const);
  return callSocket(table, server, call, 0, context);
}

function cancel(id: number, { server, path }: ApiCall, context: Context): void {
  const body: HttpMessage = { kind: 'cancel', id };
  context.send({ to: server, wire: 'http', verb: 'CANCEL', label: path, body, role: 'event' });
}

interface Relayed {
  readonly state: NodeKernelState;
  readonly packets: readonly Packet[];
}

/** Handles what an API server's socket has received. */
export function relayToApi(
  state: NodeKernelState,
  { owner, event, flow }: SocketNotification,
  context: Context,
): Relayed {
  const calls = state.apiCalls ?? SmallMap.empty<number, ApiCall>();
  if (event.event !== 'data') {
    const open = calls.get(flow);
    if (open !== undefined) cancel(flow, open, context);
    return { state: { ...state, apiCalls: calls.without(flow) }, packets: [] };
  }
  const { body: request, label: path } = event.payload;
  const call: ApiCall = { server: owner, socket: event.socket, path };
  const failure = isWebRequest(request) ? handshakeFailureOf(request) : null;
  if (failure !== undefined) {
    const { table, packets } = reply(state.sockets, call, failure, context);
    return { state: { ...state, sockets: table }, packets };
  }
  const body = apiRequestOf(flow, request as WebRequest);
  context.send({ to: owner, wire: 'http', verb: body.method, label: path, body, role: 'request' });
  return { state: { ...state, apiCalls: calls.with(flow, call) }, packets: [] };
}

const NO_STREAMS = 'Kube Orrery: watches and other streams from inside a Pod are not simulated\n';

const opensStream = ({ code, body }: HttpResponse): boolean => code < 300 && body === null;

function payloadOf(response: HttpResponse, label: string): Payload {
  const { code, contentType, warnings, headers = [], body } = response;
  if (opensStream(response)) return textPayload(501, NO_STREAMS, label);
  // The API server indents JSON for curl and wget.
  const text = typeof body === 'string' ? body : `${JSON.stringify(body, null, 2)}\n`;
  const all = [
    ['Content-Type', contentType] as const,
    ...headers,
    ...warnings.map((one) => ['Warning', `299 - ${JSON.stringify(one)}`] as const),
  ];
  return responsePayload(withTextBody({ code, headers: all, body: text }), label);
}

/** The API server's response, or the request itself if the server was not there to take it. */
export function relayFromApi(state: NodeKernelState, message: HttpMessage, context: Context): Relayed {
  const call = state.apiCalls?.get(message.id);
  if (call === undefined) return { state, packets: [] };
  const isResponse = message.kind === 'response';
  if (isResponse && opensStream(message)) cancel(message.id, call, context);
  const { table, packets } = reply(
    state.sockets,
    call,
    isResponse ? payloadOf(message, call.path) : null,
    context,
  );
  return { state: { ...state, sockets: table, apiCalls: state.apiCalls?.without(message.id) }, packets };
}

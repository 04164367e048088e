/**
 * Connects a port-forward stream to localhost in a Pod's network namespace. Models containerd's
 * sandbox_portforward_linux.go and the streaming server's portforward/httpstream.go.
 */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { requestFromText, textOfResponse, withTextBody } from '../../os/http-servers/message-text.ts';
import type { Context } from '../../sim/part.ts';
import type { Payload } from '../../wires/packet.ts';
import { describeForwarded, type ForwardedReply, type ForwardedRequest } from '../../wires/port-forward.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { isWebResponse, requestPayload } from '../../wires/web.ts';
import { answer, answerDone, answerError } from './answers.ts';
import { addressOf } from './container-env.ts';
import type { Call, ForwardedConnection, Reply, RuntimeState, Sandbox } from './types.ts';

/** Opens the stream. */
export function portForward(
  state: RuntimeState,
  { sandbox: id }: Call<'PortForward'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const sandbox = state.sandboxes.get(id);
  if (state.kernel === '')
    answerError(context, reply, 'Unimplemented', 'the Pod network is not simulated in this cluster');
  else if (sandbox?.value === 'Ready') answerDone(context, reply, 600);
  else answerError(context, reply, 'Unknown', 'sandbox container is not running');
  return state;
}

function respond(reply: Reply, forwarded: ForwardedReply, context: Context): void {
  answer(context, reply, { method: 'PortForwardData', id: reply.id, forwarded });
}

function fail({ reply, sandbox, forwarded }: ForwardedConnection, why: string, context: Context): void {
  const error = `error forwarding port ${forwarded.port} to pod ${sandbox}, uid : ${why}`;
  respond(reply, { connection: forwarded.connection, data: '', error }, context);
}

function payloadOf({ data, port }: ForwardedRequest): Payload | null {
  if (typeof data !== 'string') return requestPayload(data);
  if (data === '') return null;
  const request = requestFromText(data, `localhost:${port}`);
  // Without the version, `GET key` is a Redis command.
  if (request === undefined || !/^.* HTTP\/\d/.test(data)) return { ...describeForwarded(data), body: data };
  return requestPayload({ ...request, headers: request.headers.filter(([name]) => !/^host$/i.test(name)) });
}

function syscall(state: RuntimeState, body: Syscall, verb: string, label: string, context: Context): void {
  context.send({ to: state.kernel, wire: 'syscall', verb, label, body, role: 'event' });
}

/** One connection on the stream. */
export function forwardData(
  state: RuntimeState,
  { sandbox: id, forwarded }: Call<'PortForwardData'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const connection = { reply, sandbox: id, forwarded };
  const sandbox = state.sandboxes.get(id);
  if (sandbox?.value !== 'Ready') {
    const why = sandbox
      ? `network namespace for sandbox "${id}" is closed`
      : `failed to find sandbox "${id}" in store: not found`;
    fail(connection, why, context);
    return state;
  }
  const address = addressOf(sandbox);
  const socket = `port-forward/${reply.exchange}`;
  const payload = payloadOf(forwarded);
  const to = { address, port: forwarded.port };
  const body: Syscall = { call: 'connect', socket, protocol: 'tcp', address, to, payload, isLoopback: true };
  syscall(state, body, payload?.verb ?? 'connect', payload?.label ?? `localhost:${to.port}`, context);
  return { ...state, forwards: (state.forwards ?? SortedMap.empty()).with(socket, connection) };
}

function namespacePathOf(id: string, sandbox: Sandbox | undefined): string {
  if (sandbox?.hostNetwork) return 'host';
  return `/var/run/netns/cni-${id.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')}`;
}

function errorOf(
  state: RuntimeState,
  { sandbox, forwarded }: ForwardedConnection,
  isRefused: boolean,
): string {
  const { port } = forwarded;
  const refused = 'connect: connection refused';
  const why = isRefused
    ? `failed to connect to localhost:${port} inside namespace "${sandbox}", IPv4: dial tcp4 127.0.0.1:${port}: ${refused} IPv6 dial tcp6 [::1]:${port}: ${refused} `
    : `read tcp4 127.0.0.1:${port}: read: connection reset by peer`;
  const path = namespacePathOf(sandbox, state.sandboxes.get(sandbox));
  return `failed to execute portforward in network namespace "${path}": ${why}`;
}

function dataOf(event: SocketEvent, isText: boolean): ForwardedReply['data'] {
  const body = event.event === 'data' ? event.payload.body : '';
  if (!isWebResponse(body)) return typeof body === 'string' ? body : '';
  return isText ? textOfResponse(withTextBody(body)) : withTextBody(body);
}

/** The kernel reports the reply to a forwarded connection, or its end. */
export function onForwardedSocket(state: RuntimeState, event: SocketEvent, context: Context): RuntimeState {
  const { socket } = event;
  const connection = state.forwards?.get(socket);
  if (connection === undefined) return state;
  const { reply, forwarded } = connection;
  if (event.event === 'failed')
    fail(connection, errorOf(state, connection, event.why === 'ECONNREFUSED'), context);
  else {
    const data = dataOf(event, typeof forwarded.data === 'string');
    respond(reply, { connection: forwarded.connection, data }, context);
  }
  if (event.event === 'data' && !event.ended) syscall(state, { call: 'close', socket }, 'close', '', context);
  return { ...state, forwards: state.forwards?.without(socket) };
}

/** A program in a container that answers HTTP: what it asks of the kernel below. */
import type { Context, Delivery } from '../../sim/part.ts';
import type { ProgramEnvironment } from '../../wires/program.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { isWebRequest, responsePayload, type WebRequest, type WebResponse } from '../../wires/web.ts';

type ServerEnvironment = Pick<ProgramEnvironment, 'kernel' | 'address'>;

function sendSyscall(
  { kernel }: ServerEnvironment,
  body: Syscall,
  verb: string,
  label: string,
  context: Context,
  exchange = 0,
): void {
  context.send({ to: kernel, wire: 'syscall', verb, label, body, role: 'event', exchange });
}

export function listenWeb(place: ServerEnvironment, port: number, context: Context): void {
  const { address } = place;
  sendSyscall(place, { call: 'listen', protocol: 'tcp', address, port }, 'listen', `:${port}`, context);
}

export function unlistenWeb(place: ServerEnvironment, context: Context): void {
  sendSyscall(place, { call: 'unlisten' }, 'close', 'listeners', context);
}

export interface IncomingWebRequest {
  readonly request: WebRequest;
  readonly socket: string;
  readonly exchange: number;
}

/** A request that has come in; null for all else. */
export function incomingRequestOf(delivery: Delivery): IncomingWebRequest | null {
  if (delivery.kind !== 'message' || delivery.wire !== 'syscall') return null;
  const event = delivery.body as SocketEvent;
  if (event.event !== 'data' || !isWebRequest(event.payload.body)) return null;
  return { request: event.payload.body, socket: event.socket, exchange: delivery.exchange };
}

/** The connection stays open, unless the client wants no more. */
export function answerWeb(
  place: ServerEnvironment,
  { request, socket, exchange }: IncomingWebRequest,
  response: WebResponse,
  context: Context,
): void {
  const ends = request.headers.some(
    ([name, value]) => name.toLowerCase() === 'connection' && value.toLowerCase() === 'close',
  );
  const payload = responsePayload(response, request.path);
  sendSyscall(place, { call: 'send', socket, payload, ends }, payload.verb, payload.label, context, exchange);
}

/** The HTTP side of an upgrade to WebSocket or SPDY. */
import { type IncomingMessage, STATUS_CODES } from 'node:http';
import { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { HttpMessage } from '../../../engine/world/world.ts';
import { plainError } from '../../../kube/api/status.ts';

/** The arguments of Node's `upgrade` event. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  readonly head: Buffer;
}

export const CONNECTION_LOST = plainError('the connection to the cluster broke');

/** Answers an upgrade request with a plain HTTP error and closes the connection. */
export function refuseUpgrade(socket: Duplex, code: number, status: unknown): void {
  if (!socket.writable) return;
  const body = `${JSON.stringify(status)}\n`;
  socket.once('finish', () => socket.destroy());
  socket.end(
    `HTTP/1.1 ${code} ${STATUS_CODES[code] ?? 'Error'}\r\nContent-Type: application/json\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
  );
}

/** The code and body of an error response or a broken connection; undefined for any other message. */
export function failureOf(
  message: HttpMessage | null,
): { readonly code: number; readonly body: unknown } | undefined {
  if (message === null) return { code: 500, body: CONNECTION_LOST };
  return message.kind === 'response' && message.code >= 400 ? message : undefined;
}

export const isSpdy = ({ request }: Upgrade): boolean =>
  request.headers.upgrade?.toUpperCase() === 'SPDY/3.1';

/** The first of `supported` that the client offers. */
export function negotiate(upgrade: Upgrade, supported: readonly string[]): string | undefined {
  const { headers } = upgrade.request;
  if (!isSpdy(upgrade) && headers.upgrade?.toLowerCase() !== 'websocket') return undefined;
  const list = headers[isSpdy(upgrade) ? 'x-stream-protocol-version' : 'sec-websocket-protocol'];
  const offered = new Set(String(list).split(/ *, */));
  return supported.find((protocol) => offered.has(protocol));
}

/** Completes the handshake, after which the socket carries SPDY frames. */
export function acceptSpdy({ socket, head }: Upgrade, protocol: string): Duplex {
  socket.write(
    'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n' +
      `X-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
  );
  socket.unshift(head);
  return socket;
}

/** Completes the handshake. If it is invalid, `ws` answers with an error and `onOpen` is not called. */
export function acceptWebSocket(
  { request, socket, head }: Upgrade,
  protocol: string,
  onOpen: (webSocket: WebSocket) => void,
): void {
  const server = new WebSocketServer({ noServer: true, clientTracking: false, maxPayload: 4 * 1024 * 1024 });
  // `ws` would reject kubectl's "SPDY/3.1+portforward.k8s.io", because the RFC allows no slash.
  delete request.headers['sec-websocket-protocol'];
  server.on('headers', (headers) => headers.push(`Sec-WebSocket-Protocol: ${protocol}`));
  server.handleUpgrade(request, socket, head, (webSocket) => {
    webSocket.on('error', () => webSocket.terminate());
    onOpen(webSocket);
  });
}

/** One of the streams that share a connection. The transport `push`es what arrives for it. */
export function createChannel(send: (bytes: Buffer) => void, end: () => void = () => {}): Duplex {
  const channel = new Duplex({
    read: () => {},
    write: (bytes: Buffer, _, done) => {
      send(bytes);
      done();
    },
    final: (done) => {
      end();
      done();
    },
  });
  // A write after the client has left is not an error of the server.
  return channel.on('error', () => {});
}

const CLOSE_SIGNAL = 255;

/** The channel protocol (channel.k8s.io): the first byte of each WebSocket message is its channel's number. */
export function channelsOf(webSocket: WebSocket, count: number): readonly Duplex[] {
  const channels = Array.from({ length: count }, (_, number) =>
    createChannel((bytes) => webSocket.send(Buffer.concat([Buffer.of(number), bytes]))),
  );
  webSocket.on('message', (message: Buffer) => {
    const [number = -1, closed = -1] = message;
    if (number === CLOSE_SIGNAL) channels[closed]?.push(null);
    else channels[number]?.push(message.subarray(1));
  });
  return channels;
}

/** `portforward`: turns the client's streams into connections on a tunnel; see engine/wires/port-forward.ts. */
import { randomUUID } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket } from 'ws';
import { badRequest } from '../../../kube/api/status.ts';
import { PORT_HEADER, TUNNEL_HEADER } from '../../../protocol/external-client.ts';
import type { Api, ApiRequest } from '../api.ts';
import { forwardConnection } from './forwarded-connection.ts';
import { serveSpdy } from './spdy.ts';
import {
  acceptSpdy,
  acceptWebSocket,
  channelsOf,
  failureOf,
  isSpdy,
  refuseUpgrade,
  type Upgrade,
} from './upgrade.ts';

const SPDY = 'portforward.k8s.io';
const SPDY_OVER_WEBSOCKET = `SPDY/3.1+${SPDY}`;
const CHANNELS = 'v4.channel.k8s.io';
export const PORT_FORWARD_PROTOCOLS = [SPDY, SPDY_OVER_WEBSOCKET, CHANNELS];

/** Serves one connection to a port of the Pod. */
type Forward = (port: number, data: Duplex, errors: Duplex) => void;

const isPort = (port: number) => Number.isInteger(port) && port > 0 && port < 65_536;

/** For each local connection, client-go opens an error stream and a data stream with the same request ID. */
function forwardStreams(connection: Duplex, forward: Forward): void {
  const unpaired = new Map<string, Duplex>();
  serveSpdy(connection, (headers, stream) => {
    const id = headers.get('requestid') ?? '';
    const other = unpaired.get(id);
    if (other === undefined) return void unpaired.set(id, stream);
    unpaired.delete(id);
    const [data, errors] = headers.get('streamtype') === 'data' ? [stream, other] : [other, stream];
    const port = Number(headers.get('port'));
    if (isPort(port)) return forward(port, data, errors);
    errors.end(`unable to parse ${JSON.stringify(headers.get('port') ?? '')} as a port`);
    data.end();
  });
}

/** One connection for each port, on a data channel and an error channel that both begin with the port's number. */
function forwardChannels(webSocket: WebSocket, ports: readonly number[], forward: Forward): void {
  const channels = channelsOf(webSocket, 2 * ports.length);
  let open = ports.length;
  for (const [i, port] of ports.entries()) {
    const [data, errors] = channels.slice(2 * i) as [Duplex, Duplex];
    for (const channel of [data, errors]) channel.write(Buffer.of(port & 0xff, port >> 8));
    errors.on('finish', () => {
      open -= 1;
      if (open === 0) webSocket.close(1000);
    });
    webSocket.on('close', () => data.destroy());
    forward(port, data, errors);
  }
}

export function servePortForward(api: Api, request: ApiRequest, upgrade: Upgrade, protocol: string): void {
  const { socket } = upgrade;
  const query = new URLSearchParams(request.uri.split('?')[1]);
  const ports = query.getAll('ports').flatMap((list) => list.split(',').map(Number));
  if (protocol === CHANNELS && (ports.length === 0 || ports.length > 127 || !ports.every(isPort)))
    return refuseUpgrade(socket, 400, badRequest('query parameter "ports" must list ports from 1 to 65535'));
  const headers = [...request.headers, [TUNNEL_HEADER, randomUUID()] as const];

  const forward: Forward = (port, data, errors) =>
    forwardConnection(data, errors, (body, listener) =>
      api.ask({ ...request, headers: [...headers, [PORT_HEADER, String(port)]], body }, listener),
    );

  const accept = () => {
    if (isSpdy(upgrade)) return forwardStreams(acceptSpdy(upgrade, protocol), forward);
    acceptWebSocket(upgrade, protocol, (webSocket) => {
      if (protocol === CHANNELS) forwardChannels(webSocket, ports, forward);
      else forwardStreams(createWebSocketStream(webSocket), forward);
    });
  };

  let isOpen = false;
  api.ask({ ...request, headers }, (message) => {
    const failure = failureOf(message);
    if (isOpen) socket.destroy();
    else if (failure !== undefined) refuseUpgrade(socket, failure.code, failure.body);
    else {
      isOpen = true;
      accept();
    }
  });
}

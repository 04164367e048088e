/** Clients for an endpoint that a test has opened. Node's own `fetch` cannot be given a CA. */
import { request, type RequestOptions } from 'node:https';
import { Readable } from 'node:stream';
import { WebSocket } from 'ws';
import type { Access } from '../access/guard.ts';
import type { ApiServer } from '../api-server.ts';

export interface FetchOptions
  extends Pick<RequestOptions, 'method' | 'signal' | 'servername' | 'cert' | 'key'> {
  readonly headers?: Readonly<Record<string, string>>;
  /** Anything but a string is sent as JSON. */
  readonly body?: unknown;
  /** The default is the administrator's; null sends none. */
  readonly token?: string | null;
}

/** What a client takes from the kubeconfig. */
function optionsOf({ tls }: Access, { token = tls?.adminToken, body, headers, ...rest }: FetchOptions) {
  return {
    ca: tls?.authority ?? '',
    servername: tls?.serverName ?? '',
    ...rest,
    headers: {
      ...(token ? { authorization: `Bearer ${token}` } : {}),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      ...headers,
    },
  };
}

export function fetchFrom(
  { access }: ApiServer,
  path: string,
  options: FetchOptions = {},
): Promise<Response> {
  const { body } = options;
  const method = body === undefined ? 'GET' : 'POST';
  return new Promise((resolve, reject) => {
    request(access.url + path, { method, agent: false, ...optionsOf(access, options) }, (response) => {
      const headers = Object.entries(response.headers).map(([name, value]): [string, string] => [
        name,
        String(value),
      ]);
      resolve(
        new Response(Readable.toWeb(response) as ReadableStream, {
          status: response.statusCode ?? 0,
          headers,
        }),
      );
    })
      .on('error', reject)
      .end(typeof body === 'string' ? body : JSON.stringify(body));
  });
}

export function webSocketTo(
  { access }: ApiServer,
  path: string,
  protocol: string,
  token?: string,
): WebSocket {
  return new WebSocket(access.url + path, protocol, optionsOf(access, token === undefined ? {} : { token }));
}

export function closeEndpoint({ server }: Pick<ApiServer, 'server'>): void {
  server.closeAllConnections();
  server.close();
}

/** An HTTP server on which a failure ends one connection, never the process. */
import { createServer, type IncomingMessage, type Server, ServerResponse } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import type { Duplex } from 'node:stream';

type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void> | void;
type UpgradeHandler = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
type Connection = ServerResponse | Duplex;

/** Like `createServer`, but survives socket errors and handlers that throw or reject. */
export function createGuardedServer(
  onRequest: RequestHandler,
  onUpgrade?: UpgradeHandler,
  tls?: ServerOptions,
): Server {
  const server: Server = tls === undefined ? createServer() : createTlsServer(tls);
  server.on('request', (request, response) => {
    response.on('error', () => response.destroy());
    const handle = async () => await onRequest(request, response);
    handle().catch((error: unknown) => {
      // A client that disconnects in the middle of its body is routine and not worth a log entry.
      if (error === request.errored) response.destroy();
      else fail(response, error);
    });
  });
  if (onUpgrade !== undefined)
    server.on('upgrade', (request, socket, head) => {
      // Node removes its own error listener from a socket before it hands it over.
      socket.on('error', () => socket.destroy());
      guarded(socket, onUpgrade)(request, socket, head);
    });
  // Errors before this point, such as a port in use, belong to the caller of `listen`.
  server.once('listening', () => server.on('error', logError));
  return server;
}

/** Wraps a callback that runs after its handler has returned: if it throws, only `connection` fails. */
export function guarded<Args extends readonly unknown[]>(
  connection: Connection,
  callback: (...args: Args) => void,
): (...args: Args) => void {
  return (...args) => {
    try {
      callback(...args);
    } catch (error) {
      fail(connection, error);
    }
  };
}

function fail(connection: Connection, error: unknown): void {
  logError(error);
  if (connection instanceof ServerResponse && !connection.headersSent) {
    for (const name of connection.getHeaderNames()) connection.removeHeader(name);
    sendText(connection, 500, 'internal error; see the output of the server');
  } else connection.destroy();
}

export function logError(error: unknown): void {
  console.error('kube-orrery: internal error:', error);
}

export function sendText(response: ServerResponse, code: number, text: string): void {
  response.writeHead(code, { 'content-type': 'text/plain' }).end(`${text}\n`);
}

/** The decoded path and the query of a request, or undefined if its URL is malformed. */
export function parseTarget(
  request: IncomingMessage,
): { readonly path: string; readonly query: URLSearchParams } | undefined {
  const target = request.url ?? '/';
  try {
    // Resolving against a base URL would read a path that starts with `//` as a host name.
    const url = new URL(target.startsWith('/') ? `http://localhost${target}` : target);
    const path = decodeURIComponent(url.pathname);
    return path.includes('\0') ? undefined : { path, query: url.searchParams };
  } catch {
    return undefined;
  }
}

/** The whole body, or undefined when it is too large. */
export async function readBody(request: IncomingMessage, bytesMax: number): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    size += (chunk as Buffer).length;
    if (size > bytesMax) break;
    chunks.push(chunk as Buffer);
  }
  // Discard the rest, or the next request on this connection would never be read.
  request.resume();
  return size > bytesMax ? undefined : Buffer.concat(chunks);
}

/** Exposes kube-apiserver over plain HTTP on 127.0.0.1, under a secret path that only the kubeconfig knows. */
import { randomBytes } from 'node:crypto';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { HttpMessage } from '../../engine/world/world.ts';
import { badRequest, requestEntityTooLarge } from '../../kube/api/status.ts';
import type { ExternalRequest } from '../../protocol/external-client.ts';
import { bodyText, streamText, wantsPretty } from './response-body.ts';
import { refuseUpgrade, serveStreams, supportsStreamProtocol } from './exec-streams.ts';
import { createGuardedServer, guarded, sendText } from './http-server.ts';
import { readProtobuf } from './protobuf/read-protobuf.ts';

/** etcd takes no request above 1.5 MiB; kube-apiserver reads up to 3 MiB. */
const BODY_BYTES_MAX = 3 * 1024 * 1024;
const HOP_BY_HOP = new Set([
  'connection',
  'content-length',
  'host',
  'keep-alive',
  'transfer-encoding',
  'accept-encoding',
]);

/** Takes what is said to one request, message by message; null: the connection to kube-apiserver broke. */
export type Listener = (message: HttpMessage | null) => void;

/** The world behind the door: one in this process, or the one in the open tab. */
export interface Api {
  /** Asks kube-apiserver; gives back how to hang up. */
  readonly ask: (request: Omit<ExternalRequest, 'id'>, listener: Listener) => () => void;
}

export interface ApiServer {
  readonly server: Server;
  /** `http://127.0.0.1:PORT/SECRET` */
  readonly url: string;
}

/** Starts listening; `port` 0 picks a free port. */
export function openApi(api: Api, port: number): Promise<ApiServer> {
  const secret = `/${randomBytes(24).toString('base64url')}`;
  const server = createGuardedServer(
    (request, response) => receive(api, secret, request, response),
    (request, stream, head) => upgrade(api, secret, request, stream, head),
  );
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      const taken = typeof address === 'object' && address !== null ? address.port : port;
      resolve({ server, url: `http://127.0.0.1:${taken}${secret}` });
    });
  });
}

/** Whoever reaches a port of ours by another name (a page that had its own name point here) is not meant. */
export function hasLocalHostHeader({ headers }: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? '');
}

/**
 * Serves `exec` and `attach` over a WebSocket. Other upgrades, such as kubectl's SPDY fallback, are refused,
 * with the API server's own error if it has one.
 */
function upgrade(api: Api, secret: string, request: IncomingMessage, stream: Duplex, head: Buffer): void {
  const url = request.url ?? '/';
  if (!hasLocalHostHeader(request) || request.headers.origin !== undefined || !url.startsWith(`${secret}/`))
    return void stream.destroy();
  const uri = url.slice(secret.length);
  const [path = '', query = ''] = uri.split('?', 2);
  const headers = headersOf(request);
  const isExec = /\/(exec|attach)$/.test(path);
  if (isExec && supportsStreamProtocol(request))
    return serveStreams(
      { request, stream, head },
      {
        query: new URLSearchParams(query),
        isAttach: path.endsWith('/attach'),
        run: (stdin, listener) =>
          api.ask(
            { method: 'GET', uri, headers: [...headers, ['stdin', stdin]], body: '' },
            guarded(stream, listener),
          ),
      },
    );
  // Running `true` instead gets the API server's error, if any, without side effects.
  const asked = isExec ? uri.replaceAll(/command=[^&]*/g, 'command=true') : uri;
  const refuse: Listener = (message) => {
    const isRefusal = message?.kind === 'response' && message.code >= 400;
    refuseUpgrade(
      stream,
      isRefusal ? message.code : 400,
      isRefusal ? message.body : badRequest('streams are served over WebSocket only (v5.channel.k8s.io)'),
    );
  };
  const hangUp = api.ask({ method: 'GET', uri: asked, headers, body: '' }, guarded(stream, refuse));
  stream.on('close', guarded(stream, hangUp));
}

async function receive(
  api: Api,
  secret: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = request.url ?? '/';
  // Pages have no business here: they say where they come from, and kubectl does not.
  const isClient = hasLocalHostHeader(request) && request.headers.origin === undefined;
  if (!isClient || !(url === secret || url.startsWith(`${secret}/`))) {
    sendText(response, 404, 'there is no cluster at this address; use the kubeconfig');
    return;
  }
  const bytes = await readBody(request);
  if (bytes === undefined) {
    const refusal = requestEntityTooLarge(BODY_BYTES_MAX);
    response.writeHead(413, { 'content-type': 'application/json' }).end(`${JSON.stringify(refusal)}\n`);
    return;
  }
  const body = textOf(bytes, request.headers['content-type'] ?? '');
  const isPretty = wantsPretty(url, request.headers['user-agent'] ?? '');
  const hangUp = api.ask(
    {
      method: request.method ?? 'GET',
      uri: url.slice(secret.length) || '/',
      headers: headersOf(request),
      body,
    },
    guarded(response, (message) => write(response, message, isPretty)),
  );
  response.on('close', guarded(response, hangUp));
}

function headersOf({ rawHeaders }: IncomingMessage): readonly (readonly [string, string])[] {
  const headers: [string, string][] = [];
  for (let i = 0; i + 1 < rawHeaders.length; i += 2) {
    const name = (rawHeaders[i] as string).toLowerCase();
    if (!HOP_BY_HOP.has(name)) headers.push([name, rawHeaders[i + 1] as string]);
  }
  return headers;
}

/** Protobuf is told as the JSON that it means: an act of the world is text that people can read, and the page needs no decoder. */
function textOf(bytes: Buffer, contentType: string): string {
  if (!contentType.startsWith('application/vnd.kubernetes.protobuf')) return bytes.toString('utf8');
  try {
    return JSON.stringify(readProtobuf(bytes));
  } catch {
    // kube-apiserver says itself what it thinks of a body that it cannot read.
    return bytes.toString('utf8');
  }
}

/** The whole body, or undefined when it is too large. */
export async function readBody(
  request: IncomingMessage,
  bytesMax = BODY_BYTES_MAX,
): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += (chunk as Buffer).length;
    if (size > bytesMax) return undefined;
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}

/** Warnings can quote user input. Node rejects characters beyond Latin-1, so send UTF-8 bytes, as Go does. */
function headerValue(text: string): string {
  return Buffer.from(text).toString('latin1');
}

function write(response: ServerResponse, message: HttpMessage | null, isPretty: boolean): void {
  if (response.writableEnded) return;
  if (message === null) {
    response.destroy();
    return;
  }
  if (message.kind === 'stream') response.write(streamText(message));
  else if (message.kind === 'end') response.end();
  else if (message.kind === 'response') {
    const opens = message.code < 300 && message.body === null;
    for (const [name, value] of message.headers ?? []) response.setHeader(name, headerValue(value));
    if (message.warnings.length > 0)
      response.setHeader(
        'warning',
        message.warnings.map((text) => headerValue(`299 - ${JSON.stringify(text)}`)),
      );
    if (message.contentType !== '') response.setHeader('content-type', message.contentType);
    response.statusCode = message.code;
    if (opens) response.flushHeaders();
    // With a string body, Node would encode the headers as UTF-8 a second time.
    else response.end(message.code === 204 ? undefined : Buffer.from(bodyText(message, isPretty)));
  }
}

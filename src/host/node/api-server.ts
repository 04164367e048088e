/** Exposes kube-apiserver to real clients on a port of 127.0.0.1. */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { HttpMessage } from '../../engine/world/world.ts';
import { requestEntityTooLarge, type Status } from '../../kube/api/status.ts';
import {
  CERTIFICATE_HEADER,
  PORT_HEADER,
  STDIN_END_HEADER,
  TOKEN_ID_HEADER,
  TUNNEL_HEADER,
} from '../../protocol/external-client.ts';
import { type Access, createPathGuard, createTlsGuard, type Guard } from './access/guard.ts';
import type { Api, ApiRequest } from './api.ts';
import { createGuardedServer, guarded, readBody } from './http-server.ts';
import { readProtobuf } from './protobuf/read-protobuf.ts';
import { bodyText, streamText, wantsPretty } from './response-body.ts';
import { bytesOf } from './streams/bytes.ts';
import { serveUpgrade } from './streams/serve-upgrade.ts';
import { refuseUpgrade, type Upgrade } from './streams/upgrade.ts';

/** The limit of kube-apiserver. etcd's own is 1.5 MiB. */
const BODY_BYTES_MAX = 3 * 1024 * 1024;
const HOP_BY_HOP = ['connection', 'content-length', 'host', 'keep-alive', 'transfer-encoding'];
/** Only the endpoint sets these. Secrets must also stay out of the journal, which users share. */
const RESERVED = [
  'authorization',
  'stdin',
  STDIN_END_HEADER,
  CERTIFICATE_HEADER,
  TOKEN_ID_HEADER,
  TUNNEL_HEADER,
  PORT_HEADER,
];
const DROPPED_HEADERS = new Set([...HOP_BY_HOP, 'accept-encoding', ...RESERVED]);

export const PLAIN_HTTP_WARNING =
  'Warning: over plain HTTP, kubectl sends no credentials. It acts as the administrator even with --token.\n';

export interface ApiServer {
  readonly server: Server;
  readonly access: Access;
}

/** Starts listening; `port` 0 picks a free port. */
export async function openApi(api: Api, port: number, isPlainHttp = false): Promise<ApiServer> {
  const guard = isPlainHttp ? createPathGuard() : await createTlsGuard();
  const server = createGuardedServer(
    (request, response) => receive(api, guard, request, response),
    (request, socket, head) => upgrade(api, guard, { request, socket, head }),
    guard.serverOptions,
  );
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', resolve);
  });
  return { server, access: guard.accessAt((server.address() as AddressInfo).port) };
}

function upgrade(api: Api, guard: Guard, connection: Upgrade): void {
  const { request, socket } = connection;
  const verdict = guard.check(request);
  if ('refusal' in verdict) return refuseUpgrade(socket, verdict.refusal.code, verdict.refusal);
  const headers = [...headersOf(request), ...verdict.identity];
  serveUpgrade(api, { method: request.method ?? 'GET', uri: verdict.uri, headers, body: '' }, connection);
}

async function receive(
  api: Api,
  guard: Guard,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const verdict = guard.check(request);
  if ('refusal' in verdict) return refuse(response, verdict.refusal, verdict.warning);
  const bytes = await readBody(request, BODY_BYTES_MAX);
  if (bytes === undefined) return refuse(response, requestEntityTooLarge(BODY_BYTES_MAX));
  const { uri, identity } = verdict;
  const body = textOf(bytes, request.headers['content-type'] ?? '');
  const isPretty = wantsPretty(uri, request.headers['user-agent'] ?? '');
  const cancel = api.ask(
    { method: request.method ?? 'GET', uri, headers: [...headersOf(request), ...identity], body },
    guarded(response, (message) => write(response, message, isPretty)),
  );
  response.on('close', guarded(response, cancel));
}

function refuse(response: ServerResponse, body: Status, warning?: string): void {
  const warnings = warning === undefined ? [] : [warning];
  write(
    response,
    { kind: 'response', id: 0, code: body.code, contentType: 'application/json', warnings, body },
    false,
  );
}

function headersOf({ rawHeaders }: IncomingMessage): ApiRequest['headers'] {
  const headers: [string, string][] = [];
  for (let i = 0; i + 1 < rawHeaders.length; i += 2) {
    const name = (rawHeaders[i] as string).toLowerCase();
    if (!DROPPED_HEADERS.has(name)) headers.push([name, rawHeaders[i + 1] as string]);
  }
  return headers;
}

/** Protobuf is converted to JSON, so that the journal is readable and the page needs no decoder. */
function textOf(bytes: Buffer, contentType: string): string {
  if (!contentType.startsWith('application/vnd.kubernetes.protobuf')) return bytes.toString('utf8');
  try {
    return JSON.stringify(readProtobuf(bytes));
  } catch {
    // kube-apiserver reports the malformed body.
    return bytes.toString('utf8');
  }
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
  if (message.kind === 'stream') response.write(bytesOf(streamText(message)));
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
    else response.end(message.code === 204 ? undefined : bytesOf(bodyText(message, isPretty)));
  }
}

/** Sends malformed requests to a server that a test has started. HTTP clients refuse to send most of them. */
import type { Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';

export interface RawRequest {
  readonly method?: string;
  readonly target: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Reset the connection after this long, instead of waiting for the server to close it. */
  readonly resetAfterInMs?: number;
}

export const WEBSOCKET_HEADERS = {
  connection: 'Upgrade',
  upgrade: 'websocket',
  'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==',
  'sec-websocket-version': '13',
  'sec-websocket-protocol': 'v5.channel.k8s.io',
};

/** Resolves to the status code, or to 0 if the connection closed without one. Each character is one byte. */
export function sendRaw(server: Server, request: RawRequest): Promise<number> {
  const { method = 'GET', target, body = '', resetAfterInMs } = request;
  const headers = {
    host: 'localhost',
    connection: 'close',
    'content-length': body.length,
    ...request.headers,
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  const { address, port } = server.address() as AddressInfo;
  return new Promise((resolve) => {
    let received = '';
    const socket = connect(port, address, () => {
      socket.write(`${method} ${target} HTTP/1.1\r\n${lines.join('')}\r\n${body}`, 'latin1');
      if (resetAfterInMs === undefined) return;
      const timer = setTimeout(() => socket.resetAndDestroy(), resetAfterInMs);
      socket.on('end', () => clearTimeout(timer));
    });
    socket.on('data', (chunk) => (received += chunk.toString('latin1')));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => resolve(Number(/^HTTP\/1\.1 (\d+)/.exec(received)?.[1] ?? 0)));
  });
}

const METHODS = ['GET', 'GET', 'GET', 'POST', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS', 'CONNECT'];
const FRAGMENTS = [
  ...'/ // /.. /%2e%2e \\ % %zz %00 %ff %E4%B8 %0d%0a ? # : @ [ * \xFF /__proto__ /constructor'.split(' '),
  ...'?watch=true ?limit=-1 ?labelSelector=%28 ?fieldSelector=%3D ?continue=% &x=%'.split(' '),
  `/${'a'.repeat(300)}`,
];
const BODIES = [
  '',
  '',
  '{',
  'null',
  '[]',
  '{}',
  '{"metadata":7}',
  '[{"op":1}]',
  'k8s\0\xFF',
  '\x82\xFF\xFF\0',
];
const HEADERS: readonly Readonly<Record<string, string>>[] = [
  {},
  ...['', '[', 'localhost:99999', 'a b'].map((host) => ({ host })),
  ...['null', 'http://localhost'].map((origin) => ({ origin })),
  ...['json', 'yaml', 'json-patch+json', 'apply-patch+yaml', 'vnd.kubernetes.protobuf'].map((type) => ({
    'content-type': `application/${type}`,
  })),
  { accept: ';;=,' },
  { 'content-length': '9999' },
  { 'transfer-encoding': 'chunked' },
  { expect: '100-continue' },
  { connection: 'Upgrade', upgrade: 'SPDY/3.1' },
  WEBSOCKET_HEADERS,
  { ...WEBSOCKET_HEADERS, 'sec-websocket-key': '' },
];

/** Sends `count` seeded random requests whose targets start with one of `prefixes`. Returns the status codes. */
export async function sendRandom(
  server: Server,
  seed: number,
  count: number,
  prefixes: readonly string[],
): Promise<ReadonlySet<number>> {
  let state = seed;
  const pick = <T>(choices: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length] as T;
  };
  const requests = Array.from({ length: count }, () => ({
    method: pick(METHODS),
    target: pick(prefixes) + Array.from({ length: pick([0, 1, 1, 2, 3]) }, () => pick(FRAGMENTS)).join(''),
    headers: { ...pick(HEADERS), ...pick(HEADERS) },
    body: pick(BODIES),
    resetAfterInMs: pick([0, 5, 100, 100]),
  }));
  const codes = new Set<number>();
  const worker = async (): Promise<void> => {
    for (let next = requests.pop(); next !== undefined; next = requests.pop())
      codes.add(await sendRaw(server, next));
  };
  await Promise.all(Array.from({ length: 8 }, worker));
  return codes;
}

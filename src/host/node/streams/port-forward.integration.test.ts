/** The channel protocol, which client libraries use. tests/integration/real-clients covers kubectl's SPDY. */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { LIMITS } from '../../../base/limits.ts';
import { type ApiServer, openApi } from '../api-server.ts';
import { Cluster } from '../cluster.ts';
import { closeEndpoint, fetchFrom, webSocketTo } from '../testing/endpoint.ts';

const PODS = '/api/v1/namespaces/default/pods';
const GET = 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n';
const PATIENTLY = { timeout: 60_000 };

let cluster: Cluster;
let api: ApiServer;
/** The bodies that the cluster received. */
const sent: string[] = [];

beforeAll(async () => {
  cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  const ask: Cluster['ask'] = (request, listener) => {
    sent.push(request.body);
    return cluster.ask(request, listener);
  };
  api = await openApi({ ask }, 0);
  const containers = [
    { name: 'web', image: 'nginx:1.27' },
    { name: 'cache', image: 'redis:7' },
  ];
  await fetchFrom(api, PODS, { body: { metadata: { name: 'web' }, spec: { containers } } });
  cluster.advance(40_000_000);
});

afterAll(() => {
  cluster.close();
  closeEndpoint(api);
});

const dial = (target: string, token?: string) =>
  webSocketTo(api, `${PODS}/${target}`, 'v4.channel.k8s.io', token);

async function connect(port: number) {
  const socket = dial(`web/portforward?ports=${port}`);
  onTestFinished(() => socket.terminate());
  const channels = ['', ''];
  socket.on('message', (message: Buffer) => (channels[message[0] ?? 0] += message.toString('latin1', 1)));
  const closed = once(socket, 'close');
  await once(socket, 'open');
  return {
    channels,
    closed,
    send: (text: string) => socket.send(Buffer.from(`\0${text}`)),
    statuses: () => Array.from(channels[0]?.matchAll(/HTTP\/1\.1 (\d+)/g) ?? [], ([, code]) => code),
  };
}

test('both channels start with the port, and pipelined requests are answered in order', async () => {
  const { send, channels, closed, statuses } = await connect(80);
  send(`${GET}GET /missing HTTP/1.1\r\nHo`);
  send('st: localhost\r\nConnection: close\r\n\r\n');
  await closed;
  expect(statuses()).toEqual(['200', '404']);
  expect(channels[0]).toMatch(/^P\0HTTP.*Welcome to nginx!/s);
  expect(channels[1]).toBe('P\0');
});

test('a chunked body is sent as one message, after 100 Continue', async () => {
  const { send, statuses } = await connect(80);
  send('POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n');
  await vi.waitFor(() => expect(statuses()).toEqual(['100']), PATIENTLY);
  send('3\r\nhé\r\n');
  send('3\r\nllo\r\n0\r\n\r\n');
  await vi.waitFor(() => expect(statuses()).toEqual(['100', '405']), PATIENTLY);
  expect(sent).toContain('POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 6\r\n\r\nhéllo');
});

test('a body above the limit and a malformed request get an error', async () => {
  const large = await connect(80);
  const size = LIMITS.fileSizeInBytes + 1;
  large.send(`POST / HTTP/1.1\r\nContent-Length: ${size}\r\n\r\n${'a'.repeat(size)}`);
  await large.closed;
  expect(large.channels[0]).toMatch(/413.*Kube Orrery's limit/s);
  const malformed = await connect(80);
  malformed.send('GET / HTTP/1.1\r\nno colon\r\n\r\n');
  await malformed.closed;
  expect(malformed.statuses()).toEqual(['400']);
});

test('another protocol is passed on as it is', async () => {
  const { send, channels } = await connect(6379);
  send('PING\r\n');
  await vi.waitFor(() => expect(channels[0]).toContain('+PONG\r\n'), PATIENTLY);
});

test('a closed port is reported even if the client sends nothing', async () => {
  const { channels, closed } = await connect(81);
  await closed;
  expect(channels[1]).toContain('127.0.0.1:81: connect: connection refused');
});

test('errors of the API server refuse the upgrade', async () => {
  const statusOf = async (target: string, token?: string) => {
    const [, response] = (await once(dial(target, token), 'unexpected-response')) as [
      unknown,
      IncomingMessage,
    ];
    return response.resume().statusCode;
  };
  expect(await statusOf('nope/portforward?ports=80')).toBe(404);
  expect(await statusOf('web/portforward?ports=80', 'nonsense')).toBe(401);
  expect(await statusOf('web/portforward?ports=65536')).toBe(400);
});

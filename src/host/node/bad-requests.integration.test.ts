/** No request may end the process. Vitest fails the run on any uncaught exception or unhandled rejection. */
import type { Server } from 'node:http';
import { afterEach, beforeEach, expect, type MockInstance, onTestFinished, test, vi } from 'vitest';
import { openApi } from './api-server.ts';
import type { Api } from './api.ts';
import { Cluster } from './cluster.ts';
import { createGuardedServer } from './http-server.ts';
import { TabBridge } from './tab/tab-bridge.ts';
import { sendRandom, sendRaw, WEBSOCKET_HEADERS } from './testing/raw-requests.ts';

const PODS = '/api/v1/namespaces/default/pods';
const EXEC = `${PODS}/a/exec?command=sh&stdin=true`;
let logged: MockInstance;

beforeEach(() => {
  logged = vi.spyOn(console, 'error').mockImplementation(() => {});
});
afterEach(() => logged.mockRestore());

function closeAfterTest(server: Server): void {
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
}

/** Without TLS, so that a test can reset the TCP connection. The handlers are the same. */
async function start(api: Api) {
  const { server, access } = await openApi(api, 0, true);
  const { url } = access;
  closeAfterTest(server);
  return { server, url, secret: new URL(url).pathname };
}

function newCluster(): Cluster {
  const cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  onTestFinished(() => cluster.close());
  return cluster;
}

function explode(): never {
  throw new Error('planted');
}

test('a handler that throws or rejects fails only its own request', async () => {
  const server = createGuardedServer((request, response) => {
    if (request.url === '/reject') return Promise.reject(new Error('planted'));
    if (request.url === '/late') response.flushHeaders();
    return request.url === '/' ? void response.end() : explode();
  }, explode);
  closeAfterTest(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  expect(await sendRaw(server, { target: '/throw' })).toBe(500);
  expect(await sendRaw(server, { target: '/reject' })).toBe(500);
  await sendRaw(server, { target: '/late' });
  expect(await sendRaw(server, { target: '/', headers: WEBSOCKET_HEADERS })).toBe(0);
  expect(await sendRaw(server, { target: '/' })).toBe(200);
  expect(logged).toHaveBeenCalledTimes(4);
});

test('a late response that is not valid HTTP becomes a 500', async () => {
  const { server, secret } = await start({
    ask: (_, listener) => {
      const message = {
        kind: 'response',
        id: 0,
        code: 200,
        warnings: [],
        body: {},
        contentType: 'a\nb',
      } as const;
      setImmediate(listener, message);
      return explode;
    },
  });
  expect(await sendRaw(server, { target: `${secret}/version` })).toBe(500);
  await vi.waitFor(() => expect(logged).toHaveBeenCalledTimes(2));
});

test('an exception in the engine disconnects open requests, and the cluster keeps serving', async () => {
  const cluster = newCluster();
  const { server, secret, url } = await start(cluster);
  const watch = await fetch(`${url}${PODS}?watch=true`);
  const run = vi.spyOn(cluster.timeline, 'run').mockImplementationOnce(explode);
  await expect(watch.text()).rejects.toThrow();
  run.mockRestore();
  expect(logged).toHaveBeenCalledOnce();
  expect(await sendRaw(server, { target: `${secret}${PODS}` })).toBe(200);
});

test('a warning that quotes non-ASCII input is sent as UTF-8', async () => {
  const { url } = await start(newCluster());
  const response = await fetch(`${url}/api/v1/namespaces/default/configmaps`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, 颜色: 1 }),
  });
  expect(response.status).toBe(201);
  expect(Buffer.from(response.headers.get('warning') ?? '', 'latin1').toString()).toContain('颜色');
});

test('bad upgrades and aborted bodies are refused without an internal error', async () => {
  const { server, secret } = await start(newCluster());
  const upgrade = (path: string, headers = {}, body = '') =>
    sendRaw(server, {
      target: secret + path,
      headers: { ...WEBSOCKET_HEADERS, 'content-length': '0', ...headers },
      body,
    });
  expect(await upgrade(`${PODS}?watch=true`)).toBe(400);
  expect(await upgrade(EXEC, { 'sec-websocket-key': 'short' })).toBe(400);
  expect(await upgrade(EXEC, { 'sec-websocket-version': '99' })).toBe(400);
  expect(await upgrade(EXEC, { host: '[' })).toBe(404);
  expect(await upgrade(EXEC, {}, '\xFF\xFF not a frame')).toBe(101);
  const spdy = { upgrade: 'SPDY/3.1', 'x-stream-protocol-version': 'v4.channel.k8s.io' };
  expect(await upgrade(EXEC, spdy, '\x80\x03\0\x01\0\0\0\x0Dnot zlib data')).toBe(101);
  expect(
    await upgrade(`${PODS}/a/portforward?ports=x`, { 'sec-websocket-protocol': 'v4.channel.k8s.io' }),
  ).toBe(400);
  const aborted = { method: 'POST', headers: { 'content-length': '99' }, body: '{', resetAfterInMs: 20 };
  expect(await sendRaw(server, { target: secret + PODS, ...aborted })).toBe(0);
  expect(await sendRaw(server, { target: secret + PODS })).toBe(200);
  expect(logged.mock.calls).toEqual([]);
});

test.each([
  ['a cluster', newCluster],
  ['a bridge without a page', () => new TabBridge(() => [])],
])('%s survives random requests', async (_, createApi) => {
  const { server, secret } = await start(createApi());
  const paths = ['', '/version', '/apis', '/openapi/v3', PODS, `${PODS}/a`, `${PODS}/a/log`, EXEC];
  const codes = await sendRandom(server, 1, 600, ['', ...paths.map((path) => secret + path)]);
  expect([...codes]).toEqual(expect.arrayContaining([200, 400, 404]));
  expect(await sendRaw(server, { target: `${secret}/version` })).toBe(200);
  expect(logged.mock.calls).toEqual([]);
});

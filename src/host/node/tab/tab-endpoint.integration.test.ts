import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ServerToTabMessage, TabToServerMessage } from '../../../protocol/external-client.ts';
import { type ApiServer, openApi } from '../api-server.ts';
import { createGuardedServer } from '../http-server.ts';
import { fetchFrom } from '../testing/endpoint.ts';
import { TabBridge } from './tab-bridge.ts';
import { TabEndpoint } from './tab-endpoint.ts';

let page: Server;
let api: ApiServer;
let origin: string;

beforeAll(async () => {
  const bridge = new TabBridge(() => [{ shell: 'sh', line: 'export KUBECONFIG=here' }]);
  const door = new TabEndpoint(bridge);
  page = createGuardedServer(async (request, response) => {
    if (!(await door.receive(request, response))) response.end('the page');
  });
  await new Promise<void>((done) => page.listen(0, '127.0.0.1', done));
  origin = `http://127.0.0.1:${(page.address() as AddressInfo).port}`;
  bridge.address = origin;
  api = await openApi(bridge, 0);
});

afterAll(() => {
  for (const server of [page, api.server]) {
    server.closeAllConnections();
    server.close();
  }
});

interface OpenTab {
  /** The next order of this kind. */
  readonly next: <K extends ServerToTabMessage['kind']>(
    kind: K,
  ) => Promise<Extract<ServerToTabMessage, { kind: K }>>;
  readonly say: (...words: readonly TabToServerMessage[]) => Promise<Response>;
  readonly close: () => void;
}

async function requestKey(): Promise<string> {
  const answer = await fetch(`${origin}/terminal/tab`, { method: 'POST', headers: { origin } });
  return ((await answer.json()) as { readonly tab: string }).tab;
}

/** What a page does, by hand. */
async function openTab(): Promise<OpenTab> {
  const tab = await requestKey();
  const ending = new AbortController();
  const orders = await fetch(`${origin}/terminal/orders?tab=${tab}`, { signal: ending.signal });
  const reader = (orders.body as ReadableStream<Uint8Array>).getReader();
  const decoder = new TextDecoder();
  let text = '';
  const next = async (): Promise<ServerToTabMessage> => {
    for (;;) {
      const end = text.indexOf('\n\n');
      if (end >= 0) {
        const order = JSON.parse(text.slice('data: '.length, end)) as ServerToTabMessage;
        text = text.slice(end + 2);
        return order;
      }
      const { value, done } = await reader.read();
      if (done) throw new Error('the orders have ended');
      text += decoder.decode(value, { stream: true });
    }
  };
  return {
    next: async (kind) => {
      for (;;) {
        const order = await next();
        if (order.kind === kind) return order as Extract<ServerToTabMessage, { kind: typeof kind }>;
      }
    },
    say: (...words) =>
      fetch(`${origin}/terminal/words?tab=${tab}`, {
        method: 'POST',
        headers: { origin },
        body: JSON.stringify(words),
      }),
    close: () => ending.abort(),
  };
}

const response = { kind: 'response', code: 200, contentType: 'application/json', warnings: [] } as const;
const PODS = '/api/v1/pods';

it('names the address to open while no page is open, and lets kubectl come so far that it repeats that', async () => {
  const refused = await fetchFrom(api, PODS);
  expect(refused.status).toBe(503);
  expect(await refused.json()).toMatchObject({
    kind: 'Status',
    reason: 'ServiceUnavailable',
    message: expect.stringContaining(origin) as string,
  });
  expect(await (await fetchFrom(api, '/version')).json()).toMatchObject({ gitVersion: 'v1.36.3' });
});

it('hands a request to the page and its answer back', async () => {
  const tab = await openTab();
  expect(await tab.next('welcome')).toEqual({
    kind: 'welcome',
    lines: [{ shell: 'sh', line: 'export KUBECONFIG=here' }],
  });
  const answer = fetchFrom(api, `${PODS}?limit=5`);
  const { call, request } = await tab.next('request');
  expect(request).toMatchObject({ method: 'GET', uri: `${PODS}?limit=5` });
  await tab.say({ call, message: { ...response, body: { kind: 'PodList' } } });
  expect(await (await answer).json()).toEqual({ kind: 'PodList' });
  tab.close();
});

it('ends a watch with 410 and an open question with its connection when the world is left', async () => {
  const tab = await openTab();
  const watch = fetchFrom(api, `${PODS}?watch=true`);
  const first = await tab.next('request');
  await tab.say({ call: first.call, message: { ...response, body: null } });
  const question = fetchFrom(api, PODS).then(
    () => 'answered',
    () => 'closed',
  );
  const second = await tab.next('request');
  await tab.say({ call: first.call, gone: true }, { call: second.call, gone: true });
  expect(JSON.parse(await (await watch).text())).toMatchObject({
    type: 'ERROR',
    object: { code: 410, reason: 'Expired' },
  });
  expect(await question).toBe('closed');
  tab.close();
});

it('tells the page when a client hangs up', async () => {
  const tab = await openTab();
  const client = new AbortController();
  const answer = fetchFrom(api, PODS, { signal: client.signal }).catch(() => undefined);
  const { call } = await tab.next('request');
  client.abort();
  await answer;
  expect(await tab.next('hang-up')).toEqual({ kind: 'hang-up', call });
  tab.close();
});

it('lets the tab answer that came last, and tells the other', async () => {
  const before = await openTab();
  const now = await openTab();
  await before.next('elsewhere');
  const answer = fetchFrom(api, PODS);
  const { call } = await now.next('request');
  await now.say({ call, message: { ...response, body: { kind: 'PodList' } } });
  expect((await answer).status).toBe(200);
  now.close();
});

it('speaks to no page but its own, and to nobody without a key', async () => {
  const knock = (headers: Record<string, string>) =>
    fetch(`${origin}/terminal/tab`, { method: 'POST', headers }).then(({ status }) => status);
  expect(await knock({ origin })).toBe(200);
  expect(await knock({ origin: 'http://localhost:1' })).toBe(403);
  expect(await knock({ origin: 'null' })).toBe(403);
  expect(await knock({})).toBe(403);
  expect((await fetch(`${origin}/terminal/orders?tab=`)).status).toBe(404);
  expect((await fetch(`${origin}/terminal/orders?tab=guess`)).status).toBe(404);
  const tab = await openTab();
  expect((await tab.say({ call: 1 } as unknown as TabToServerMessage)).status).toBe(400);
  tab.close();
});

it('accepts the keys of tabs that connect at the same time, each once, and forgets old ones', async () => {
  const keys: string[] = [];
  for (let i = 0; i < 100; i += 1) keys.push(await requestKey());
  const statuses: number[] = [];
  for (const key of [keys[98], keys[99], keys[98], keys[0]]) {
    const orders = await fetch(`${origin}/terminal/orders?tab=${key}`);
    statuses.push(orders.status);
    await orders.body?.cancel();
  }
  expect(statuses).toEqual([200, 200, 404, 404]);
});

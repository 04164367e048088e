import { readFileSync, statSync } from 'node:fs';
import { request } from 'node:http';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ApiServer, openApi } from './api-server.ts';
import { Cluster } from './cluster.ts';
import { writeKubeconfig } from './kubeconfig.ts';

let cluster: Cluster;
let api: ApiServer;

beforeAll(async () => {
  cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  api = await openApi(cluster, 0);
});

afterAll(() => {
  cluster.close();
  api.server.closeAllConnections();
  api.server.close();
});

const CONFIG_MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { k: '1' } };
const MAPS = '/api/v1/namespaces/default/configmaps';

async function post(path: string, body: unknown): Promise<Response> {
  return await fetch(`${api.url}${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
}

it('stores what is posted and gives it back', async () => {
  const created = await post(MAPS, CONFIG_MAP);
  expect(created.status).toBe(201);
  const read = await fetch(`${api.url}${MAPS}/a`);
  expect(await read.json()).toMatchObject({ kind: 'ConfigMap', data: { k: '1' } });
});

it('says what is wrong with a body that is no JSON', async () => {
  const refused = await post(MAPS, '{"kind": }');
  expect(refused.status).toBe(400);
  expect(((await refused.json()) as { message: string }).message).toContain(
    "json parse error: invalid character '}' looking for beginning of value",
  );
});

it('streams a watch until its time is over', async () => {
  const since = (
    (await (await fetch(`${api.url}${MAPS}`)).json()) as { metadata: { resourceVersion: string } }
  ).metadata;
  const watch = fetch(
    `${api.url}${MAPS}?watch=true&timeoutSeconds=1&resourceVersion=${since.resourceVersion}`,
  );
  await post(MAPS, { ...CONFIG_MAP, metadata: { name: 'b' } });
  const lines = (await (await watch).text()).trim().split('\n');
  expect(
    lines.map(
      (line) => (JSON.parse(line) as { object: { metadata: { name: string } } }).object.metadata.name,
    ),
  ).toEqual(['b']);
});

/** Node's fetch does not let a Host be chosen. */
function statusFor(headers: Record<string, string>, path: string): Promise<number> {
  const { hostname, port } = new URL(api.url);
  return new Promise((resolve, reject) => {
    request({ hostname, port, path, headers }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    })
      .on('error', reject)
      .end();
  });
}

it('answers nobody who does not know the path, comes from a page, or calls the machine by another name', async () => {
  const path = `${new URL(api.url).pathname}/version`;
  expect(await statusFor({}, path)).toBe(200);
  expect(await statusFor({}, '/version')).toBe(404);
  expect(await statusFor({ host: 'cluster.example' }, path)).toBe(404);
  expect(await statusFor({ origin: 'http://127.0.0.1:4173' }, path)).toBe(404);
});

it('writes a kubeconfig that only its owner may read', () => {
  const path = writeKubeconfig(api.url);
  expect(statSync(path).mode & 0o777).toBe(0o600);
  expect(readFileSync(path, 'utf8')).toContain(api.url);
});

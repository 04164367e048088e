import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ApiServer, openApi } from './api-server.ts';
import { Cluster } from './cluster.ts';
import { closeEndpoint, fetchFrom } from './testing/endpoint.ts';

let cluster: Cluster;
let api: ApiServer;

beforeAll(async () => {
  cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  api = await openApi(cluster, 0);
});

afterAll(() => {
  cluster.close();
  closeEndpoint(api);
});

const CONFIG_MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { k: '1' } };
const MAPS = '/api/v1/namespaces/default/configmaps';

const post = (path: string, body: unknown) => fetchFrom(api, path, { body });

it('stores what is posted and gives it back', async () => {
  const created = await post(MAPS, CONFIG_MAP);
  expect(created.status).toBe(201);
  const read = await fetchFrom(api, `${MAPS}/a`);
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
  const since = ((await (await fetchFrom(api, MAPS)).json()) as { metadata: { resourceVersion: string } })
    .metadata;
  const watch = fetchFrom(
    api,
    `${MAPS}?watch=true&timeoutSeconds=1&resourceVersion=${since.resourceVersion}`,
  );
  await post(MAPS, { ...CONFIG_MAP, metadata: { name: 'b' } });
  const lines = (await (await watch).text()).trim().split('\n');
  expect(
    lines.map(
      (line) => (JSON.parse(line) as { object: { metadata: { name: string } } }).object.metadata.name,
    ),
  ).toEqual(['b']);
});

it('sends the notice about a field that is not modelled as a Warning header', async () => {
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27' }], hostUsers: false };
  const created = await post('/api/v1/namespaces/default/pods', { metadata: { name: 'web' }, spec });
  expect(created.headers.get('warning')).toMatch(/^299 - ".*hostUsers/);
});

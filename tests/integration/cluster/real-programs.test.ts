/** The programs of docs/guide/real-programs.md, run against `serve`. Only the full run has the real kube-scheduler. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findServerProgram } from '../../../scripts/check/server-programs.ts';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { type ApiServer, openApi } from '../../../src/host/node/api-server.ts';
import { Cluster } from '../../../src/host/node/cluster.ts';
import { writeKubeconfig } from '../../../src/host/node/kubeconfig.ts';
import { closeEndpoint, fetchFrom } from '../../../src/host/node/testing/endpoint.ts';
import type { Event } from '../../../src/kube/types/event.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

const EXAMPLES = join(import.meta.dirname, '../../../docs/examples');
const CORE = '/api/v1/namespaces/default';
const SCHEDULER = IS_FULL_RUN ? findServerProgram('kube-scheduler') : undefined;

let cluster: Cluster;
let api: ApiServer;
let kubeconfig: string;
let directory: string;
let program: ChildProcess | undefined;
let output: string;

beforeEach(async () => {
  cluster = new Cluster({ preset: 'standard', seed: 42, speed: 10 });
  api = await openApi(cluster, 0);
  kubeconfig = writeKubeconfig(api.access);
  directory = mkdtempSync(join(tmpdir(), 'programs-'));
  output = '';
});

afterEach(({ task }) => {
  if (task.result?.state === 'fail') console.error(output);
  program?.kill();
  cluster.close();
  closeEndpoint(api);
  rmSync(directory, { recursive: true, force: true });
});

function start(command: string, ...words: readonly string[]): void {
  program = spawn(command, words, { env: { ...process.env, KUBECONFIG: kubeconfig } });
  for (const stream of [program.stdout, program.stderr])
    stream?.on('data', (piece) => (output += String(piece)));
}

const read = async <T>(path: string) => (await (await fetchFrom(api, path)).json()) as T;
const list = async <T>(path: string) => (await read<{ readonly items: readonly T[] }>(path)).items;
const eventually = <T>(get: () => T | Promise<T>) => expect.poll(get, { timeout: 60_000, interval: 200 });

test('the example operator runs a Website, repairs its Deployment, and leaves nothing behind', async () => {
  const websites = '/apis/example.com/v1/namespaces/default/websites';
  const deployment = '/apis/apps/v1/namespaces/default/deployments/blog';
  start(process.execPath, join(EXAMPLES, 'website-operator.mjs'));
  const body = {
    apiVersion: 'example.com/v1',
    kind: 'Website',
    metadata: { name: 'blog' },
    spec: { replicas: 2 },
  };
  await eventually(async () => (await fetchFrom(api, websites, { body })).status).toBe(201);
  await eventually(() => read(`${websites}/blog`)).toMatchObject({ status: { ready: 2 } });

  expect((await fetchFrom(api, deployment, { method: 'DELETE' })).status).toBe(200);
  await eventually(() => read(deployment)).toMatchObject({ status: { readyReplicas: 2 } });

  await fetchFrom(api, `${websites}/blog`, { method: 'DELETE' });
  await eventually(() => list(`${CORE}/pods`)).toEqual([]);
});

describe.runIf(SCHEDULER !== undefined)('with the real kube-scheduler', () => {
  test('Pods that name it are bound, get its Events, and run', async () => {
    const names = ['a', 'b', 'c', 'd'];
    const spec = { schedulerName: 'my-scheduler', containers: [{ name: 'web', image: 'nginx:1.27' }] };
    const create = (name: string) =>
      fetchFrom(api, `${CORE}/pods`, { body: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } });
    const pods = () => list<Pod>(`${CORE}/pods`);
    await create('a');
    cluster.advance(5_000_000);
    expect((await pods()).map((pod) => pod.spec.nodeName)).toEqual([undefined]);

    const config = join(directory, 'my-scheduler.yaml');
    const template = readFileSync(join(EXAMPLES, 'my-scheduler.yaml'), 'utf8');
    writeFileSync(config, template.replace('KUBECONFIG_PATH', kubeconfig));
    start(SCHEDULER ?? '', '--config', config, '--secure-port=0');
    // The first Pod is in its list, and the others arrive by its watch.
    await eventually(async () => (await pods())[0]?.spec.nodeName).toMatch(/^node-/);
    for (const name of names.slice(1)) await create(name);
    await eventually(async () => (await pods()).map((pod) => pod.status?.phase)).toEqual(
      names.map(() => 'Running'),
    );

    const expected = (await pods()).map(
      (pod) => `my-scheduler: Successfully assigned default/${pod.metadata.name} to ${pod.spec.nodeName}`,
    );
    await eventually(async () =>
      (await list<Event>(`${CORE}/events`))
        .filter(({ reason }) => reason === 'Scheduled')
        .map(({ reportingComponent, message }) => `${reportingComponent}: ${message}`),
    ).toEqual(expected);
  });
});

import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Context } from '../../../sim/part.ts';
import { fakeApiserver } from '../../../client-go/testing/fake-apiserver.ts';
import type { HttpMessage, HttpRequest, HttpResponse } from '../../../wires/http.ts';
import { decodeBatch } from './decode.ts';
import { resolutionOf } from './in-container.ts';
import { createMetricsServer } from './metrics-server.ts';

const S = 1_000_000;
const EPOCH_SECONDS = 1_800_000_000;

/** What a kubelet says at an instant of a Pod that uses a quarter of a core and a node that uses one. */
function page(nowUs: number): string {
  const at = EPOCH_SECONDS * 1000 + Math.floor(nowUs / 1000);
  const labels = '{container="c",namespace="default",pod="web"}';
  return [
    '# TYPE container_cpu_usage_seconds_total counter',
    `container_cpu_usage_seconds_total${labels} ${0.25 * (nowUs / S)} ${at}`,
    `container_memory_working_set_bytes${labels} 1.2582912e+07 ${at}`,
    `container_start_time_seconds${labels} ${EPOCH_SECONDS}`,
    `node_cpu_usage_seconds_total ${nowUs / S} ${at}`,
    `node_memory_working_set_bytes 5e+08 ${at}`,
    'resource_scrape_error 0',
    '',
  ].join('\n');
}

const metadata = (name: string) => ({ namespace: 'default', name, uid: name, labels: { app: name } });

function world() {
  const answers: HttpResponse[] = [];
  const asked: number[] = [];
  const kubelet =
    (isUp: () => boolean) =>
    (delivery: Parameters<Parameters<typeof scriptedPart>[1] & {}>[0], context: Context) => {
      if (delivery.kind !== 'message' || !isUp()) return;
      const { id } = delivery.body as HttpRequest;
      asked.push(context.nowUs);
      const body: HttpMessage = {
        kind: 'response',
        id,
        code: 200,
        contentType: '',
        warnings: [],
        body: page(context.nowUs),
      };
      context.send({
        to: delivery.from,
        wire: 'http',
        verb: '200',
        label: '',
        body,
        role: 'answer',
        exchange: delivery.exchange,
      });
    };
  let isUp = true;
  const client = scriptedPart('client', (delivery, context) => {
    if (delivery.kind === 'message') answers.push(delivery.body as HttpResponse);
    if (delivery.kind !== 'timer') return;
    const [path = '', query = ''] = (delivery.data as string).split('?');
    const body: HttpRequest = {
      kind: 'request',
      id: 7,
      method: 'GET',
      path,
      query: query === '' ? [] : [query.split(/=(.*)/s).slice(0, 2) as [string, string]],
      contentType: '',
      accept: query === 'as=Table' ? 'application/json;as=Table;v=v1;g=meta.k8s.io' : '',
      userAgent: '',
      credential: '',
      kubectlCommand: '',
      body: null,
    };
    context.send({ to: 'ms', wire: 'http', verb: 'GET', label: path, body, role: 'request' });
  });
  const simulator = testSimulator([
    fakeApiserver('api', {
      initial: [
        ['/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1', uid: 'n1' } }],
        ['/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-2', uid: 'n2' } }],
        ['/api/v1/pods', { apiVersion: 'v1', kind: 'Pod', metadata: metadata('web') }],
        ['/api/v1/pods', { apiVersion: 'v1', kind: 'Pod', metadata: metadata('new') }],
      ],
    }),
    scriptedPart(
      'kubelet-1',
      kubelet(() => isUp),
    ),
    scriptedPart('kubelet-2'),
    client,
    createMetricsServer({
      credential: 'system:serviceaccount:kube-system:metrics-server',
      id: 'ms',
      kind: 'process',
      machine: 'node-1',
      apiserver: 'api',
      kubelets: new Map([
        ['node-1', 'kubelet-1'],
        ['node-2', 'kubelet-2'],
      ]),
      resolutionInUs: 15 * S,
    }),
  ]);
  const get = (path: string) => {
    simulator.setTimer({
      kind: 'timer',
      dueUs: simulator.nowUs,
      sequence: simulator.nextSequence(),
      part: 3,
      name: 'get',
      data: path,
      cause: 0,
      background: false,
      periodic: false,
    });
    runUntil(simulator, simulator.nowUs + S / 10);
    return answers.at(-1) as HttpResponse & { readonly body: object };
  };
  return {
    get,
    asked,
    run: (untilUs: number) => runUntil(simulator, untilUs),
    stop: () => {
      isUp = false;
    },
  };
}

const ROOT = '/apis/metrics.k8s.io/v1beta1';

test('usage is the difference of two rounds, 15 s apart', () => {
  const { get, asked, run } = world();
  run(14 * S);
  expect(get(`${ROOT}/pods`).body).toMatchObject({ kind: 'PodMetricsList', items: [] });
  run(31 * S);
  expect(asked.map((us) => Math.round(us / S))).toEqual([0, 15, 30]);
  const { body } = get(`${ROOT}/namespaces/default/pods`);
  expect(body).toMatchObject({
    items: [
      {
        metadata: { name: 'web', labels: { app: 'web' } },
        containers: [{ name: 'c', usage: { memory: '12Mi' } }],
      },
    ],
  });
  const [{ containers, window }] = (
    body as { items: [{ containers: [{ usage: { cpu: string } }]; window: string }] }
  ).items;
  expect(Number(containers[0].usage.cpu.replace(/\D/g, '')) / 1e9).toBeCloseTo(0.25, 2);
  expect(Number.parseFloat(window)).toBeCloseTo(15, 0);
  expect(get(`${ROOT}/nodes`).body).toMatchObject({ items: [{ metadata: { name: 'node-1' } }] });
});

test('a node that says nothing does not keep the others from being told, and one that falls silent is forgotten', () => {
  const { get, run, stop } = world();
  run(31 * S);
  expect(get(`${ROOT}/nodes/node-1`).code).toBe(200);
  expect(get(`${ROOT}/nodes/node-2`)).toMatchObject({
    code: 404,
    body: { message: 'nodes.metrics.k8s.io "node-2" not found' },
  });
  stop();
  run(60 * S);
  expect(get(`${ROOT}/nodes/node-1`).code).toBe(404);
});

test('answers for its API group, with selectors and as a table', () => {
  const { get, run } = world();
  run(31 * S);
  expect(get(ROOT).body).toMatchObject({ kind: 'APIResourceList' });
  expect(get(`${ROOT}/pods?labelSelector=app=other`).body).toMatchObject({ items: [] });
  expect(get(`${ROOT}/pods?fieldSelector=metadata.name=web`).body).toMatchObject({ items: [{}] });
  expect(get(`${ROOT}/pods?as=Table`).body).toMatchObject({
    kind: 'Table',
    rows: [{ cells: ['web', {}, '12Mi', {}].map(() => expect.any(String)) }],
  });
  expect(get(`${ROOT}/namespaces/default/pods/new`).body).toMatchObject({
    message: 'pods.metrics.k8s.io "default/new" not found',
  });
  expect(get(`${ROOT}/namespaces/default/pods/none`).body).toMatchObject({
    message: 'pods "none" not found',
  });
  expect(get(`${ROOT}/things`).code).toBe(404);
});

test('reads what it can of a page, and leaves out containers of which not all is known', () => {
  const { nodes, pods } = decodeBatch(
    `nonsense\n{}\nx{ 1\ncontainer_cpu_usage_seconds_total{container="c",namespace="a",pod="b"} 3 5\n${page(9 * S)}`,
    'node-1',
    1,
  );
  expect(nodes.get('node-1')?.cpuInNs).toBe(9e9);
  expect([...pods.keys()]).toEqual(['default/web']);
});

test.each([
  [['--metric-resolution=15s'], 15 * S],
  [['--metric-resolution=1s'], 10 * S],
  [['--metric-resolution=soon'], 60 * S],
  [[], 60 * S],
])('flags %j', (argv, inUs) => expect(resolutionOf(argv)).toBe(inUs));

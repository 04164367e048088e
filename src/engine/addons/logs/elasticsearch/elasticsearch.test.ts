import { expect, test } from 'vitest';
import type { ElasticsearchDetail } from '../../../../protocol/view-state.ts';
import type { Fault } from '../../../../protocol/fault.ts';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Part } from '../../../sim/part.ts';
import { type FakeClientRequest, fakeClient, fakeNetwork } from '../../../os/testing/fake-network.ts';
import type { ServerConfig } from '../../../wires/program.ts';
import type { WebResponse } from '../../../wires/web.ts';
import { createElasticsearchInContainer } from './elasticsearch.ts';
import type { ElasticState } from './server/types.ts';

const SECOND = 1_000_000;
const addressOf = (i: number) => `10.244.${i}.2`;

function memberPart(i: number, count: number, more: readonly string[]): Part {
  const names = Array.from({ length: count }, (_, n) => `es-${n}`).join();
  const place: ServerConfig = {
    does: 'serve',
    container: `logging/es-${i}/es`,
    containerId: `c${i}`,
    kernel: 'network',
    machine: `node-${i}`,
    runtime: 'runtime',
    address: addressOf(i),
    hostname: `es-${i}`,
    argv: [
      'bin/elasticsearch',
      `-Ediscovery.seed_hosts=${Array.from({ length: count }, (_, n) => addressOf(n)).join()}`,
      `-Ecluster.initial_master_nodes=${names}`,
      ...more,
    ],
    resolver: 'glibc',
    resolvConf: '',
    hosts: '',
    listeners: [],
    isGraceful: true,
    files: {},
  };
  const dynamicComponent = { id: `es-${i}`, kind: 'elasticsearch', config: place, links: [] } as const;
  const { keeper: _keeper, ...part } = createElasticsearchInContainer(dynamicComponent);
  return part as unknown as Part;
}

interface Act {
  readonly atSeconds: number;
  /** Null: all is well again. */
  readonly fault: Fault | null;
}

type Asking = readonly [atSeconds: number, member: number, request: string, body?: string];

/** Members of a cluster, who is asked what and when (`GET /_cat/nodes`), and what happens to them. */
function play(
  seconds: number,
  asks: readonly Asking[],
  {
    faults = [],
    count = 3,
    settings = [],
  }: {
    readonly faults?: readonly Act[];
    readonly count?: number;
    readonly settings?: readonly string[];
  } = {},
) {
  const got: (WebResponse | undefined)[] = [];
  const toyAsks = asks.map(([atSeconds, member, request, body = '']): FakeClientRequest => {
    const [method = '', path = ''] = request.split(' ');
    return { atSeconds, to: `${addressOf(member)}:9200`, method, path, body };
  });
  const parts = [
    fakeNetwork(),
    fakeClient(toyAsks, got),
    scriptedPart('runtime'),
    ...Array.from({ length: count }, (_, i) => memberPart(i, count, settings)),
  ];
  const simulator = testSimulator(parts as readonly unknown[] as readonly Part[]);
  for (const { atSeconds, fault } of faults) {
    runUntil(simulator, atSeconds * SECOND);
    simulator.inject(fault === null ? { kind: 'heal-all' } : { kind: 'fault', fault });
  }
  runUntil(simulator, seconds * SECOND);
  const stateOf = (i: number) => simulator.states[3 + i] as ElasticState | undefined;
  const detailOf = (i: number) => {
    const part = simulator.partAt(3 + i);
    return part.viewState(stateOf(i), simulator.nowUs).detail as ElasticsearchDetail;
  };
  const json = got.map((response): Record<string, unknown> | undefined => {
    try {
      return response && { code: response.code, ...(JSON.parse(response.body) as Record<string, unknown>) };
    } catch {
      return { code: response?.code, text: response?.body };
    }
  });
  return { json, stateOf, detailOf, simulator };
}

const bulk = (index: string, ...messages: readonly string[]) =>
  messages.map((message) => `{"index":{"_index":"${index}"}}\n${JSON.stringify({ message })}\n`).join('');

const crash = (atSeconds: number, part: string): Act => ({ atSeconds, fault: { kind: 'crash', part } });

test('members elect one master; an index is made by the first document, which is found after a refresh', () => {
  const { json, stateOf, detailOf } = play(20, [
    [5, 0, 'POST /_bulk', bulk('logs-1', 'one fish', 'two fish')],
    [5.2, 1, 'GET /logs-1/_search?q=fish'],
    [7, 1, 'GET /logs-1/_search?q=fish'],
    [8, 2, 'GET /_cat/shards?h=index,shard,prirep,state,docs'],
    [8, 2, 'GET /_cluster/health'],
  ]);
  expect(new Set([0, 1, 2].map((i) => stateOf(i)?.leader)).size).toBe(1);
  expect([0, 1, 2].filter((i) => stateOf(i)?.mode === 'leader')).toHaveLength(1);
  expect(json[0]).toMatchObject({
    code: 200,
    errors: false,
    items: [{ index: { result: 'created', status: 201, _version: 1 } }, { index: { status: 201 } }],
  });
  expect(json[1]).toMatchObject({ hits: { total: { value: 0 } } });
  expect(json[2]).toMatchObject({ hits: { total: { value: 2 } } });
  expect(json[3]?.['text']).toBe('logs-1 0 p STARTED 2\nlogs-1 0 r STARTED 2\n');
  expect(json[4]).toMatchObject({ status: 'green', number_of_nodes: 3, active_shards: 2 });
  const copies = detailOf(0).indices[0]?.copies ?? [];
  expect(new Set(copies.map(({ member }) => member)).size).toBe(2);
});

test('a member that goes: its replica takes over at once, and gets a new one after a minute', () => {
  const first = play(8, [[5, 0, 'POST /_bulk', bulk('logs-1', 'kept')]]);
  const primary = first.detailOf(0).indices[0]?.copies[0]?.member ?? '';
  const other = [0, 1, 2].find((i) => `es-${i}` !== primary) as number;
  const { json } = play(
    100,
    [
      [5, 0, 'POST /_bulk', bulk('logs-1', 'kept')],
      [10.9, other, 'GET /_cluster/health'],
      [14, other, 'GET /logs-1/_search?q=kept'],
      [60, other, 'GET /_cluster/health'],
      [80, other, 'GET /_cluster/health'],
      [80, other, 'GET /_cat/nodes?h=name'],
    ],
    { faults: [crash(10, primary)] },
  );
  expect(json[1]).toMatchObject({
    status: 'yellow',
    unassigned_shards: 1,
    delayed_unassigned_shards: 1,
    number_of_nodes: 2,
  });
  expect(json[2]).toMatchObject({ hits: { total: { value: 1 } } });
  expect(json[3]).toMatchObject({ status: 'yellow' });
  expect(json[4]).toMatchObject({ status: 'green', active_shards: 2 });
  expect(json[5]?.['text']).not.toContain(primary);
});

test('what one member alone had is red without it, and there again when it comes back with its disk', () => {
  const settings = '{"settings":{"number_of_replicas":0}}';
  const asks: readonly Asking[] = [
    [4, 0, 'PUT /alone', settings],
    [5, 0, 'POST /_bulk', bulk('alone', 'only here')],
  ];
  const owner = play(8, asks).detailOf(0).indices[0]?.copies[0]?.member ?? '';
  const other = [0, 1, 2].find((i) => `es-${i}` !== owner) as number;
  const { json } = play(
    60,
    [
      ...asks,
      [15, other, 'GET /_cluster/health'],
      [15, other, 'GET /alone/_search'],
      [35, other, 'GET /alone/_search'],
      [35, other, 'GET /_cluster/health'],
    ],
    { faults: [crash(10, owner), { atSeconds: 20, fault: null }] },
  );
  expect(json[2]).toMatchObject({ status: 'red', active_shards: 0 });
  expect(json[3]).toMatchObject({ code: 503, error: { type: 'search_phase_execution_exception' } });
  expect(json[4]).toMatchObject({ hits: { total: { value: 1 } } });
  expect(json[5]).toMatchObject({ status: 'green', number_of_nodes: 3 });
});

test('without a majority there is no master, and writes wait for one', () => {
  const { json } = play(
    120,
    [
      [5, 0, 'POST /_bulk', bulk('logs-1', 'a')],
      [15, 0, 'GET /_cluster/health'],
      [15, 0, 'POST /logs-1/_doc', '{"message":"late"}'],
      [15, 0, 'GET /logs-1/_count'],
    ],
    { faults: [crash(10, 'es-1'), crash(10, 'es-2')] },
  );
  expect(json[1]).toMatchObject({ code: 503, error: { type: 'master_not_discovered_exception' } });
  expect(json[2]).toMatchObject({ code: 503, error: { type: 'unavailable_shards_exception' } });
});

test('a queue that is full refuses: the sender is to slow down', () => {
  const many = Array.from({ length: 40 }, (): Asking => [6, 0, 'POST /_bulk', bulk('logs-1', 'x')]);
  const { json, stateOf } = play(10, [[5, 0, 'POST /_bulk', bulk('logs-1', 'first')], ...many], {
    count: 1,
    settings: ['-Ethread_pool.write.queue_size=5'],
  });
  const refused = json.filter(
    (answer) => answer !== undefined && 'errors' in answer && answer.errors === true,
  );
  expect(refused).toHaveLength(34);
  expect(refused[0]).toMatchObject({
    items: [{ index: { status: 429, error: { type: 'es_rejected_execution_exception' } } }],
  });
  expect(stateOf(0)?.rejected).toBe(34);
});

test.each<[string, string, number, string]>([
  ['GET /nope/_search', '', 404, 'no such index [nope]'],
  ['GET /_nope', '', 400, 'no handler found for uri [/_nope] and method [GET]'],
  [
    'DELETE /_bulk',
    '',
    405,
    'Incorrect HTTP method for uri [/_bulk] and method [DELETE], allowed: [POST, PUT]',
  ],
  ['POST /_bulk', '{"index":{}}', 400, 'The bulk request must be terminated by a newline [\\n]'],
  ['POST /_bulk', '{"push":{}}\n', 400, 'expected one of [create, delete, index, update] but found [push]'],
  ['POST /_bulk', '{"index":{}}\n{}\n', 400, 'index is missing'],
  ['PUT /Logs', '', 400, 'Invalid index name [Logs], must be lowercase'],
  ['PUT /a', '{"settings":{"number_of_shards":0}}', 400, 'must be >= 1'],
  [
    'PUT /a',
    '{"mappings":{"properties":{"x":{"type":"texxt"}}}}',
    400,
    'No handler for type [texxt] declared on field [x]',
  ],
  ['POST /_search', '{"query":{"bol":{}}}', 400, 'unknown query [bol]'],
  ['POST /_search', '{"query"', 400, 'x_content_parse_exception'],
  ['DELETE /_all', '', 400, 'Wildcard expressions or all indices are not allowed'],
  ['GET /_cat/indices?s=colour', '', 400, 'Unable to sort by unknown sort key'],
])('bad input: %s %s', (request, body, code, words) => {
  const { json } = play(6, [[5, 0, request, body]], { count: 1 });
  expect(json[0]?.code).toBe(code);
  expect(JSON.stringify(json[0]).replaceAll('\\\\', '\\')).toContain(words);
});

test('documents by their own address, and settings that change an index', () => {
  const { json } = play(
    12,
    [
      [
        4,
        0,
        'PUT /_index_template/t',
        '{"index_patterns":["a*"],"template":{"settings":{"number_of_shards":2,"number_of_replicas":0}}}',
      ],
      [5, 0, 'PUT /a1/_doc/x', '{"n":1,"when":"2026-01-05T09:00:00Z"}'],
      [5.5, 0, 'PUT /a1/_create/x', '{"n":2}'],
      [6, 0, 'PUT /a1/_doc/x?refresh=true', '{"n":3}'],
      [6.1, 0, 'GET /a1/_doc/x'],
      [6.1, 0, 'GET /a1/_count'],
      [6.2, 0, 'POST /a1/_doc', '{"n":"many"}'],
      [7, 0, 'GET /a1/_mapping'],
      [7, 0, 'PUT /a1/_settings', '{"index":{"number_of_replicas":1}}'],
      [8, 0, 'GET /_cluster/health'],
      [8, 0, 'PUT /a1/_settings', '{"index.blocks.read_only_allow_delete":true}'],
      [8.5, 0, 'POST /a1/_doc', '{"n":4}'],
      [9, 0, 'DELETE /a1/_doc/x'],
      [9.5, 0, 'DELETE /a1'],
      [10, 0, 'GET /_cat/indices'],
    ],
    { count: 1 },
  );
  expect(json[1]).toMatchObject({ code: 201, result: 'created' });
  expect(json[2]).toMatchObject({ code: 409, error: { type: 'version_conflict_engine_exception' } });
  expect(json[3]).toMatchObject({ code: 200, result: 'updated', _version: 2 });
  expect(json[4]).toMatchObject({ found: true, _source: { n: 3 } });
  expect(json[5]).toMatchObject({ count: 1, _shards: { total: 2 } });
  expect(json[6]).toMatchObject({ code: 400, error: { type: 'document_parsing_exception' } });
  expect(json[7]).toMatchObject({
    a1: { mappings: { properties: { n: { type: 'long' }, when: { type: 'date' } } } },
  });
  expect(json[9]).toMatchObject({ status: 'yellow', unassigned_shards: 2 });
  expect(json[11]).toMatchObject({ code: 429, error: { type: 'cluster_block_exception' } });
  expect(json[12]).toMatchObject({ result: 'deleted' });
  expect(json[13]).toMatchObject({ acknowledged: true });
  expect(json[14]?.['text'] ?? '').toBe('');
});

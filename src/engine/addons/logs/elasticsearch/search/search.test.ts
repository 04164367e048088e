import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import { tokensOf } from '../documents/analysis.ts';
import { type Mapping, mappingWith, readMappings } from '../documents/mapping.ts';
import { docOf, EMPTY_SHARD, refresh, type ShardStore, write } from '../documents/segment.ts';
import { parseKql } from './kql.ts';
import { parseLucene } from './lucene.ts';
import type { ParseResult } from './parse-result.ts';
import { readSearch, searchJson, searchShard } from './search.ts';

function diceOf(name: string) {
  const stream = new WordStream(Int32Array.from(streamSeed(7, name)), 0);
  return { below: (end: number) => Math.floor(stream.next() * end) };
}

const NOW_MS = Date.parse('2026-12-24T12:00:00Z');
const at = (seconds: number) => new Date(NOW_MS + seconds * 1000).toISOString();

const DOCS: readonly JsonObject[] = [
  { '@timestamp': at(-600), message: 'GET /healthz 200', kubernetes: { pod: { name: 'web-1' } }, took: 3 },
  {
    '@timestamp': at(-300),
    message: 'Payment failed: card refused',
    kubernetes: { pod: { name: 'cart-1' } },
    took: 40,
  },
  {
    '@timestamp': at(-60),
    message: 'payment done',
    'kubernetes.pod.name': 'cart-2',
    took: 12,
    tags: ['a', 'b'],
  },
  { '@timestamp': at(-5), message: '支付失败 10.244.1.5', kubernetes: { pod: { name: 'web-2' } } },
];

const RULES = readMappings({
  dynamic_templates: [{ strings: { match_mapping_type: 'string', mapping: { type: 'keyword' } } }],
  properties: { message: { type: 'text' } },
});

function shardOf(docs: readonly JsonObject[]): { readonly store: ShardStore; readonly mapping: Mapping } {
  let { mapping } = RULES;
  let store = EMPTY_SHARD;
  docs.forEach((source, seqNo) => {
    mapping = mappingWith({ ...RULES, mapping }, source);
    store = write(store, { id: String(seqNo), seqNo, version: 1, source, sizeInBytes: 100, replaces: false });
    if (seqNo % 3 === 2) store = refresh(store);
  });
  return { store: refresh(store), mapping };
}

const { store, mapping } = shardOf(DOCS);

function search(body: JsonObject): JsonObject {
  const request = readSearch(body);
  const result = searchShard({ index: 'logs', mapping, segments: store.segments }, request, NOW_MS);
  return searchJson(request, [result], true);
}

const idsOf = (answer: JsonObject) =>
  (answer['hits'] as { readonly hits: readonly { readonly _id: string }[] }).hits.map(({ _id }) => _id);

test('words are cut as the standard analyzer cuts them', () => {
  expect(tokensOf("GET /api/v1?x=1 10.244.1.5:80 node-1 can't my_var example.com 支付ok 3,5.")).toEqual([
    'get',
    'api',
    'v1',
    'x',
    '1',
    '10.244.1.5',
    '80',
    'node',
    '1',
    "can't",
    'my_var',
    'example.com',
    '支',
    '付',
    'ok',
    '3,5',
  ]);
});

test.each([
  ['', '0123'],
  ['payment', '12'],
  ['payment refused', '12'],
  ['message: "payment failed"', '1'],
  ['message: "failed payment"', ''],
  ['kubernetes.pod.name: cart-*', '12'],
  ['kubernetes.pod.name: (web-1 or "cart-2")', '02'],
  ['not kubernetes.pod.name: web* and took >= 12', '12'],
  ['took > 3 AND took < 40', '2'],
  ['took: *', '012'],
  ['tags: b', '2'],
  ['message: 失败', '3'],
  ['@timestamp >= now-2m', '23'],
  ['@timestamp < "2026-12-24T11:55:00.000Z"', '0'],
  ['message: pay*', '12'],
  ['kubernetes.pod.*: web-2', '3'],
  ['nobody: knows', ''],
])('KQL: %s', (text, ids) => {
  const parsed = parseKql(text);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed));
  const request = { ...readSearch({ sort: '@timestamp' }), query: parsed.query };
  const result = searchShard({ index: 'logs', mapping, segments: store.segments }, request, NOW_MS);
  expect(result.hits.map(({ id }) => id).join('')).toBe(ids);
});

test.each([
  ['payment', '12'],
  ['payment AND refused', '1'],
  ['payment -refused', '2'],
  ['+payment refused', '12'],
  ['message:(payment healthz) AND NOT took:3', '12'],
  ['took:[3 TO 12]', '02'],
  ['took:{3 TO *]', '12'],
  ['took:>=12 && kubernetes.pod.name:cart-1', '1'],
  ['_exists_:tags', '2'],
  ['kubernetes.pod.name:web-?', '03'],
  ['"card refused"^2', '1'],
  ['message:"GET \\/healthz"', '0'],
])('Lucene: %s', (text, ids) => {
  expect(idsOf(search({ query: { query_string: { query: text } }, sort: ['@timestamp'] })).join('')).toBe(
    ids,
  );
});

test.each<[(text: string) => ParseResult, string, string, number]>([
  [parseKql, 'message: "open', 'openQuote', 9],
  [parseKql, 'message:', 'valueMissing', 8],
  [parseKql, 'a and (b or c', 'openGroup', 6],
  [parseKql, 'a or and', 'unexpected', 5],
  [parseKql, 'level: error message: x', 'operatorMissing', 13],
  [parseKql, 'a ) b', 'unexpected', 2],
  [parseLucene, 'took:[1 TO', 'range', 5],
  [parseLucene, 'message:(a', 'openGroup', 8],
  [parseLucene, 'a AND', 'valueMissing', 5],
  [parseLucene, 'a ]', 'unexpected', 2],
  [parseKql, `${'('.repeat(60)}a`, 'tooDeep', 50],
])('what is wrong is said with its place: %#', (parse, text, code, place) => {
  expect(parse(text)).toMatchObject({ problem: { code: `discover.problem.${code}` }, at: place });
});

test.each([parseKql, parseLucene])('signs of the language can stand in names and values', (parse) => {
  expect(parse('a\\ b: "C:\\\\ \\"d\\""')).toEqual({
    query: { kind: 'phrase', field: 'a b', text: 'C:\\ "d"' },
  });
});

test('whatever is typed is understood or refused, and never breaks the parser', () => {
  const random = diceOf('typed');
  const pieces = [
    'a',
    ' ',
    '"',
    '(',
    ')',
    ':',
    'and',
    'OR',
    'not',
    '*',
    '\\',
    '[',
    'TO',
    ']',
    '<=',
    '{',
    '}',
    '-',
    '~',
    '^',
    '支',
  ];
  for (let i = 0; i < 3000; i += 1) {
    const text = Array.from({ length: 1 + random.below(9) }, () => pieces[random.below(pieces.length)]).join(
      '',
    );
    for (const parse of [parseKql, parseLucene]) {
      const parsed = parse(text);
      if ('problem' in parsed) expect(parsed.at).toBeLessThanOrEqual(text.length);
      else
        searchShard(
          { index: 'x', mapping, segments: store.segments },
          { ...readSearch({}), query: parsed.query },
          0,
        );
    }
  }
});

test('counts by time and by value, with what is inside them', () => {
  const answer = search({
    size: 0,
    aggs: {
      time: {
        date_histogram: { field: '@timestamp', fixed_interval: '5m' },
        aggs: { most: { max: { field: 'took' } } },
      },
      pods: { terms: { field: 'kubernetes.pod.name', size: 1 } },
    },
  });
  expect(answer).toMatchObject({
    hits: { total: { value: 4, relation: 'eq' }, hits: [] },
    aggregations: {
      time: {
        buckets: [
          { key_as_string: '2026-12-24T11:50:00.000Z', doc_count: 1, most: { value: 3 } },
          { doc_count: 3, most: { value: 40 } },
        ],
      },
      pods: { sum_other_doc_count: 3, buckets: [{ key: 'cart-1', doc_count: 1 }] },
    },
  });
});

test.each([
  [{ query: { nonsense: {} } }, 'unknown query [nonsense]'],
  [{ query: { bool: { musst: [] } } }, '[bool] query does not support [musst]'],
  [{ query: { term: {} } }, '[term] query malformed, no field name'],
  [{ querry: {} }, 'unknown key [querry]'],
  [{ from: 9995 }, 'Result window is too large'],
  [{ aggs: { a: { terms: { field: 'message' } } } }, 'Fielddata is disabled on [message] in [logs]'],
  [{ aggs: { a: { histo: { field: 'message' } } } }, 'Unknown aggregation type [histo]'],
])('a request that makes no sense: %j', (body, message) => {
  expect(() => search(body)).toThrow(message);
});

test('segments stay few, and what was replaced or deleted is gone with the next refresh', () => {
  const random = diceOf('writes');
  let own = EMPTY_SHARD;
  const truth = new Map<string, number>();
  for (let seqNo = 0; seqNo < 3000; seqNo += 1) {
    const id = String(random.below(1200));
    const old = docOf(own, id);
    expect(old === null ? undefined : old.source?.['n']).toBe(truth.get(id));
    const isGone = random.below(5) === 0;
    if (isGone) truth.delete(id);
    else truth.set(id, seqNo);
    own = write(own, {
      id,
      seqNo,
      version: (old?.version ?? 0) + 1,
      source: isGone ? null : { n: seqNo },
      sizeInBytes: 10,
      replaces: old !== null,
    });
    if (seqNo % 10 === 9) own = refresh(own);
  }
  const found = own.segments.flatMap(({ docs, gone }) => docs.filter((_, i) => !gone.includes(i)));
  expect(new Map(found.map(({ id, source }) => [id, source?.['n']]))).toEqual(truth);
  expect(found).toHaveLength(truth.size);
  expect(own.segments.length).toBeLessThan(30);
});

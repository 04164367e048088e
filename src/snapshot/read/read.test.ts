import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { LIMITS } from '../../base/limits.ts';
import { testSize } from '../../base/testing/test-size.ts';
import type { JsonObject } from '../../kube/json/value.ts';
import { mergePatch } from '../../kube/patch/merge-patch.ts';
import { printYaml } from '../../kube/printers/yaml-json.ts';
import { deployment, node, pod } from '../../scheduling/testing/objects.ts';
import { looksLikeSnapshot } from '../detect.ts';
import { reportOf } from '../report.ts';
import { listText, sampleObjects } from '../sample.ts';
import { open } from '../testing/open.ts';
import { SnapshotError } from './error.ts';

const SEEDS = testSize('SNAPSHOT_SEEDS', 8, 200);
const randomOf = (seed: number) => new WordStream(Int32Array.from(streamSeed(seed, 'snapshot')), 0);
const message = 'a "}]" \\ 节点 😀\n{"items": [\n- b\n==== START logs for c\\';
const OBJECTS = [
  mergePatch(node('node-1'), { metadata: { uid: 'n' } }),
  ...deployment('web', [
    mergePatch(pod('web-1', '1', { nodeName: 'node-1' }), { status: { message } }),
    pod('web-2', '9'),
  ]),
];
const LATER = ['a', 'b', 'c'].map((name) => mergePatch(pod(name, '1'), { metadata: { namespace: 'later' } }));
const yaml = (value: object) => printYaml(value as JsonObject);
const LIST = { apiVersion: 'v1', items: OBJECTS, kind: 'List' };
const TYPED = OBJECTS.map(({ apiVersion, kind, ...item }) => ({
  kind: `${kind}List`,
  apiVersion,
  items: [item],
}));
const LOG = `\n==== START logs for container a of pod b/c ====\n${JSON.stringify(node('logged'))}\n{"cut\nkind: x==== END logs for container a of pod b/c ====\n`;
const PROMPT =
  '[me@host ~]$ kubectl get nodes,pods -A\nWarning: deprecated\nE0102 memcache.go:265] "Error" err={\n';

const FORMS: Readonly<Record<string, readonly string[]>> = {
  JSON: [listText(OBJECTS)],
  'minified JSON': [JSON.stringify(LIST)],
  'unevenly indented JSON': [listText(OBJECTS).replace(/^ +/gm, ' ')],
  'a JSON array': [JSON.stringify(OBJECTS, null, 2)],
  'an array of lists': [JSON.stringify(TYPED)],
  'JSON lines': [OBJECTS.map((one) => JSON.stringify(one)).join('\n')],
  YAML: [yaml(LIST)],
  KYAML: [`---\n${listText(OBJECTS).replace(/^( +)"(\w+)":/gm, '$1$2:')}`],
  'YAML with a manifest': [
    `${yaml(LIST)} ~/prod ❯ cat\n${yaml({ ...pod('a', '1'), metadata: { name: 'a' }, status: {} })}`,
  ],
  'YAML documents': [OBJECTS.map(yaml).join('---\n')],
  'concatenated YAML': [TYPED.map(yaml).join('')],
  'cluster-info dump': [TYPED.map((one) => JSON.stringify(one, null, 4)).join(LOG)],
  'cluster-info dump -o yaml': [TYPED.map(yaml).join(LOG)],
  'several files': [listText(OBJECTS.slice(0, 3)), yaml({ ...LIST, items: OBJECTS.slice(2) })],
};

const ENCODINGS: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
  (text) => Buffer.from(text, 'utf16le').swap16(),
];

const failureOf = (reading: Promise<unknown>): Promise<string> =>
  reading.then(
    () => 'read',
    (error: unknown) => {
      if (!(error instanceof SnapshotError)) throw error;
      return `${error.place} ${error.text.code.replace('snapshot.error.', '')}`.trim();
    },
  );

test.each(Object.entries(FORMS))(
  '%s gives the same objects however it is saved and delivered',
  async (_, texts) => {
    const expected = (await open([listText(OBJECTS)])).objects;
    expect(expected.all).toHaveLength(OBJECTS.length);
    expect(expected.get('pods/default/web-1')).toMatchObject({ status: { message } });
    expect(texts.every(looksLikeSnapshot)).toBe(true);
    for (let seed = 0; seed < SEEDS; seed += 1) {
      const random = randomOf(seed);
      const files = texts
        .map((text) => (random.next() < 0.5 ? text : `${PROMPT}${text}\nerror: no such type: "x"\nPS C:\\> `))
        .map(random.pick(ENCODINGS))
        .map((bytes) => (random.next() < 0.3 ? gzipSync(bytes) : bytes));
      const most = random.pick([2, 40, 5000]);
      expect(
        (await open(files, { nextChunkSize: () => random.between(1, most) })).objects.all,
        `seed ${seed}`,
      ).toEqual(expected.all);
    }
  },
);

test.each([
  ['JSON', Buffer.from(listText(OBJECTS)), /^1:\d+ truncated$/],
  ['YAML', Buffer.from(yaml(LIST)), /^1:\d+ (truncated|yaml)$/],
  ['gzip', gzipSync(listText(OBJECTS)), /^1 gzip$/],
])('truncated %s is refused wherever it ends', async (_, bytes, expected) => {
  for (let seed = 0; seed < SEEDS * 5; seed += 1)
    expect(await failureOf(open([bytes.subarray(0, randomOf(seed).between(25, bytes.length - 12))]))).toMatch(
      expected,
    );
});

test.each([
  ['a log', listText(OBJECTS) + LOG.slice(0, 70)],
  ['a JSON list', listText(OBJECTS) + listText(LATER).slice(0, -60)],
  ['a YAML list', yaml(LIST) + yaml({ ...LIST, items: LATER }).slice(0, -60)],
])('a dump that breaks off in %s after a complete list opens with a note', async (_, text) => {
  const { objects, gaps } = await open([text]);
  expect(objects.list('pods', 'default')).toHaveLength(2);
  expect(objects.covers('pods', 'later')).toBe(false);
  expect(gaps[0]?.code).toBe('snapshot.gap.truncated');
});

test('a long stretch without objects is refused, unless it is a log', async () => {
  const filler = `${'x'.repeat(1023)}\n`.repeat(LIMITS.snapshotGapInBytes / 1024 + 256);
  expect(await failureOf(open([listText(OBJECTS) + filler]))).toBe('1 noObjects');
  expect(await failureOf(open([listText(OBJECTS) + LOG.replace('kind: x', filler)]))).toBe('read');
});

test('an error has its cause and place', async () => {
  const text = listText(OBJECTS);
  expect(await failureOf(open([text, text.replace('"Node",', 'Node,')]))).toBe('2:6 json');
  expect(await failureOf(open([PROMPT + text.replace('"Node"', '"No\nde"')]))).toBe('1:9 brokenLine');
  expect(await failureOf(open(['kind: &a Pod\nspec: *a\n']))).toBe('1:2 alias');
  expect(await failureOf(open([listText([node('--server=x')])]))).toBe('1:4 field');
  expect(await failureOf(open([JSON.stringify({ ...LIST, metadata: { continue: 'x' } })]))).toBe('1:1 page');
  expect(await failureOf(open(['PK\x03\x04']))).toBe('1 archive');
  expect(await failureOf(open(['NAME READY\nweb 0/1\n']))).toBe('nothing');
  expect(await failureOf(open([text.slice(0, -2)]))).toBe(`1:${text.split('\n').length - 1} truncated`);
  for (const whole of [text, yaml(LIST)])
    expect(await failureOf(open([whole.slice(100)]))).toMatch(/headless/);
  expect(
    await failureOf(
      open([
        OBJECTS.map(yaml)
          .join('---\n')
          .replace(/nodeName.*/s, ''),
      ]),
    ),
  ).toMatch(/truncated/);
  expect(await failureOf(open([Buffer.concat([Buffer.from(text), Buffer.from(text, 'utf16le')])]))).toMatch(
    /binary/,
  );
  expect(await failureOf(open(['']))).toBe('empty');
  expect(await failureOf(open([text], { bytesMax: 2000 }))).toBe('large');
  expect(await failureOf(open([gzipSync(text)], { bytesMax: 2000 }))).toBe('1 large');
  expect(await failureOf(open([text], { objectsMax: 2 }))).toBe('1 manyObjects');
  await expect(open([listText([pod('web', 'lots')])])).rejects.toMatchObject({
    text: { params: { kind: 'Pod', field: 'spec.containers[0].resources.requests.cpu' } },
  });
});

test('a damaged field is refused or explained, and never throws anything else', async () => {
  const objects = sampleObjects(0.04);
  for (let seed = 0; seed < SEEDS * 8; seed += 1) {
    const random = randomOf(seed);
    const [chance, value] = random.pick<[number, unknown]>([
      [0.02, undefined],
      [0.005, null],
      [0.001, {}],
      [0.001, []],
      [0.002, 'x'],
      [0.002, -1],
    ]);
    const text = JSON.stringify(objects, (key, one: unknown) =>
      /^\D/.test(key) && key !== 'name' && random.next() < chance ? value : one,
    );
    expect(await failureOf(open([text]).then(reportOf)), `seed ${seed}`).toMatch(/^(read|1:1 field)$/);
  }
});

test('secrets are discarded wherever they are', async () => {
  const container = {
    name: 'main',
    env: [{ name: 'PASSWORD', value: 'hunter2' }],
    args: ['--token=hunter2'],
    livenessProbe: { httpGet: { port: 80, httpHeaders: [{ name: 'Authorization', value: 'hunter2' }] } },
  };
  const metadata = {
    name: 'a',
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': 'hunter2' },
  };
  const spec = {
    containers: [container],
    initContainers: [container],
    ephemeralContainers: [container],
    future: 'hunter2',
  };
  const { objects, ignoredKinds } = await open([
    listText([
      ...deployment('web', [mergePatch(pod('web-1', '1', spec), { metadata })]),
      {
        apiVersion: 'batch/v1beta1',
        kind: 'CronJob',
        metadata,
        spec: { jobTemplate: { spec: { template: { spec } } } },
      },
      ...['Secret', 'ConfigMap'].map((kind) => ({
        apiVersion: 'v1',
        kind,
        metadata,
        data: { key: 'hunter2' },
      })),
      { apiVersion: 'example.com/v1', kind: 'Node', metadata, spec },
    ]),
  ]);
  expect(JSON.stringify(objects.all).match(/PASSWORD|hunter2/g)).toEqual(new Array(12).fill('PASSWORD'));
  expect(ignoredKinds).toEqual(['ConfigMap', 'Node (example.com/v1)', 'Secret']);
});

test('concatenated gzip files are read as one', async () => {
  const bytes = Buffer.concat(TYPED.map((one) => gzipSync(yaml(one))));
  expect((await open([bytes])).objects.all).toHaveLength(OBJECTS.length);
});

test('a support bundle with masks and error messages is read', async () => {
  const text = yaml(LIST).replace('image: nginx', 'image: ***HIDDEN***:5000/web');
  expect((await open([text, '"a": [\n1\n],\n', '[\n  "forbidden"\n]'])).objects.all).toHaveLength(
    OBJECTS.length,
  );
});

test('a list from all namespaces is a snapshot even without Pods', () => {
  expect(looksLikeSnapshot(listText(sampleObjects(0.04).filter(({ kind }) => kind === 'Deployment')))).toBe(
    true,
  );
});

describe('manifests are not taken for a snapshot', () => {
  const { status: _, ...written } = pod('web', '1');
  test.each([
    ['one exported Pod', yaml(pod('web', '1', { volumes: [{ name: 'a', configMap: { items: [] } }] }))],
    [
      'the same as JSON',
      JSON.stringify(
        pod('web', '1', { volumes: [{ name: 'a', configMap: { items: [{ key: 'a' }] } }] }),
        null,
        4,
      ),
    ],
    ['a List of manifests', listText([written, written])],
    ['exported Deployments', listText(OBJECTS.slice(1, 3))],
    ['a written Node', yaml(node('fake'))],
  ])('%s', (__, text) => expect(looksLikeSnapshot(text)).toBe(false));
});

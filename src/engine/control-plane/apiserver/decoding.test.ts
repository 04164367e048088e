import { expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { JsonObject } from '../../../kube/json/value.ts';
import { apiPathOf, kindOf, type Resource } from '../../../kube/kinds/kinds.ts';
import { schemaOf, schemaOfKind, type Schema, type SchemaType } from '../../../kube/kinds/schema.ts';
import { mergePatch } from '../../../kube/patch/merge-patch.ts';
import type { HttpResponse } from '../../wires/http.ts';
import { pod, rig } from './testing/rig.ts';

const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
const VALID: readonly (readonly [string, string, JsonObject])[] = [
  ['v1', 'Pod', { spec: template.spec }],
  ['v1', 'Secret', {}],
  ['v1', 'Service', { spec: { ports: [{ port: 80 }] } }],
  ['v1', 'ResourceQuota', { spec: {} }],
  ['v1', 'LimitRange', { spec: { limits: [] } }],
  ['apps/v1', 'Deployment', { spec: { selector: { matchLabels: labels }, template } }],
  ['coordination.k8s.io/v1', 'Lease', { spec: {} }],
];

const UNDECODABLE: Readonly<Partial<Record<SchemaType['is'], readonly unknown[]>>> = {
  quantity: ['', '1 Gi', 'lots', true],
  time: ['yesterday', 5],
  microTime: ['2026-01-01T00:00:00Z'],
  bytes: ['not base64!'],
  intOrString: [true],
  int32: [1.5, '3', 2 ** 40],
  int64: [1.5, '3'],
  boolean: ['true'],
  string: [5],
};

/** Puts a value into one field of an object, and creates the fields on the way there. */
interface Field {
  readonly type: SchemaType['is'];
  readonly set: (old: unknown, value: unknown) => unknown;
}

function fieldsOfType(type: SchemaType, depth: number): readonly Field[] {
  if (type.is === 'ref') return depth > 7 ? [] : fieldsOf(schemaOf(type.name), depth + 1);
  if (type.is === 'map') return fieldsOfType(type.of, depth).map((field) => under('cpu', field));
  if (type.is !== 'list') return type.is in UNDECODABLE ? [{ type: type.is, set: (_, value) => value }] : [];
  return fieldsOfType(type.of, depth).map((field) => ({
    ...field,
    set: (old, value) => [field.set((old as readonly unknown[] | undefined)?.[0], value)],
  }));
}

const under = (key: string, field: Field): Field => ({
  ...field,
  set: (old, value) => ({
    ...(old as JsonObject),
    [key]: field.set((old as JsonObject | undefined)?.[key], value),
  }),
});

/** Without the fields that say which object is meant. */
const fieldsOf = (schema: Schema | undefined, depth: number): readonly Field[] =>
  [...(schema?.fields ?? [])]
    .filter(([name]) => !['apiVersion', 'kind', 'name', 'namespace', 'managedFields'].includes(name))
    .flatMap(([name, { type }]) => fieldsOfType(type, depth).map((field) => under(name, field)));

const messageOf = ({ body }: HttpResponse) => String((body as { readonly message?: string }).message);
const DECODE_ERROR = /cannot be handled as|patch: Invalid value|failed to (create typed|convert new)|merg/;
const APPLY = { contentType: 'application/apply-patch+yaml' };

test.each([1, 2, 3])('every kind of write refuses an object that does not decode (seed %i)', (seed) => {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(seed, 'undecodable'));
  const random = new WordStream(words, 0);
  const { ask } = rig();
  const wrong: string[] = [];
  for (const [apiVersion, kind, fields] of VALID) {
    const collection = apiPathOf(kindOf(apiVersion, kind) as Resource, 'default', '');
    const path = `${collection}/stored`;
    const valid = { apiVersion, kind, metadata: { name: 'stored' }, ...fields };
    const stored = ask('POST', collection, valid);
    expect(stored.code, messageOf(stored)).toBe(201);
    const all = fieldsOf(schemaOfKind(apiVersion, kind), 0);
    for (const type of new Set(all.map((field) => field.type))) {
      const field = random.pick(all.filter((one) => one.type === type));
      const object = field.set(valid, random.pick(UNDECODABLE[type] ?? [])) as JsonObject;
      const fresh = mergePatch(object, { metadata: { name: 'fresh' } });
      const operations = Object.entries(object).map(([key, value]) => ({
        op: 'add',
        path: `/${key}`,
        value,
      }));
      const responses = {
        create: ask('POST', collection, fresh),
        update: ask('PUT', path, object),
        jsonPatch: ask('PATCH', path, operations, { contentType: 'application/json-patch+json' }),
        mergePatch: ask('PATCH', path, object, { contentType: 'application/merge-patch+json' }),
        strategicPatch: ask('PATCH', path, object),
        applyNew: ask('PATCH', `${collection}/fresh?fieldManager=test`, fresh, APPLY),
        applyExisting: ask('PATCH', `${path}?fieldManager=test&force=true`, object, APPLY),
        createAsServiceAccount: ask('POST', collection, fresh, {
          headers: [
            ['impersonate-user', 'system:serviceaccount:kube-system:test'],
            ['impersonate-group', 'system:masters'],
          ],
        }),
      };
      for (const [write, response] of Object.entries(responses))
        if (!DECODE_ERROR.test(messageOf(response)))
          wrong.push(`${write}: ${response.code} ${messageOf(response)} for ${JSON.stringify(object)}`);
    }
    expect.soft(ask('GET', path).body).toEqual(stored.body);
    expect.soft(ask('GET', `${collection}/fresh`).code).toBe(404);
  }
  expect(wrong).toEqual([]);
});

test('server-side apply names the quantity that it cannot parse', () => {
  const body = pod('db', { overhead: { memory: '' } });
  const response = rig().ask('PATCH', '/api/v1/namespaces/default/pods/db?fieldManager=test', body, APPLY);
  expect([response.code, messageOf(response)]).toEqual([
    500,
    "failed to convert new object (/db; /v1, Kind=Pod) to proper version: unable to convert unstructured object to /v1, Kind=Pod: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
  ]);
});

test('a Binding cannot give a Pod a label that is not a string', () => {
  const { ask } = rig();
  ask('POST', '/api/v1/namespaces/default/pods', pod('web'));
  const binding = { metadata: { name: 'web', labels: { tier: 1 } }, target: { name: 'node-1' } };
  const response = ask('POST', '/api/v1/namespaces/default/pods/web/binding', binding);
  expect(messageOf(response)).toContain('cannot be handled as a Binding: json: cannot unmarshal number');
});

import { describe, expect, it, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { JsonObject, KubeObject } from '../../json/value.ts';
import { type Actor, apply, describeConflicts, withUpdatedManagedFields } from './apply.ts';
import { ANY, shapeOfDefinition, shapeOfKind } from './shape.ts';

const NOON = '2026-01-05T12:00:00Z';
const CONFIG_MAP = shapeOfKind('v1', 'ConfigMap') ?? ANY;
const by = (manager: string, time = NOON): Actor => ({ manager, subresource: '', apiVersion: 'v1', time });
const configMap = (data: Readonly<Record<string, string>>): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'a' },
  data,
});

/** Fields of `data` by manager. */
function ownersOf({ metadata }: KubeObject): Readonly<Record<string, readonly string[]>> {
  return Object.fromEntries(
    (metadata.managedFields ?? []).map(({ manager = '', fieldsV1 }) => {
      const fields = (fieldsV1?.['f:data'] ?? {}) as JsonObject;
      const names = Object.keys(fields).filter((name) => name !== '.');
      return [manager, names.map((name) => name.slice(2)).sort()];
    }),
  );
}

test('values and owners are those that a plain list of who wants what gives', () => {
  const words = new Int32Array(4);
  words.set(streamSeed(3, 'server-side apply'));
  const random = new WordStream(words, 0);
  for (let round = 0; round < 60; round += 1) {
    let live: KubeObject | undefined;
    const plain = new Map<string, { value: string; owners: Set<string> }>();
    for (let step = 0; step < 8; step += 1) {
      const manager = random.pick(['one', 'two', 'three']);
      const names = ['a', 'b', 'c', 'd'].filter(() => random.next() < 0.5);
      const data = Object.fromEntries(names.map((name) => [name, random.pick(['1', '2'])]));
      const result = apply(live, configMap(data), by(manager), true, CONFIG_MAP);
      if (result.is !== 'object') throw new Error(result.is);
      live = result.object;
      for (const [name, { owners }] of plain)
        if (owners.delete(manager) && owners.size === 0 && !(name in data)) plain.delete(name);
      for (const [name, value] of Object.entries(data)) {
        const known = plain.get(name);
        if (known?.value === value) known.owners.add(manager);
        else plain.set(name, { value, owners: new Set([manager]) });
      }
      const values = [...plain].map(([name, { value }]) => [name, value]);
      expect(live['data'] ?? {}).toEqual(Object.fromEntries(values));
      for (const [owner, owned] of Object.entries(ownersOf(live)))
        expect(owned).toEqual(
          [...plain].flatMap(([name, { owners }]) => (owners.has(owner) ? [name] : [])).sort(),
        );
    }
  }
});

describe('an apply', () => {
  const first = apply(undefined, configMap({ a: '1', b: '1' }), by('one'), false, CONFIG_MAP);
  const live = first.is === 'object' ? first.object : configMap({});

  it('that wants something else than others is refused, with who they are', () => {
    const result = apply(live, configMap({ a: '2', b: '2' }), by('two'), false, CONFIG_MAP);
    if (result.is !== 'conflict') throw new Error(result.is);
    expect(describeConflicts(result.conflicts).message).toBe(
      'Apply failed with 2 conflicts: conflicts with "one":\n- .data.a\n- .data.b',
    );
  });

  it('that says what is there changes nothing, not even the time', () => {
    const again = apply(
      live,
      configMap({ a: '1', b: '1' }),
      by('one', '2026-01-05T13:00:00Z'),
      false,
      CONFIG_MAP,
    );
    expect(again).toEqual({ is: 'object', object: live });
  });

  it('finds what somebody has changed meanwhile, and what was there before anybody applied', () => {
    const stored = { ...live, metadata: { ...live.metadata, uid: 'u' } };
    const edited = withUpdatedManagedFields(
      stored,
      { ...stored, data: { a: '9', b: '1' } },
      by('kubectl-edit'),
      CONFIG_MAP,
    );
    expect(ownersOf(edited)).toEqual({ one: ['b'], 'kubectl-edit': ['a'] });
    const old = { ...configMap({ a: '1' }), metadata: { name: 'a', uid: 'u' } };
    const result = apply(old, configMap({ a: '2' }), by('one'), false, CONFIG_MAP);
    if (result.is !== 'conflict') throw new Error(result.is);
    expect(describeConflicts(result.conflicts).message).toContain(
      'conflict with "before-first-apply" using v1: .data.a',
    );
  });

  it('names what is of no type', () => {
    const wrong = { ...configMap({}), data: { a: 1 }, more: true } as unknown as KubeObject;
    expect(apply(undefined, wrong, by('one'), false, CONFIG_MAP)).toEqual({
      is: 'mistake',
      text: 'failed to create typed patch object (/a; /v1, Kind=ConfigMap): errors:\n  .data.a: expected string, got &value.valueUnstructured{Value:1}\n  .more: field not declared in schema',
    });
  });
});

it('tells elements of custom lists apart as their schema says', () => {
  const items = { type: 'object', properties: { id: { type: 'string' }, n: { type: 'integer' } } };
  const parts = {
    type: 'array',
    items,
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['id'],
  };
  const shape = shapeOfDefinition({ type: 'object', properties: { parts } });
  const widget = (...list: readonly object[]): KubeObject => ({
    apiVersion: 'e.com/v1',
    kind: 'Widget',
    metadata: { name: 'w' },
    parts: list,
  });
  const one = apply(undefined, widget({ id: 'a', n: 1 }), by('one'), false, shape);
  const two = one.is === 'object' ? apply(one.object, widget({ id: 'b' }), by('two'), false, shape) : one;
  expect(two).toMatchObject({ object: { parts: [{ id: 'a', n: 1 }, { id: 'b' }] } });
});

import { expect, test } from 'vitest';
import type { JournalEntry } from '../../../protocol/action.ts';
import { changedFields, branchDifferenceOf, toFlowYaml } from './difference.ts';
import { addPreStop } from './add-pre-stop.ts';
import { SHOP_MANIFEST } from './testing/shop.ts';

const container = (more: object) => ({ containers: [{ name: 'shop', image: 'nginx', ...more }] });

test('only what differs is told, under the keys that lead to it', () => {
  expect(changedFields(container({}), container({}))).toEqual([]);
  expect(changedFields(container({ image: 'a' }), container({ image: 'b', tty: true }))).toEqual([
    { depth: 0, a: 'containers:', b: 'containers:' },
    { depth: 1, a: '- name: shop', b: '- name: shop' },
    { depth: 2, a: 'image: a', b: 'image: b' },
    { depth: 2, a: null, b: 'tty: true' },
  ]);
});

test('a container that only one side has is told whole', () => {
  const two = { containers: [...container({}).containers, { name: 'log', image: 'busybox' }] };
  expect(changedFields(container({}), two)).toContainEqual({
    depth: 1,
    a: null,
    b: '- {name: log, image: busybox}',
  });
});

test('with equal manifests it is what was done', () => {
  const act = (line: string): JournalEntry => ({ atUs: 1, action: { kind: 'kubectl', session: 't1', line } });
  const pod = container({});
  const both = { pod, journal: [act('kubectl get pods')] };
  expect(branchDifferenceOf(both, { pod, journal: [...both.journal, act('delete pod web')] })).toEqual({
    kind: 'acts',
    rows: [{ depth: 0, a: null, b: 'kubectl delete pod web' }],
  });
});

test('values on one line are what YAML reads back', () => {
  expect(toFlowYaml({ a: ['x y', 1], b: 'yes: no', c: '' })).toBe('{a: [x y, 1], b: "yes: no", c: ""}');
});

test('a pause is written into the manifest, and nothing else is touched', () => {
  const paused = addPreStop(SHOP_MANIFEST, 'Deployment', 'shop') ?? '';
  expect(paused).toContain('replicas: 2 # enough for a quick run');
  expect(paused).toContain('lifecycle: { preStop: { sleep: { seconds: 5 } } }');
  expect(paused).toContain('kind: Service');
  expect(addPreStop(SHOP_MANIFEST, 'Deployment', 'other')).toBeUndefined();
  expect(addPreStop(paused, 'Deployment', 'shop')).toBeUndefined();
});

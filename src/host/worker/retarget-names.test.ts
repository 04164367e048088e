import { expect, test } from 'vitest';
import { type Action, isUncertain, type JournalEntry, type ObjectIdentity } from '../../protocol/action.ts';
import type { ObjectAt } from '../../protocol/update.ts';
import { retargetNames } from './retarget-names.ts';

const NEW = 'shop-55c559c89b';
const OLD = 'shop-64f4789bd';

function created(key: string, nodeName = 'node-1'): ObjectAt {
  const [resource, namespace, name = ''] = key.split('/');
  const generateName = resource === 'replicasets.apps' ? undefined : name.slice(0, -5);
  return { atUs: 1, key, object: { metadata: { name, namespace, generateName }, spec: { nodeName } } };
}

const SHOP = [
  created(`replicasets.apps/default/${NEW}`),
  created(`pods/default/${NEW}-lpmkt`, 'node-3'),
  created(`pods/default/${NEW}-8cb5l`, 'node-2'),
];
const kubectl = (line: string): Action => ({ kind: 'kubectl', session: 't1', line });

/** The journal that the actions leave, each seeing the ones before it. */
function journalOf(actions: readonly Action[], writes: readonly ObjectAt[] = SHOP): readonly Action[] {
  const journal: JournalEntry[] = [];
  for (const action of actions)
    journal.push({ atUs: 2, action: retargetNames(action, () => writes, journal) });
  return journal.map(({ action }) => action);
}

const linesOf = (lines: readonly string[], writes?: readonly ObjectAt[]) =>
  journalOf(lines.map(kubectl), writes).map((action) => (action.kind === 'kubectl' ? action.line : ''));

test('a name keeps its match, and different names get different objects', () => {
  expect(
    linesOf([`logs ${OLD}-7fll5`, `delete pod/${OLD}-9nwwf pod/${OLD}-7fll5`, `scale rs ${OLD}`]),
  ).toEqual([`logs ${NEW}-lpmkt`, `delete pod/${NEW}-8cb5l pod/${NEW}-lpmkt`, `scale rs ${NEW}`]);
});

test('a suffix that is shifted by one random number is not taken for a typing error', () => {
  expect(linesOf([`delete pod ${NEW}-pmktz`])).toEqual([`delete pod ${NEW}-lpmkt`]);
});

test('a name without an object left to match is reported, and stays', () => {
  const [action] = journalOf([kubectl(`delete pod ${OLD}-7fll5 ${OLD}-9nwwf ${OLD}-mk2cs`)]);
  expect(action).toMatchObject({ missing: [`${OLD}-mk2cs`], line: expect.stringMatching(/-mk2cs$/) });
  expect(action?.retargeted?.at(-1)).toEqual({ from: `${OLD}-mk2cs`, to: null });
});

test.each([
  ['a typing error', `delete pod ${NEW}-lpmtk`],
  ['a placeholder', `delete pod ${NEW}-xxxxx`],
  ['a name that Kubernetes would not generate', `delete pod ${NEW}-abcde`],
  ['another workload', 'delete pod cart-64f4789bd-7fll5'],
  ['a name for a new object', `kubectl run ${OLD}-7fll5 --image=nginx`],
  ['a deleted Pod', `delete pod ${NEW}-pqb4v`],
  ['a word that looks like an EndpointSlice', 'get service shop-https'],
])('%s is left alone', (_what, line) => {
  const gone = `pods/default/${NEW}-pqb4v`;
  const slice = created('endpointslices.discovery.k8s.io/default/shop-x7k2p');
  const [action] = journalOf(
    [kubectl(line)],
    [...SHOP, slice, created(gone), { atUs: 2, key: gone, object: null }],
  );
  expect(action).toMatchObject({ line });
  expect(action?.retargeted).toBeUndefined();
});

test('a name that was missing when it was typed is left alone', () => {
  const typed = { ...kubectl(`delete pod ${OLD}-7fll5`), missing: [`${OLD}-7fll5`] };
  expect(journalOf([typed])).toEqual([typed]);
});

test('once an action has named a Pod correctly, an unknown name is not matched to an older Pod', () => {
  const lines = [`logs ${NEW}-8cb5l`, `delete pod ${NEW}-7fll5`];
  expect(linesOf(lines)).toEqual(lines);
});

test('Pods of different ReplicaSets stay apart, and the newest ReplicaSet is matched first', () => {
  const next = 'shop-ffc9667bc';
  const writes = [
    ...SHOP,
    created(`replicasets.apps/default/${next}`),
    created(`pods/default/${next}-v5kxd`),
  ];
  expect(linesOf([`logs ${OLD}-7fll5`, 'logs shop-8569c595f4-88c28'], writes)).toEqual([
    `logs ${next}-v5kxd`,
    `logs ${NEW}-lpmkt`,
  ]);
});

test('the namespace, the cluster and the kind in the action choose between equally named workloads', () => {
  const writes = [
    created('pods/test/pi-bcdfg'),
    created('pods/default/pi-hjklm'),
    created('east:pods/default/pi-npqrs'),
    created('endpointslices.discovery.k8s.io/default/pi-tvwxz'),
  ];
  const matchOf = (line: string) => journalOf([kubectl(line)], writes)[0]?.retargeted?.[0]?.to;
  expect(matchOf('logs pi-24567')).toBe('pi-hjklm');
  expect(matchOf('logs pi-24567 -n test')).toBe('pi-bcdfg');
  expect(matchOf('logs pi-24567 --context east')).toBe('pi-npqrs');
  expect(matchOf('get endpointslice pi-24567')).toBe('pi-tvwxz');
});

test('a fault on a container prefers the Pod on the same node, and otherwise follows the Pod', () => {
  const crash = (node: string, pod: string): Action => ({
    kind: 'fault',
    fault: { kind: 'crash', part: `process/${node}/default/${pod}/nginx` },
  });
  expect(journalOf([crash('node-2', `${OLD}-7fll5`), crash('node-1', `${OLD}-9nwwf`)])).toMatchObject([
    crash('node-2', `${NEW}-8cb5l`),
    crash('node-3', `${NEW}-lpmkt`),
  ]);
});

test('dashboard clicks and requests of a real kubectl are retargeted', () => {
  const actions = (pod: string): Action[] => [
    { kind: 'dashboard', click: { do: 'delete', on: `pods/default/${pod}`, value: '' } },
    {
      kind: 'http',
      request: { id: 1, method: 'GET', uri: `/api/v1/namespaces/default/pods/${pod}`, headers: [], body: '' },
    },
  ];
  expect(journalOf(actions(`${OLD}-7fll5`))).toMatchObject(actions(`${NEW}-lpmkt`));
});

const at = (atUs: number, suffix: string): ObjectAt => ({
  ...created(`pods/default/${NEW}-${suffix}`),
  atUs,
});
const SCALED = [at(1, 'lpmkt'), at(2, '8cb5l'), at(30_000_000, 'v5kxd')];

function retargetOf(action: Action, writes = SCALED, namedElsewhere: readonly string[] = []) {
  const result = retargetNames(action, () => writes, [], new Set(namedElsewhere));
  return [result.retargeted?.[0]?.to?.slice(-5), isUncertain(result) ? 'uncertain' : 'sure'];
}

function identified(suffix: string, identity: Omit<ObjectIdentity, 'key'>): Action {
  const targets = [{ key: `pods/default/${NEW}-${suffix}`, ...identity }];
  return { ...kubectl(`delete pod ${NEW}-${suffix}`), targets };
}

test('an identity finds the object at its place, even if another one now has its name', () => {
  expect(retargetOf(identified('7fll5', { nth: 1, of: 3, createdAtUs: 900 }))).toEqual(['8cb5l', 'sure']);
  expect(retargetOf(identified('lpmkt', { nth: 1, of: 3, createdAtUs: 900 }))).toEqual(['8cb5l', 'sure']);
});

test('a terminating Pod that is still there changes no place', () => {
  const key = `pods/default/${NEW}-pqb4v`;
  const metadata = { name: `${NEW}-pqb4v`, generateName: `${NEW}-`, deletionTimestamp: 'soon' };
  const writes = [{ atUs: 0, key, object: { metadata } }, ...SCALED];
  expect(retargetOf(identified('7fll5', { nth: 1, of: 3, createdAtUs: 900 }), writes)).toEqual([
    '8cb5l',
    'sure',
  ]);
});

test('among other siblings, the object closest in time is a guess, and none is reported', () => {
  const action = identified('7fll5', { nth: 1, of: 2, createdAtUs: 29_000_000 });
  expect(retargetOf(action)).toEqual(['v5kxd', 'uncertain']);
  expect(retargetOf(action, [])).toEqual([undefined, 'uncertain']);
});

const recorded = (line: string): Action => ({ ...kubectl(line), release: '0.4.0' });

test('an old action gets the newest Pod, and never one that another action names', () => {
  const action = recorded(`delete pod ${NEW}-7fll5`);
  expect(retargetOf(action)).toEqual(['v5kxd', 'uncertain']);
  expect(retargetOf(action, SCALED, [`${NEW}-8cb5l`])).toEqual(['v5kxd', 'sure']);
  expect(retargetOf(action, SCALED, [`${NEW}-v5kxd`])).toEqual([undefined, 'uncertain']);
});

test('an old action whose Pod is gone in this run is uncertain', () => {
  const writes = [...SCALED, { ...at(31_000_000, 'v5kxd'), object: null }];
  expect(retargetOf(recorded(`logs ${NEW}-v5kxd`), writes)).toEqual([undefined, 'uncertain']);
});

test("a lab's setup keeps the Pod that it got in earlier releases", () => {
  const action: Action = { ...recorded(`delete pod ${NEW}-7fll5`), isScripted: true };
  expect(retargetOf(action, SCALED, [`${NEW}-lpmkt`])[0]).toBe('lpmkt');
});

import { expect, test } from 'vitest';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';
import { faultTesterOf } from '../../../src/host/fault-test/fault-test.ts';
import { HiddenBranch } from '../../../src/host/grader/hidden-branch.ts';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { type FaultFailure, TESTED_FAULTS } from '../../../src/protocol/addons/fault-test.ts';
import { branchRecord } from '../../../src/ui/session/current-moment.ts';
import { TimedSession } from '../../../src/ui/session/testing/timed-session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import type { Example, Trial } from '../../../src/ui/addons/extensions/extension-view.ts';
import { examples } from '../../../src/ui/addons/extensions/controller/api.ts';
import {
  replayFailure,
  runTests,
  testStoreOf,
} from '../../../src/ui/addons/extensions/controller/faults/run-tests.ts';
import {
  leaveReplay,
  ownBranchOf,
} from '../../../src/ui/addons/extensions/controller/faults/leave-replay.ts';
import { playedSteps } from '../../../src/ui/addons/extensions/controller/steps/verdict.ts';
import { POOL_FILES, POOL_LINE } from '../../../src/ui/addons/extensions/controller/testing/pool.ts';

recordCoarseViewStates();

const { source, trials } = examples[0] as Example;
const create = trials[0] as Trial;
const fixed = source.replace(`generateName: name + '-'`, 'name');

function testerOf(code: string, line = create.line, sample?: string) {
  const { world, timeline } = bootedCluster('nodes-1+single-cp', 1, 4e6);
  const branch = new HiddenBranch(world, timeline, 4e6);
  const files = { ...create.files, ...POOL_FILES, 'c.js': code };
  branch.run({ kind: 'kubectl', session: 't1', line: `orrery load c.js; ${line}`, files }, 60e6);
  branch.wait(10e6);
  return faultTesterOf(branch, 'c', sample);
}

test('the example fails with a stale cache, and the replay repeats that on its own branch after a reload too', async () => {
  const journal = memoryJournal();
  const page = await TimedSession.open(journal, 'nodes-1');
  const { session } = page;
  await session.kubectl(`orrery load c.js; ${create.line}`, 't1', { ...create.files, 'c.js': source });
  await page.wait(6, 500);
  await runTests(session, { name: 'c', kind: 'controller', source }, { seeds: 1 });
  const { results = {} } = testStoreOf(session).getState() ?? {};
  expect(TESTED_FAULTS.map((fault) => results[fault]?.[0]?.outcome).join()).toBe(
    'passed,passed,passed,failed',
  );
  const failure = results['stale-cache']?.[0] as FaultFailure;
  expect(failure).toMatchObject({
    finding: { code: 'count', params: { kind: 'Deployment', key: 'fault-test/blog', expected: 1, found: 2 } },
    line: source.split('\n').findIndex((line) => line.includes('api.create')) + 1,
    isGeneratedName: true,
  });

  await page.wait(1, 500);
  await page.type('kubectl create namespace later');
  await replayFailure(session, 'stale-cache', failure, 'failure');
  expect(session.playhead).toMatchObject({ us: failure.showAtUs, playing: true });
  expect(session.state.branches.map(({ name, journal: { length } }) => [name, length])).toEqual([
    ['main', 2],
    ['failure', failure.journal.length],
  ]);
  expect((await branchRecord(session)).journal).toEqual(failure.journal);
  await session.saveNow();
  const reloaded = (await TimedSession.open(journal, 'nodes-1')).session;
  const endUs = failure.showAtUs + 5e6;
  await reloaded.waitForFrontier(endUs);
  expect(reloaded.trace.objectsAt(endUs, 'deployments.apps/fault-test/')).toHaveLength(2);

  expect(playedSteps(session, 'c').at(-1)).toMatchObject({
    what: { code: 'faultTest.verdict.count', params: { found: 2 } },
    standUs: failure.endUs,
  });
  await runTests(session, { name: 'c', kind: 'controller', source }, { seeds: 1 });
  expect(testStoreOf(session).getState()).toMatchObject({
    samples: { chosen: 'default/blog' },
    results: { restart: [{ outcome: 'passed' }] },
  });

  await leaveReplay(session);
  await session.kubectl('orrery load c.js', 't1', { 'c.js': fixed });
  await page.wait(2, 500);
  expect(session.state).toMatchObject({
    branch: 'main',
    player: { status: 'live' },
    branches: { length: 2 },
  });
  expect(ownBranchOf(session.state)).toBeUndefined();
  const objectsNow = (prefix: string) => session.trace.objectsAt(session.playhead.us, prefix);
  expect(objectsNow('deployments.apps/fault-test/')).toEqual([]);
  expect(objectsNow('namespaces/later')).toHaveLength(1);
  expect(JSON.stringify(objectsNow('configmaps/orrery-extensions/c'))).not.toContain('generateName');
});

const mirror = (metadata: string) => `export function reconcile({ namespace, name }, api) {
  const map = api.get('ConfigMap', namespace, name)
  if (!map?.metadata.labels?.mirror || api.get('Secret', namespace, name)) return
  api.create({ kind: 'Secret', metadata: { namespace, name, ${metadata} } })
}
export const reconciles = 'ConfigMap'
export const owns = ['Secret']
export const rules = [{ apiGroups: [''], resources: ['*'], verbs: ['*'] }]`;
const CONFIG_MAPS =
  'kubectl create cm a; kubectl label cm a mirror=true; kubectl create cm plain; kubectl create ns fault-test';

test.each(['ownerReferences: [api.ownerReference(map)]', ''])(
  'copies an object that the controller acts on, and not the newest: %s',
  (metadata) => {
    const tester = testerOf(mirror(metadata), CONFIG_MAPS);
    const { outcome, samples } = tester('restart', 1);
    expect([outcome, samples?.chosen]).toEqual(['passed', 'default/a']);
    expect(samples?.keys).toEqual(metadata ? ['default/a', 'default/plain'] : ['default/plain', 'default/a']);
    expect(tester('conflict', 1)).toMatchObject({ outcome: 'skipped', hasWrite: false });
  },
);

test('says that the controller writes nothing for the object that the user chose', () => {
  expect(testerOf(mirror(''), CONFIG_MAPS, 'default/plain')('restart', 1)).toMatchObject({
    problem: { code: 'no-writes' },
    samples: { chosen: 'default/plain' },
  });
});

test('with a fixed name, it passes all four', () => {
  const tester = testerOf(fixed);
  for (const fault of TESTED_FAULTS)
    expect(
      [1, 2].map((seed) => tester(fault, seed).outcome),
      fault,
    ).toEqual(['passed', 'passed']);
});

test('a write that is not repeated is found, a random value is ignored, and a fault that cannot fire is no pass', () => {
  const tester = testerOf(
    `export function reconcile({ namespace, name }, api) {
      if (!api.get('Secret', namespace, name) || api.uncached.get('ConfigMap', namespace, name)) return
      const made = api.create({ kind: 'ConfigMap', metadata: { namespace, name }, data: { id: '' + Math.random() } })
      api.patch(made, { data: { state: 'done' } })
    }
    export const reconciles = 'Secret'
    export const rules = [{ apiGroups: [''], resources: ['*'], verbs: ['*'] }]`,
    'kubectl create secret generic x',
  );
  expect(tester('lost-response', 1)).toMatchObject({
    finding: { code: 'field', params: { path: 'data.state', expected: '"done"', found: '–' } },
    faultLine: 3,
  });
  expect(tester('stale-cache', 1).outcome).not.toBe('failed');
  expect(tester('lost-response', 2).outcome).toBe('passed');
  expect(tester('conflict', 1).outcome).toBe('skipped');
});

test.each([
  ['no-object', fixed, 'true'],
  ['fails', fixed.replace('if (!site) return', ''), create.line],
])('says why it cannot test: %s', (code, program, line) => {
  expect(testerOf(program, line)('restart', 1)).toMatchObject({ outcome: 'untestable', problem: { code } });
});

const CREATE_POD = `api.create({ kind: 'Pod', metadata: { ...metadata, name: name + '-' + i }, spec })`;
const testPool = (first: string, body: string, size = 4) =>
  testerOf(
    POOL_FILES['pool.js'].replace(/for \(.*/, `for (let i = ${first}; i < pool.spec.size; i++) ${body}`),
    POOL_LINE.replace('orrery load pool.js;', '').replace('p.yaml', `<(sed s/4/${size}/ p.yaml)`),
  )('restart', 1);

test.each([
  ['replace-fails', CREATE_POD],
  ['not-replaced', `try { ${CREATE_POD} } catch {}`],
])('a controller that cannot replace a deleted Pod does not pass: %s', (code, body) => {
  expect(testPool('pods.length', body)).toMatchObject({
    outcome: 'untestable',
    problem: { code, params: { kind: 'Pod', name: 'p-0', expected: 4, found: 3 } },
  });
});

test('the counts without faults show a controller that never scales down', () => {
  const { counts } = testPool(
    '0',
    `if (!pods.some((pod) => pod.metadata.name === name + '-' + i)) ${CREATE_POD}`,
  );
  expect(counts).toMatchObject({ kind: 'Pod', hasLeftovers: true });
  expect(counts?.steps.map(({ params }) => params?.['count'])).toEqual([4, 4, 5, 5]);
});

test('a controller that cannot replace one of several Pods is also found with a sample of size 1', () => {
  expect(testPool('pods.length', CREATE_POD, 1)).toMatchObject({
    problem: { code: 'replace-fails', params: { expected: 2, found: 1 } },
  });
});

/** The user's scheduler plugins, in a running cluster. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decisionOf } from '../../../src/scheduling/framework/decision.ts';
import { pastDecisionOf, whatIfDecisionOf } from '../../../src/engine/inspect/what-if-decision.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

const example = (name: string) => readFileSync(`src/ui/addons/extensions/plugin/examples/${name}.js`, 'utf8');

function cluster(preset = 'standard') {
  const world = terminal(preset);
  const { type, get, list, timeline } = world;
  const load = (source: string, name = 'mine') =>
    type(`orrery load ${name}.js`, 1, { [`${name}.js`]: source });
  const run = (name: string, cpu = '100m', spec = {}) => {
    const containers = [{ name, image: 'nginx', resources: { requests: { cpu } } }];
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } };
    world.apply(JSON.stringify(pod));
  };
  /** The Pod's node, or why it has none. */
  const fate = (name: string) => {
    const { spec, status } = get<Pod>(`pod ${name}`);
    return spec.nodeName ?? `${status?.conditions?.[0]?.reason}: ${status?.conditions?.[0]?.message}`;
  };
  const record = () => pastDecisionOf(timeline.simulator, 'kube-scheduler/cp-1');
  const decision = () => decisionOf(record() as NonNullable<ReturnType<typeof record>>);
  const nodesUsed = () => new Set(list<Pod>('pods').map(({ spec }) => spec.nodeName)).size;
  return { ...world, load, run, fate, record, decision, nodesUsed };
}

const ONLY = (node: string) => `export const filter = (pod, node) => node.name === '${node}';`;

test('bin packing puts a Deployment on one node, and unloading it spreads the next one', () => {
  const { load, type, nodesUsed, decision, record } = cluster();
  expect(load(example('bin-packing'))).toContain(
    'Loaded scheduler plugin mine: filter and score (weight 20).',
  );
  type('kubectl create deployment web --image=nginx --replicas=0');
  type('kubectl set resources deployment web --requests=cpu=400m');
  type('kubectl scale deployment web --replicas=3', 3);
  expect(nodesUsed()).toBe(1);
  const { nodes, chosen, user } = decision();
  const winner = nodes.find(({ name }) => name === chosen);
  const share = Math.round((100 * 1200) / (winner?.capacity.milliCpu ?? 0));
  expect(winner?.scores.at(-1)).toEqual({ plugin: 'mine', raw: share, normalized: share, weight: 20 });
  expect(user?.defaultWinners).toHaveLength(2);
  expect(user?.defaultWinners).not.toContain(chosen);
  const whatIf = (milliCpu: number) => whatIfDecisionOf(record(), { milliCpu, tainted: [], cordoned: [] });
  expect(whatIf(400)).toEqual(decision());
  expect(whatIf((winner?.capacity.milliCpu ?? 0) - 1)?.message).toContain('2 node(s) were rejected by mine');
  type('orrery unload mine', 3);
  type('kubectl scale deployment web --replicas=5', 3);
  expect(nodesUsed()).toBe(3);
  expect(decision().user).toBeUndefined();
});

test('a rejected Pod is retried when a node, the Pod or the plugin changes, and not in between', () => {
  const { load, run, fate, type, decision, wait } = cluster();
  load(`export const filter = (pod, { metadata }) => metadata.annotations?.open === pod.name || 'closed';`);
  for (const name of ['a', 'b', 'c']) run(name);
  expect(fate('c')).toMatch(/^Unschedulable: 0\/3 nodes are available: 3 closed\./);
  wait(30);
  expect(decision().attempt).toBe(1);
  type('kubectl annotate node node-2 open=a');
  expect([fate('a'), fate('b')]).toEqual(['node-2', expect.stringContaining('closed')]);
  load(`export const filter = (pod, node) => pod.labels.to === node.name;`);
  expect(fate('b')).toContain('3 node(s) were rejected by mine');
  type('kubectl label pod b to=node-3');
  expect(fate('b')).toBe('node-3');
  type('kubectl delete namespace orrery-extensions', 10);
  expect(fate('c')).toMatch(/^node-/);
});

test('the code sees amounts, the real objects and assumed Pods, and only nodes that passed the other filters', () => {
  const { load, type, run, decision, nodesUsed } = cluster();
  load(ONLY('node-1'), 'a-first');
  run('old', '1500m');
  load(`export function filter(p, n) {
    const [{ requests, spec, status, metadata }] = n.pods;
    console.log(p.requests.cpu, n.requested.cpu, n.requested.pods, n.allocatable.pods, n.labels['kubernetes.io/os']);
    console.log(p.spec.containers[0].image, n.status.nodeInfo.operatingSystem, requests.cpu, spec.nodeName, metadata.name, typeof status.phase);
    return true;
  }`);
  run('new', '0.25');
  expect(decision().user?.runs[1]?.logs).toEqual([
    { line: 3, point: 'filter', node: 'node-1', text: '250 1500 1 110 linux' },
    { line: 4, point: 'filter', node: 'node-1', text: 'nginx linux 1500 node-1 old string' },
  ]);
  type('orrery unload a-first; kubectl delete pods --all --force', 3);
  load('export const filter = (pod, node) => node.pods.length === 0;');
  type('kubectl create deployment web --image=nginx --replicas=4', 3);
  expect(nodesUsed()).toBe(4);
  expect(decision().message).toContain('3 node(s) were rejected by mine');
});

test('preemption asks the filter which Pods have to go', () => {
  const { load, type, run, fate, list, wait } = cluster();
  load(`export const filter = (pod, node) => node.name === 'node-1' && node.pods.length < 2;`);
  type('kubectl create priorityclass high --value=100');
  run('a');
  run('b');
  run('urgent', '100m', { priorityClassName: 'high' });
  wait(40);
  expect(fate('urgent')).toBe('node-1');
  expect(list('pods')).toHaveLength(2);
});

test('an error fails only that attempt, with its place, and the fixed plugin places the Pod at once', () => {
  const { load, run, fate, decision, type } = cluster();
  load('export const filter = () => false;');
  run('web');
  const failure = (source: string) => {
    load(source);
    return fate('web').replace('SchedulerError: ', '');
  };
  const FILTER = 'running "mine" filter plugin: mine.js';
  const SCORE = 'running Score plugins: plugin "mine" failed with: mine.js';
  expect(
    failure(`export function filter(pod, node) {\n  return node.name !== 'node-2' || pod.no.field;\n}`),
  ).toMatch(/^running "mine" filter plugin: mine\.js:2:\d+: TypeError/);
  expect(decision().user?.runs[0]?.failure).toMatchObject({
    point: 'filter',
    node: 'node-2',
    error: { line: 2 },
  });
  expect(failure('export function score() {\n  for (;;);\n}')).toMatch(
    /failed with: mine\.js:\d.*endless loop/,
  );
  expect(failure('export function filter() {}')).toBe(
    `${FILTER}: filter returned undefined, but must return true, false or a string with the reason. Is a return statement missing?`,
  );
  expect(failure('export const score = () => 12.5;')).toBe(
    `${SCORE}: score returned 12.5, but must return a whole number from 0 to 100. Use Math.round().`,
  );
  expect(failure('export const score = (pod) => pod.requests.cpus * 2;')).toContain('returned NaN');
  expect(failure('export const score = async () => 1;')).toContain('Remove "async"');
  expect(failure('Array.prototype.push = () => 0; export const score = () => 1;')).toContain(
    'broke a built-in',
  );
  expect(failure('export const score = () => 101;')).toBe(
    'applying score defaultWeights on Score plugins: plugin "mine" returns an invalid score 101, it should in the range of [0, 100] after normalizing',
  );
  expect(load('export const score = () => 1, weight = 0.5;')).toContain('weight must be a whole number');
  type(`kubectl patch configmap mine -n orrery-extensions -p '{"data":{"index.js":"{"}}'`);
  expect(fate('web')).toMatch(/filter plugin: mine\.js:1:\d+: SyntaxError/);
  type('sleep 30', 30);
  expect(decision().attempt).toBeGreaterThan(12);
  expect(failure(ONLY('node-3'))).toBe('node-3');
});

test('a standby, and a scheduler that restarts, use the plugin', () => {
  const { load, run, fate, act, wait } = cluster('ha+standbys');
  load(ONLY('node-2'));
  for (const machine of ['cp-1', 'cp-2', 'cp-3']) {
    const fault = { kind: 'crash', part: `kube-scheduler/${machine}` } as const;
    act({ kind: 'fault', fault });
    wait(20);
    run(machine);
    expect(fate(machine)).toBe('node-2');
    act({ kind: 'heal-all' });
  }
});

import { expect, test } from 'vitest';
import { BOOT_UNTIL_US, DEFAULT_WORLD } from '../../../src/protocol/default-world.ts';
import { isPodReady } from '../../../src/kube/pods/pod-status.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { schedulingCyclesOf } from '../../../src/ui/narration/decision/cycles.ts';
import { storyOf } from '../../../src/ui/narration/story.ts';
import { openStoryHarness } from '../../../src/ui/narration/story/testing/story-harness.ts';

const FIRST_POD = 'kubectl run web --image=nginx:1.27';
const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
const ADD_ONS = /coredns|metrics-server/;

function open(preset: string = DEFAULT_WORLD.preset) {
  const harness = openStoryHarness(DEFAULT_WORLD.seed, preset);
  const run = (line: string) => harness.tell({ kind: 'kubectl', session: 't1', line }, 1);
  const output = () =>
    harness.trace
      .logsOf('t1', Number.POSITIVE_INFINITY)
      .map(({ text }) => text)
      .join('\n');
  return { ...harness, run, output };
}

test('DNS, metrics and storage work from the first picture', () => {
  const { trace, run, output } = open();
  const pods = trace.objectsAt(BOOT_UNTIL_US, 'pods/');
  expect(pods.map(({ object }) => isPodReady(object as Pod))).toEqual([true, true, true]);
  run('kubectl top nodes');
  expect(output()).toMatch(/node-1 +\d+m/);
  for (const line of [SHOP, 'kubectl expose deployment shop --port=80']) run(line);
  run('kubectl exec deploy/shop -- curl -sI shop');
  expect(output()).toContain('HTTP/1.1 200 OK');
  run('kubectl get storageclass');
  expect(output()).toContain('local-path (default)');
});

test('the first Pod has the same story as without add-ons, and all nodes still tie', () => {
  const [plain, usual] = [open('ha'), open()];
  const codesOf = ({ run }: typeof plain) =>
    run(FIRST_POD)
      .map(({ what }) => what.code)
      .sort();
  expect(codesOf(usual)).toEqual(codesOf(plain));
  const [cycle] = schedulingCyclesOf(usual.trace, 'pods/default/web');
  expect(cycle?.decision.tied).toEqual(['node-1', 'node-2', 'node-3']);
});

test("when a node fails, the story follows the user's Pod and not CoreDNS", () => {
  const { trace, run, act, runTo } = open();
  run(SHOP);
  const before = storyOf(trace, 1).length;
  const nodesOf = (prefix: string) =>
    trace.objectsAt(trace.frontierUs, prefix).map(({ object }) => (object as Pod).spec.nodeName);
  const dnsNodes = nodesOf('pods/kube-system/coredns-');
  const machine = nodesOf('pods/default/shop-').find((node) => dnsNodes.includes(node)) ?? '';
  act({ kind: 'fault', fault: { kind: 'power-off', machine } });
  runTo(trace.frontierUs + 370_000_000);
  const steps = storyOf(trace, 1).slice(before);
  expect(JSON.stringify(steps)).not.toMatch(ADD_ONS);
  expect(steps.filter(({ chapter }) => chapter === 'choose').at(0)?.subject).toMatch(/^pods\/default\/shop-/);
});

test('an add-on without a simulated log says so', () => {
  const { run, output } = open();
  run('kubectl logs -n kube-system deployment/metrics-server');
  expect(output()).toContain('the log of this program is not simulated');
});

test('a drain ends, and a command about an add-on is narrated', () => {
  const { run } = open();
  run(SHOP);
  expect(run('kubectl drain node-2').at(-1)?.ending).toBe('done');
  const steps = run('kubectl scale deployment coredns -n kube-system --replicas=3');
  expect(steps.find(({ chapter }) => chapter === 'choose')?.subject).toMatch(ADD_ONS);
});

test('nginx reports the version of its image in its log, its headers and its error pages', () => {
  const { run, output } = open();
  run('kubectl run old --image=nginx:1.25.3');
  run('kubectl logs old; kubectl exec old -- curl -si localhost/missing');
  expect(output().match(/nginx\/\d[\d.]+/g)).toEqual(Array(3).fill('nginx/1.25.3'));
});

import { expect, test } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import { createTimeline, createWorld, type Timeline } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;

const printed = ({ simulator }: Timeline, fromUs: number) =>
  simulator.trace
    .events()
    .flatMap((event) =>
      event.kind === 'log' && event.part === 'kubectl' && event.atUs >= fromUs ? [event.text] : [],
    )
    .join('\n');

function ask(timeline: Timeline, line: string, waitInUs: number): string {
  const fromUs = timeline.frontierUs;
  timeline.act(fromUs, { kind: 'kubectl', session: 't1', line });
  timeline.run(fromUs + waitInUs);
  return printed(timeline, fromUs);
}

function act(timeline: Timeline, action: Action, waitInUs: number): void {
  timeline.act(timeline.frontierUs, action);
  timeline.run(timeline.frontierUs + waitInUs);
}

test('a machine joins, gets Pods and an address for them, and goes again; every instant can be reached again', () => {
  const timeline = createTimeline(createWorld('nodes-1', 7));
  timeline.run(5 * SECOND);
  act(timeline, { kind: 'add-machine', machine: 'node-2' }, 20 * SECOND);
  expect(ask(timeline, 'kubectl get nodes', SECOND)).toMatch(/node-2 +Ready/);
  const spec = ask(timeline, 'kubectl get node node-2 -o jsonpath={.spec.podCIDR}', SECOND);
  expect(spec).toContain('10.244.2.0/24');
  const pods = ask(timeline, 'kubectl create deployment web --image=nginx --replicas=4', 30 * SECOND);
  expect(pods).toContain('created');
  const wide = ask(timeline, 'kubectl get pods -o wide', SECOND);
  expect(wide.match(/Running .* node-2/g)).toHaveLength(2);
  const address = /10\.244\.2\.\d+/.exec(wide)?.[0] ?? '';
  // Across the network from the old node to the new one.
  const page = ask(
    timeline,
    `kubectl run ask --image=busybox --rm -i --restart=Never --overrides='{"spec":{"nodeName":"node-1"}}' -- wget -qO- http://${address}/`,
    20 * SECOND,
  );
  expect(page).toContain('Welcome to nginx');

  const withTwoUs = timeline.frontierUs;
  const hash = timeline.simulator.stateHash();
  timeline.run(withTwoUs + SECOND);
  act(timeline, { kind: 'remove-machine', machine: 'node-2' }, 60 * SECOND);
  expect(ask(timeline, 'kubectl get nodes', SECOND)).toMatch(/node-2 +NotReady/);
  expect(timeline.at(withTwoUs, (simulator) => simulator.stateHash())).toBe(hash);
  expect(timeline.at(SECOND, (simulator) => simulator.partsOn('node-2'))).toEqual([]);
  act(timeline, { kind: 'add-machine', machine: 'node-2' }, 30 * SECOND);
  expect(ask(timeline, 'kubectl get nodes', SECOND)).toMatch(/node-2 +Ready/);
});

test('a machine of the beginning can go, too, and its name comes back as a new one', () => {
  const timeline = createTimeline(createWorld('ha', 7));
  timeline.run(5 * SECOND);
  const links = timeline.simulator.allLinks().length;
  act(timeline, { kind: 'remove-machine', machine: 'node-3' }, 10 * SECOND);
  expect(timeline.simulator.partsOn('node-3')).toEqual([]);
  act(timeline, { kind: 'add-machine', machine: 'node-3' }, 90 * SECOND);
  expect(timeline.simulator.allLinks()).toHaveLength(links);
  expect(ask(timeline, 'kubectl get nodes', SECOND)).toMatch(/node-3 +Ready/);
  for (const machine of ['node-3', 'cp-1', 'attic'])
    expect(() => act(timeline, { kind: 'add-machine', machine }, 1)).toThrow(machine);
});

test('an add-on is installed from the address of its manifest while the cluster runs', () => {
  const timeline = createTimeline(createWorld('standard', 7));
  timeline.run(5 * SECOND);
  const url = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
  expect(ask(timeline, `kubectl apply -f ${url}`, 90 * SECOND)).toContain(
    'deployment.apps/metrics-server created',
  );
  expect(ask(timeline, 'kubectl top nodes', 2 * SECOND)).toMatch(/node-1 +\d+m/);
  expect(ask(timeline, 'kubectl apply -f https://example.com/any.yaml', SECOND)).toContain(
    'cannot be fetched',
  );
});

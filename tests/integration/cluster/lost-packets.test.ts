import { describe, expect, test } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import type { Fault } from '../../../src/protocol/fault.ts';
import type { ClientsDetail } from '../../../src/protocol/view-state.ts';
import type { NodeKernelState } from '../../../src/engine/network/node-kernel/types.ts';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {type: NodePort, selector: {app: shop}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: v1
kind: Pod
metadata: {name: box}
spec: {nodeName: node-1, containers: [{name: box, image: "debian:12", command: [sleep, 1d]}]}
`;

/** A shop of three Pods that has been running for a while. */
function rig(preset: string) {
  const timeline = createTimeline(createWorld(preset, 11));
  const act = (action: Action, seconds: number) => {
    timeline.act(timeline.frontierUs, action);
    timeline.run(timeline.frontierUs + seconds * SECOND);
  };
  const { simulator } = timeline;
  timeline.run(5 * SECOND);
  const files = { 'shop.yaml': SHOP };
  act({ kind: 'kubectl', session: 't1', line: 'kubectl apply -f shop.yaml', files }, 40);
  const clients = () => {
    const number = simulator.indexOf('clients');
    return simulator.partAt(number).viewState(simulator.states[number], simulator.nowUs)
      .detail as ClientsDetail;
  };
  const tracked = () =>
    [1, 2, 3].map(
      (i) => (simulator.states[simulator.indexOf(`kernel/node-${i}`)] as NodeKernelState).tracked.size,
    );
  return { timeline, simulator, act, clients, tracked };
}

describe('the network between Pods loses packets', () => {
  test('people outside are answered all the same, through the rules of two nodes, and nothing is left behind', () => {
    const { act, clients, tracked } = rig('standard');
    const loss = (a: string, b: string): Fault => ({ kind: 'loss', a, b, share: 0.05 });
    const begin = [loss('clients', 'kernel/node-1'), loss('kernel/node-1', '*')];
    act({ kind: 'faults', begin, heal: [] }, 1);
    const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 5, keptConnections: 0, headers: [] };
    act({ kind: 'traffic', traffic }, 20);
    const { sent, waiting, answers } = clients();
    expect(answers).toEqual([{ code: '200', count: sent - waiting }]);
    expect(waiting).toBeLessThan(10);
    act({ kind: 'traffic', traffic: { ...traffic, perSecond: 0 } }, 0);
    expect(sent).toBeGreaterThan(80);
    act({ kind: 'heal-all' }, 300);
    expect(tracked()).toEqual([0, 0, 0]);
  });

  test.each([
    ['one node', 'kernel/node-2', true],
    ['every request', 'clients', false],
  ])(
    'traffic that stops while %s hangs keeps the successes only if there were any',
    (_, from, hasSuccesses) => {
      const { act, clients } = rig('standard');
      const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 20, keptConnections: 0, headers: [] };
      act({ kind: 'traffic', traffic }, 2);
      act({ kind: 'fault', fault: { kind: 'cut', from, to: 'kernel/node-1' } }, 4);
      act({ kind: 'traffic', traffic: { ...traffic, perSecond: 0 } }, 1);
      expect(clients().recent.at(-1)).toBe('ETIMEDOUT');
      expect(clients().recent.includes('200')).toBe(hasSuccesses);
    },
  );

  test('a DNS question that is lost is asked again after the time-out of /etc/resolv.conf', () => {
    const { timeline, simulator, act } = rig('add-ons');
    const from = simulator.trace.length;
    act({ kind: 'fault', fault: { kind: 'cut', from: 'kernel/node-1', to: '*' } }, 0);
    act({ kind: 'kubectl', session: 't1', line: 'kubectl exec box -- getent hosts shop' }, 2);
    act({ kind: 'heal-all' }, 10);
    const events = timeline.simulator.trace.events(from);
    const questions = events.flatMap((event) =>
      event.kind === 'hop' && event.from.endsWith('/getent') && event.verb.endsWith('?') ? [event.atUs] : [],
    );
    const [first = 0, ...others] = questions;
    expect(others.some((atUs) => Math.abs(atUs - first - 5 * SECOND) < 50_000)).toBe(true);
    const printed = events.flatMap((event) => (event.kind === 'log' ? [event.text] : []));
    expect(printed.join('\n')).toContain('shop.default.svc.cluster.local');
  });

  test.each([
    ['-m 3', undefined, /^curl: \(28\) Resolving timed out after 3000 milliseconds$/m],
    ['--connect-timeout 7', undefined, /^curl: \(28\) Resolving timed out after 7000 milliseconds$/m],
    ['', undefined, /^curl: \(6\) Could not resolve host: shop$/m],
    ['-m 3', '0.4.0', /^curl: \(6\) Could not resolve host: shop$/m],
  ])('curl %s without DNS, recorded by %s', (flag, release, error) => {
    const { simulator, act } = rig('standard');
    const line = `kubectl exec deploy/shop -- curl -sS ${flag} shop`;
    const from = simulator.trace.length;
    act({ kind: 'kubectl', session: 't1', line, ...(release && { release }) }, 90);
    const printed = simulator.trace
      .events(from)
      .flatMap((event) => (event.kind === 'log' ? [event.text] : []));
    expect(printed.join('\n')).toMatch(error);
  });
});

import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import type { Fault } from '../../../protocol/fault.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { balancerTargetsAt } from './cloud-balancer.ts';
import { droppedPacketAt } from './dropped-packets.ts';
import { sceneTrafficAt } from './services.ts';

function openShop(preset: string) {
  const { trace, act, runTo } = openStoryHarness(42, preset);
  /** Returns the instant `seconds` after the action. */
  const run = (action: Action, seconds: number): number => {
    const us = trace.frontierUs + seconds * 1_000_000;
    act(action);
    runTo(us);
    return us;
  };
  const lines = [
    'kubectl create deployment shop --image=nginx:1.27',
    'kubectl create service loadbalancer shop --tcp=80:80',
  ];
  for (const line of lines) run({ kind: 'kubectl', session: 't1', line }, 8);
  return { trace, run };
}

const traffic = (url: string, keptConnections = 0): Action => ({
  kind: 'traffic',
  traffic: { url, perSecond: 10, keptConnections, headers: [] },
});

const CASES: readonly (readonly [Fault, readonly (number | 'unhealthy')[]])[] = [
  [{ kind: 'power-off', machine: 'node-1' }, ['unhealthy', 50, 50]],
  [{ kind: 'cut', from: 'kernel/node-2', to: 'clients' }, [50, 'unhealthy', 50]],
  [{ kind: 'isolate', part: 'kernel/node-3' }, [50, 50, 'unhealthy']],
  // The load balancer does not ask Kubernetes, so a NotReady node still gets its share.
  [{ kind: 'stop', part: 'kubelet/node-1' }, [33, 33, 33]],
];

test.each(CASES)('the load balancer sends requests only to the nodes shown healthy: %j', (fault, shares) => {
  const { trace, run } = openShop('standard+cloud');
  expect(sceneTrafficAt(trace, run(traffic('http://203.0.113.1/'), 1)).balancer).toBe('203.0.113.1');
  const targets = balancerTargetsAt(trace, run({ kind: 'fault', fault }, 5));
  expect(targets.map(({ percent, isHealthy }) => (isHealthy || percent > 0 ? percent : 'unhealthy'))).toEqual(
    shares,
  );
  expect(targets.map(({ isHealthy }) => isHealthy)).toEqual(shares.map((share) => share !== 'unhealthy'));
});

test('a response that cannot leave the node is listed with each retransmission', () => {
  const { trace, run } = openShop('standard');
  const service = JSON.stringify(trace.objectAt('services/default/shop', trace.frontierUs));
  const url = `http://192.0.2.10:${/"nodePort":(\d+)/.exec(service)?.[1]}/`;
  const healthy = run(traffic(url, 1), 2);
  expect([droppedPacketAt(trace, healthy), sceneTrafficAt(trace, healthy).balancer]).toEqual([null, '']);
  const fault = { kind: 'cut', from: 'kernel/node-1', to: 'clients' } as const;
  const packet = droppedPacketAt(trace, run({ kind: 'fault', fault }, 5));
  expect(packet).toMatchObject({ verb: '200', isToClients: true });
  expect(packet?.offsetsInUs.map((us) => (us / 1e6).toFixed(1))).toEqual(['0.0', '0.2', '0.6', '1.4', '3.0']);
  expect(droppedPacketAt(trace, run(traffic(url), 5))?.verb).toBe('SYN-ACK');
});

import { describe, expect, test } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import type { NodeKernelState } from '../../../src/engine/network/node-kernel/types.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';

const SECOND = 1_000_000;

function rig() {
  const { timeline } = bootedCluster('standard', 5, 5 * SECOND);
  const act = (action: Action, seconds: number) => {
    timeline.act(timeline.frontierUs, action);
    timeline.run(timeline.frontierUs + seconds * SECOND);
  };
  const kubectl = (line: string, seconds = 5) => act({ kind: 'kubectl', session: 't1', line }, seconds);
  const viewState = (id: string) =>
    timeline.simulator
      .partAt(timeline.simulator.indexOf(id))
      .viewState(timeline.simulator.states[timeline.simulator.indexOf(id)], 0).detail;
  const processes = () =>
    timeline.simulator.present().flatMap(([, { id, kind }]) => (kind === 'process' ? [id] : []));
  return { timeline, act, kubectl, viewState, processes };
}

describe('programs of containers in the standard world', () => {
  test('a web server is a part as long as its container runs; a container that talks to nobody is none', () => {
    const { kubectl, processes } = rig();
    kubectl('kubectl run web --image=nginx:1.27', 20);
    kubectl('kubectl run quiet --image=registry.k8s.io/pause:3.10', 8);
    expect(processes()).toEqual([expect.stringMatching(/^process\/node-\d\/default\/web\/web$/)]);
    kubectl('kubectl delete pod web --now', 5);
    expect(processes()).toEqual([]);
  });

  test('rules that somebody flushed are written again at the next look of kube-proxy', () => {
    const { timeline } = rig();
    const { simulator } = timeline;
    const rules = () =>
      (
        simulator.states[simulator.indexOf('kernel/node-1')] as NodeKernelState
      ).rules.iptables.ipv4.tables.nat.get('KUBE-SERVICES')?.rules.length;
    const before = rules();
    for (const words of ['-t nat -F', '-t mangle -X KUBE-PROXY-CANARY'])
      simulator.dispatch(
        simulator.indexOf('kernel/node-1'),
        {
          kind: 'message',
          from: 'network-agent/node-1',
          wire: 'netlink',
          verb: 'iptables',
          body: { kind: 'iptables', family: 'ipv4', arguments: words.split(' ') },
          exchange: 0,
          hop: simulator.trace.length,
        },
        simulator.trace.length,
        false,
      );
    expect(rules()).toBe(0);
    timeline.run(timeline.frontierUs + 35 * SECOND);
    expect(rules()).toBe(before);
  });
});

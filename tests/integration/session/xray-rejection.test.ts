import { expect, test } from 'vitest';
import { describeEvent } from '../../../src/engine/inspect/event-detail.ts';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';
import type { Action } from '../../../src/protocol/action.ts';
import { SECOND } from '../../../src/ui/inside/testing/record.ts';
import { rejectingRuleOf } from '../../../src/ui/inside/node-kernel/describe-rule.ts';

function serviceWithoutEndpoints(preset: string) {
  const timeline = createTimeline(createWorld(preset, 1));
  const act = (action: Action, seconds: number) => {
    timeline.act(timeline.frontierUs, action);
    timeline.run(timeline.frontierUs + seconds * SECOND);
  };
  const kubectl = (line: string, seconds = 12) =>
    act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` }, seconds);
  timeline.run(5 * SECOND);
  kubectl('create service nodeport shop --tcp=80 --node-port=30080');
  const detailOf = (verb: string) => {
    const { simulator } = timeline;
    const hop = simulator.trace.events().find((event) => event.kind === 'hop' && event.verb === verb);
    return describeEvent(simulator, hop?.id ?? 0);
  };
  return { act, kubectl, detailOf };
}

test.each([
  ['standard', 'KUBE-EXTERNAL-SERVICES', /"default\/shop:80 has no endpoints".* -j REJECT/],
  ['standard+nftables', 'reject-chain', /reject/],
])('%s: a node port without endpoints shows the rule that rejects', (preset, chain, rule) => {
  const { act, kubectl, detailOf } = serviceWithoutEndpoints(preset);
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1, keptConnections: 0, headers: [] };
  act({ kind: 'traffic', traffic }, 2);
  const ruleNow = () => {
    const { passage, rejection } = detailOf('unreachable') ?? {};
    expect(passage).toBeUndefined();
    expect(rejection).toMatchObject({ kernel: 'kernel/node-1', to: '192.0.2.10:30080' });
    return rejection && rejectingRuleOf(rejection);
  };
  expect(ruleNow()).toMatchObject({ chain, text: expect.stringMatching(rule) });
  kubectl('run shop --image=nginx:1.27 --labels=app=shop');
  expect(ruleNow()).toMatchObject({ chain: '', text: expect.stringMatching(rule) });
});

test("a Pod's connection to the ClusterIP is rejected on its own node", () => {
  const { kubectl, detailOf } = serviceWithoutEndpoints('standard');
  kubectl('create service clusterip db --tcp=80 --clusterip=10.96.0.77');
  kubectl('run client --image=busybox:1.36 --restart=Never -- wget -T 2 10.96.0.77');
  const rejection = detailOf('ECONNREFUSED')?.rejection;
  expect(rejection?.to).toBe('10.96.0.77:80');
  expect(rejection && rejectingRuleOf(rejection)).toMatchObject({ table: 'filter', chain: 'KUBE-SERVICES' });
});

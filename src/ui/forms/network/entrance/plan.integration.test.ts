import { describe, expect, test } from 'vitest';
import type { Action } from '../../../../protocol/action.ts';
import type { Fault } from '../../../../protocol/fault.ts';
import { parseSubjects } from '../../../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { clientsAt, responseCountOfPod } from '../../../trace/traffic/responses.ts';
import { isServed } from '../outcomes.ts';
import { type Plan, planOf } from './plan.ts';

const NODE_PORT = 'http://192.0.2.10:30090/';
const INGRESS = 'http://192.0.2.10:30080/';

/** Each action is a step, which holds after the given number of seconds. */
function openShop(preset: string, replicas = 3) {
  const { trace, act, runTo } = openStoryHarness(42, preset);
  const step = (action: Action, seconds: number, subjects: readonly string[] = []): Plan => {
    const sinceUs = trace.frontierUs;
    const us = sinceUs + seconds * 1_000_000;
    act(action);
    runTo(us);
    return planOf({ trace, keys: parseSubjects(subjects).form?.keys ?? [], subjects, sinceUs, us });
  };
  const kubectl = (line: string, seconds = 3, subjects?: readonly string[]) =>
    step({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` }, seconds, subjects);
  const send = (url: string, host = '', keptConnections = 0, subjects: readonly string[] = []) => {
    const headers = host === '' ? [] : [['Host', host] as const];
    return step({ kind: 'traffic', traffic: { url, perSecond: 20, keptConnections, headers } }, 3, subjects);
  };
  kubectl(`create deployment shop --image=nginx:1.27 --replicas=${replicas}`, 16);
  kubectl('create service nodeport shop --tcp=80:80 --node-port=30090');
  return { trace, kubectl, send, breakIt: (fault: Fault) => step({ kind: 'fault', fault }, 3) };
}

const servedIn = ({ endpoints, stream }: Plan) =>
  endpoints.map(({ pod }) => stream.filter((request) => isServed(request) && request.end.pod === pod).length);
const failuresIn = ({ stream }: Plan) => [
  ...new Set(stream.flatMap(({ outcome, failedAt: at }) => (at ? `${outcome} ${at.pod || at.node}` : []))),
];

describe('a stream to a node port', () => {
  test('each count is what its Pod has served, and a question shows the latest requests', () => {
    const { trace, send } = openShop('standard');
    const plan = send(NODE_PORT);
    const us = trace.frontierUs;
    expect(servedIn(plan)).toEqual(plan.endpoints.map(({ pod }) => responseCountOfPod(trace, pod, us)));
    expect([plan.stream.length, plan.endpoints.length]).toEqual([clientsAt(trace, us)?.sent, 3]);
    const { stream } = planOf({ trace, keys: [], subjects: [], sinceUs: us - 1, us });
    expect(stream.length).toBeGreaterThan(20);
    expect(stream).toEqual(plan.stream.slice(-stream.length));
  });

  test('one kept connection leaves the other endpoints without requests', () => {
    const plan = openShop('standard').send(NODE_PORT, '', 1);
    expect(servedIn(plan).toSorted((a, b) => a - b)).toEqual([0, 0, plan.stream.length]);
  });

  test.each<readonly [Fault, string]>([
    [{ kind: 'power-off', machine: 'node-3' }, 'pending node-3'],
    [{ kind: 'cut', from: 'kernel/node-1', to: 'clients' }, 'pending node-1'],
  ])('requests fail where their packets are lost: %j', (fault, failure) => {
    const { send, breakIt } = openShop('standard');
    send(NODE_PORT);
    expect(failuresIn(breakIt(fault))).toEqual([failure]);
  });

  test('a Pod has served a request whose response is lost', () => {
    const { send, kubectl, breakIt } = openShop('standard', 1);
    send(NODE_PORT, '', 1);
    const plan = breakIt({ kind: 'cut', from: 'kernel/node-1', to: 'clients' });
    expect([servedIn(plan), plan.stream.map(({ outcome }) => outcome)]).toEqual([[1], ['pending']]);
    expect(failuresIn(kubectl('get pods', 0.1))).toEqual(['pending node-1']);
  });

  test('paths to Pods close when the Service loses them, and the refusals end when it has them again', () => {
    const { send, kubectl } = openShop('standard');
    const openFlowsIn = ({ flows }: Plan) => flows.map(({ outcome }) => outcome);
    kubectl('set selector service shop app=shpo', 0.1);
    expect(openFlowsIn(send(NODE_PORT))).toEqual(['ECONNREFUSED']);
    const repaired = kubectl('set selector service shop app=shop');
    expect([openFlowsIn(repaired), failuresIn(repaired)]).toEqual([
      ['200', '200', '200'],
      ['ECONNREFUSED node-1'],
    ]);
  });

  test('a closed port and a Service without endpoints refuse at the first node', () => {
    const { send, kubectl } = openShop('standard');
    const closed = send('http://192.0.2.10:30091/');
    expect([failuresIn(closed), closed.service]).toEqual([['ECONNREFUSED node-1'], undefined]);
    kubectl('set selector service shop app=shpo');
    expect(failuresIn(send(NODE_PORT))).toEqual(['ECONNREFUSED node-1']);
  });

  test('a Pod whose server is not listening refuses at that Pod', () => {
    const { send, kubectl } = openShop('standard');
    kubectl(
      `patch service shop --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]'`,
    );
    const plan = send(NODE_PORT);
    const remote = plan.endpoints.filter(({ node }) => node !== 'node-1');
    expect(remote).toHaveLength(2);
    expect(failuresIn(plan)).toEqual(expect.arrayContaining(remote.map(({ pod }) => `ECONNREFUSED ${pod}`)));
  });
});

test('requests to an Ingress controller end at its Pod, which answers 404 itself', () => {
  const { send, kubectl } = openShop('ingress', 1);
  kubectl('create ingress shop --class=nginx --rule=shop.example/*=shop:80', 8);
  const plan = send(INGRESS, 'shop.example');
  expect(plan.stream.length).toBeGreaterThan(20);
  expect(servedIn(plan)).toEqual([plan.stream.length]);
  expect(failuresIn(send(INGRESS, 'other.example'))).toEqual([`404 ${plan.endpoints[0]?.pod}`]);
});

test('a Service that the clients do not call is shown without their requests', () => {
  const { send, kubectl } = openShop('standard');
  send(NODE_PORT);
  const plan = kubectl('expose deployment shop --name=inner --port=80', 3, ['services/default/inner']);
  expect(plan).toMatchObject({ service: { name: 'inner' }, nodePort: 0, stream: [], hasAddresses: true });
});

test('the types follow a request from a Pod, none while the type changes, and one through the load balancer', () => {
  const { send, kubectl } = openShop('standard+cloud');
  const types = ['entrance:types'];
  const { service } = kubectl('run client --image=busybox:1.36 -- sleep 1d', 10, types);
  const inside = kubectl(`exec client -- wget -qO- http://${service?.clusterIP}`, 2, types);
  expect(inside.followed).toMatchObject({ entry: { pod: 'pods/default/client' }, outcome: '200' });
  send(NODE_PORT);
  expect(
    kubectl(`patch service shop -p '{"spec":{"type":"LoadBalancer"}}'`, 3, types).followed,
  ).toBeUndefined();
  const outside = send('http://203.0.113.1/', '', 0, types);
  expect(outside).toMatchObject({ balancer: '203.0.113.1', nodePort: 30090 });
  expect(outside.followed?.entry.node).not.toBe(outside.followed?.end.node);
});

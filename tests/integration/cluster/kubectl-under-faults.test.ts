import { describe, expect, test } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import type { Fault } from '../../../src/protocol/fault.ts';
import type { EtcdState } from '../../../src/engine/control-plane/etcd/types.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;
const API = 'kube-apiserver/cp-1';

/** A cluster, a terminal at it, and what it says with the second in which it says so. */
function terminal(preset = 'standard') {
  let nowUs = 4 * SECOND;
  const { timeline } = bootedCluster(preset, 42, nowUs);
  const act = (action: Action) => timeline.act(nowUs, action);
  const wait = (seconds: number) => {
    nowUs += seconds * SECOND;
    timeline.run(nowUs);
  };
  const type = (line: string, seconds = 1) => {
    const fromUs = nowUs;
    const from = timeline.simulator.trace.size;
    act({ kind: 'kubectl', session: 't1', line });
    wait(seconds);
    const said = timeline.simulator.trace
      .events()
      .slice(from)
      .flatMap((e) => (e.kind === 'log' && e.part === 'kubectl' && e.stream !== 'prompt' ? [e] : []));
    const end = said.find((e) => e.stream === 'exit');
    return {
      text: said
        .filter((e) => e.stream !== 'exit')
        .map((e) => e.text)
        .join('\n'),
      code: end?.text,
      afterS: end === undefined ? undefined : Math.round((end.atUs - fromUs) / SECOND),
    };
  };
  const broken = (...faults: readonly Fault[]) => {
    for (const fault of faults) act({ kind: 'fault', fault });
    wait(1);
  };
  return { timeline, type, wait, broken, heal: () => act({ kind: 'heal-all' }), act };
}

const CUT: Fault = { kind: 'cut', a: 'kubectl', b: API };

describe('--request-timeout', () => {
  const DEADLINE =
    'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)';

  test.each<[string, readonly Fault[]]>([
    ['the link is cut', [CUT]],
    ['kube-apiserver is paused', [{ kind: 'pause', part: API }]],
    ['its machine is off', [{ kind: 'power-off', machine: 'cp-1' }]],
    ['etcd has no quorum', [1, 2].map((n) => ({ kind: 'crash', part: `etcd-${n}` }))],
  ])('ends a request when %s', (_, faults) => {
    const { type, broken } = terminal();
    broken(...faults);
    expect(type('kubectl --request-timeout 3 get pods', 5)).toEqual({ text: DEADLINE, code: '1', afterS: 3 });
  });

  test('does not delay a refused connection or a failed handshake', () => {
    const { type, broken } = terminal();
    broken({ kind: 'pause', part: API });
    expect(type('kubectl get pods --request-timeout=1m', 12).text).toContain('TLS handshake timeout');
    broken({ kind: 'stop', part: API });
    expect(type('kubectl get pods --request-timeout=5s').text).toContain('was refused');
  });

  test('ends a watch and a followed log, but not a wait or a command in a container', () => {
    const { type } = terminal();
    type('kubectl run shell --image=busybox -- sleep 999', 8);
    const limited = (args: string) => type(`kubectl --request-timeout=2s ${args}`, 7);
    expect(limited('get pods -w')).toMatchObject({ code: '0', afterS: 2 });
    expect(limited('logs -f shell')).toEqual({
      text: 'error: context deadline exceeded (Client.Timeout or context cancellation while reading body)',
      code: '1',
      afterS: 2,
    });
    expect(limited('wait pod/shell --for=condition=No --timeout=5s')).toMatchObject({ code: '1', afterS: 5 });
    expect(limited('exec shell -- sleep 4')).toMatchObject({ code: '0', afterS: 4 });
  });

  test('is sent to the server, and checked only if there is a request', () => {
    const { type } = terminal();
    const { text } = type('kubectl get pods --request-timeout=90 -v=6');
    expect(text).toContain('/api?timeout=1m30s"');
    expect(text).toContain('/pods?limit=500&timeout=1m30s"');
    expect(type('kubectl get pods --request-timeout=0 -v=6').text).toContain('/pods?limit=500"');
    expect(type('kubectl get pods --request-timeout=1.5').text).toMatch(/^error: Invalid timeout value/);
    expect(type('kubectl version --client --request-timeout=x').code).toBe('0');
  });
});

describe('long-running requests', () => {
  test('a command in a container outlasts the request timeout', () => {
    const { type } = terminal();
    type('kubectl run shell --image=busybox -- sleep 999', 8);
    expect(type('kubectl exec shell -- sh -c "sleep 90; echo done"', 95)).toEqual({
      text: 'done',
      code: '0',
      afterS: 90,
    });
  });

  test.each([1, 50])('they fail if the node has been off for %i s', (seconds) => {
    const { type, broken, wait } = terminal();
    type(`kubectl run shell --image=busybox --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 999`, 8);
    broken({ kind: 'power-off', machine: 'node-2' });
    wait(seconds - 1);
    const { text, afterS } = type('kubectl exec shell -- hostname', 35);
    expect(text).toMatch(/: error dialing backend: dial tcp [\d.]+:10250: i\/o timeout/);
    expect(afterS).toBeGreaterThanOrEqual(30);
  });

  const RUN_WEB = `kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'`;
  const PROXY = 'kubectl get --raw /api/v1/namespaces/default/pods/web/proxy/';

  test.each<[Fault, string]>([
    [{ kind: 'power-off', machine: 'node-2' }, 'i/o timeout'],
    [{ kind: 'stop', part: 'kubelet/node-2' }, 'connect: connection refused'],
  ])('after %j, logs fails with %s', (fault, cause) => {
    const { type, broken, wait } = terminal();
    type(RUN_WEB, 15);
    broken(fault);
    wait(39);
    expect(type('kubectl logs web --tail=5', 35).text.replace(/[\d.]+:10250/g, 'NODE')).toBe(
      `Error from server: Get "https://NODE/containerLogs/default/web/web?tailLines=5": dial tcp NODE: ${cause}`,
    );
  });

  test('a proxied request has a dial timeout', () => {
    const { type, broken } = terminal('standard+dns');
    type(RUN_WEB, 15);
    broken({ kind: 'power-off', machine: 'node-2' });
    expect(type(PROXY, 35).text).toMatch(/error trying to reach service: dial tcp [\d.]+:80: i\/o timeout/);
  });

  test('a proxied request outlasts the request timeout', () => {
    const { type, broken, timeline } = terminal('standard+dns');
    type(RUN_WEB, 15);
    const server = timeline.simulator.trace
      .events()
      .flatMap((e) => (e.kind === 'hop' && e.from.endsWith('default/web/web') ? [e.from] : []));
    broken({ kind: 'pause', part: server[0] ?? '' });
    expect(type(`timeout 70 ${PROXY}`, 75)).toMatchObject({ code: '124', afterS: 70 });
  });

  test('a command ends with an error if its node loses power meanwhile', () => {
    const { type, broken, wait, timeline } = terminal();
    type(`kubectl run shell --image=busybox --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 999`, 8);
    type('kubectl exec shell -- sleep 500', 5);
    broken({ kind: 'power-off', machine: 'node-2' });
    wait(60);
    const exits = timeline.simulator.trace
      .events()
      .flatMap((e) => (e.kind === 'log' && e.part === 'kubectl' && e.stream === 'exit' ? [e.text] : []));
    expect(exits).toEqual(['0', '1']);
  });
});

describe('kubectl in trouble says what the real one says', () => {
  test('over a cut link: no connection within 30 s, and nothing that was never sent is done later', () => {
    const { type, broken, heal, wait } = terminal();
    broken(CUT);
    expect(type('kubectl run late --image=nginx', 40)).toEqual({
      text: 'Unable to connect to the server: dial tcp 127.0.0.1:6443: i/o timeout',
      code: '1',
      afterS: 30,
    });
    heal();
    wait(5);
    expect(type('kubectl get pods').text).toBe('No resources found in default namespace.');
  });

  test('Ctrl-C over a cut link takes the request back too', () => {
    const { type, broken, heal, wait, act } = terminal();
    broken(CUT);
    type('kubectl run late --image=nginx', 5);
    act({ kind: 'interrupt', session: 't1' });
    heal();
    wait(5);
    expect(type('kubectl get pods').text).toBe('No resources found in default namespace.');
  });

  test('typed just after the server ended: refused, not cut short with a connection that it never had', () => {
    const { type, act } = terminal();
    act({ kind: 'fault', fault: { kind: 'crash', part: API } });
    expect(type('kubectl get pods').text).toBe(
      'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?',
    );
  });

  test('before a paused server: no handshake within 10 s', () => {
    const { type, broken } = terminal();
    broken({ kind: 'pause', part: API });
    expect(type('kubectl get pods', 20)).toEqual({
      text: 'Unable to connect to the server: net/http: TLS handshake timeout',
      code: '1',
      afterS: 10,
    });
  });

  test('without a majority of etcd: a write fails after 7 s, a read is tried for 60 s', () => {
    const { type, broken } = terminal();
    broken({ kind: 'isolate', part: 'etcd-2' }, { kind: 'isolate', part: 'etcd-3' });
    expect(type('kubectl run web --image=nginx', 20)).toMatchObject({
      text: 'Error from server: etcdserver: request timed out',
      code: '1',
      afterS: 7,
    });
    expect(type('kubectl get pod web', 70)).toEqual({
      text: 'Error from server (Timeout): the server was unable to return a response in the time allotted, but may still be processing the request (get pods web)',
      code: '1',
      afterS: 60,
    });
    expect(type('kubectl get deployments', 70).text).toContain('(get deployments.apps)');
  });

  test('a watch whose server ends is over without a word; a followed log is cut short', () => {
    const { type, broken, act, wait, timeline } = terminal();
    const lastWords = (line: string) => {
      act({ kind: 'kubectl', session: 't1', line });
      wait(1);
      const from = timeline.simulator.trace.size;
      broken({ kind: 'crash', part: API });
      const said = timeline.simulator.trace.events(from);
      act({ kind: 'heal-all' });
      wait(5);
      return said.flatMap((e) => (e.kind === 'log' && e.part === 'kubectl' ? [e.text] : []));
    };
    type('kubectl run web --image=nginx:1.27', 15);
    expect(lastWords('kubectl get pods -w')).toEqual(['0']);
    expect(lastWords('kubectl logs web -f')).toEqual(['error: unexpected EOF', '1']);
  });
});

describe('who is stopped in good order', () => {
  test('an etcd leader hands its office on: writes hardly wait', () => {
    const { timeline, type, broken } = terminal();
    const roles = () =>
      timeline.simulator.trace
        .events()
        .flatMap((e) => (e.kind === 'phase' && e.chart === 'raft-role' && e.to === 'Leader' ? [e.part] : []));
    const leader = roles().at(-1) as string;
    broken({ kind: 'stop', part: leader });
    expect(roles()).toHaveLength(2);
    expect(roles().at(-1)).not.toBe(leader);
    expect(type('kubectl run web --image=nginx')).toMatchObject({ text: 'pod/web created', code: '0' });
  });

  test('the scheduler gives its Lease back, the controller-manager does not', () => {
    const { timeline, type, broken, heal, wait } = terminal();
    const won = () =>
      timeline.simulator.trace.events().filter((e) => e.kind === 'note' && e.code === 'leader.won').length;
    broken({ kind: 'stop', part: 'kube-scheduler/cp-1' });
    expect(type('kubectl get lease kube-scheduler -n kube-system -o yaml').text).not.toContain(
      'holderIdentity',
    );
    const before = won();
    heal();
    wait(2);
    expect(won()).toBe(before + 1);
    broken({ kind: 'stop', part: 'kube-controller-manager/cp-1' });
    heal();
    wait(10);
    expect(won()).toBe(before + 1);
    wait(10);
    expect(won()).toBe(before + 2);
  });

  test('without a majority kube-apiserver keeps to the member that answers, and does not flood the others', () => {
    const { timeline, type, broken, wait } = terminal();
    broken({ kind: 'stop', part: 'etcd-1' });
    broken({ kind: 'crash', part: 'etcd-2' });
    type('kubectl run web --image=nginx');
    const asked = () =>
      timeline.simulator.trace.events().filter((e) => e.kind === 'hop' && e.wire === 'etcd').length;
    wait(30);
    const before = asked();
    wait(30);
    expect(asked() - before).toBeLessThan(2000);
  });
});

test.each([
  ['from everyone until its connections are given up', { kind: 'isolate', part: API }, 46],
  ['from its member until it has turned to another', { kind: 'cut', a: API, b: 'etcd-1' }, 25],
] as const)('a kube-apiserver that was cut off %s has each of its watches once', (_, fault, seconds) => {
  const timeline = createTimeline(createWorld('standard', 42));
  const { simulator } = timeline;
  const watchesAt = (second: number) => {
    timeline.run(second * SECOND);
    const members = ['etcd-1', 'etcd-2', 'etcd-3'].map(
      (id) => simulator.states[simulator.indexOf(id)] as EtcdState,
    );
    return members.reduce((sum, { watches }) => sum + watches.size, 0);
  };
  const before = watchesAt(4);
  timeline.act(4 * SECOND, { kind: 'fault', fault });
  timeline.act((4 + seconds) * SECOND, { kind: 'heal-all' });
  expect(watchesAt(10 + seconds)).toBe(before);
});

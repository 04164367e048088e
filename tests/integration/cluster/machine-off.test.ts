import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { Action } from '../../../src/protocol/action.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';

const SECOND = 1_000_000;

/** A cluster with a running Pod `web`, and hands at it. */
function cluster() {
  let nowUs = 4 * SECOND;
  const { timeline } = bootedCluster('standard', 42, nowUs);
  const wait = (seconds: number) => {
    nowUs += seconds * SECOND;
    timeline.run(nowUs);
  };
  const act = (action: Action) => timeline.act(nowUs, action);
  const said = (line: string, seconds = 1) => {
    const from = timeline.simulator.trace.size;
    act({ kind: 'kubectl', session: 't1', line });
    wait(seconds);
    return timeline.simulator.trace
      .events()
      .slice(from)
      .flatMap((e) =>
        e.kind === 'log' && e.part === 'kubectl' && e.stream.startsWith('std') ? [e.text] : [],
      )
      .join('\n');
  };
  const switchOff = (machine: string) => act({ kind: 'fault', fault: { kind: 'power-off', machine } });
  const pod = () => JSON.parse(said('kubectl get pod web -o json')) as Pod;
  said('kubectl run web --image=nginx:1.27', 12);
  return { timeline, wait, act, said, switchOff, pod };
}

describe('a node is switched off', () => {
  test('its containers are gone with it; switched on, the kubelet starts them again in a new sandbox', () => {
    const { wait, act, switchOff, pod } = cluster();
    const before = pod();
    const node = before.spec.nodeName ?? '';
    switchOff(node);
    wait(20);
    // Nobody has told the API server: it knows the Pod as it was.
    expect(pod().status).toEqual(before.status);
    act({ kind: 'heal-all' });
    wait(15);
    const after = pod();
    const [container] = after.status?.containerStatuses ?? [];
    expect(after.status?.phase).toBe('Running');
    expect(container).toMatchObject({
      ready: true,
      restartCount: 1,
      lastState: { terminated: { exitCode: 255, reason: 'Unknown' } },
    });
    expect(container?.lastState?.terminated?.finishedAt).toMatch(/^2026-/);
    expect(after.status?.podIP).not.toBe(before.status?.podIP);
  });
});

describe('a control-plane machine is switched off', () => {
  test('with the kube-apiserver on it kubectl has no connection within 30 s, and all is well again after', () => {
    const { wait, act, switchOff, said, pod } = cluster();
    switchOff('cp-1');
    wait(1);
    expect(said('kubectl get pods', 31)).toBe(
      'Unable to connect to the server: dial tcp 127.0.0.1:6443: i/o timeout',
    );
    act({ kind: 'heal-all' });
    wait(30);
    expect(pod().status?.phase).toBe('Running');
    expect(said('kubectl run later --image=nginx:1.27', 15)).toBe('pod/later created');
    expect(said('kubectl get pods')).toMatch(/later +1\/1 +Running/);
  });

  test('with one etcd member on it nothing is lost, and writes go on', () => {
    const { wait, switchOff, said } = cluster();
    switchOff('cp-3');
    wait(5);
    expect(said('kubectl run later --image=nginx:1.27', 15)).toBe('pod/later created');
    expect(said('kubectl get pods')).toMatch(/later +1\/1 +Running/);
  });
});

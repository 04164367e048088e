import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../sim/testing/harness.ts';
import type { Context } from '../../sim/part.ts';
import type { CriContainer, CriRequest, CriResponse } from '../../wires/cri.ts';
import { createRuntime } from './runtime.ts';

const IMAGE = 'registry.k8s.io/etcd:3.6.8-0';

/** containerd with one container that is the part `etcd-1`, and a kubelet that asks what it is told to. */
function node() {
  const answers: CriResponse[] = [];
  const send = (context: Context, body: object) =>
    context.send({ to: 'rt', wire: 'cri', verb: '', label: '', body, role: 'request' });
  const kubelet = scriptedPart('kubelet', (delivery, context) => {
    if (delivery.kind === 'message') answers.push(delivery.body as CriResponse);
    if (delivery.kind === 'timer') send(context, delivery.data as object);
  });
  const addresses = { machines: new Map(), apiservers: [] };
  const processes = { 'kube-system/etcd-cp-1/etcd': { part: 'etcd-1', command: ['etcd'], addresses } };
  const rt = createRuntime({
    id: 'rt',
    machine: 'm',
    name: 'containerd',
    preloadedImages: [IMAGE],
    processes,
  });
  const simulator = testSimulator([rt, kubelet, { ...scriptedPart('etcd-1'), machine: 'm', keeper: 'rt' }]);
  const ask = (body: object): CriResponse => {
    runUntil(simulator, simulator.nowUs);
    simulator.setTimer({
      kind: 'timer',
      dueUs: simulator.nowUs,
      sequence: simulator.nextSequence(),
      part: 1,
      name: 'ask',
      data: { id: 1, ...body } as CriRequest,
      cause: 0,
      background: false,
      periodic: false,
    });
    runUntil(simulator, simulator.nowUs + 3_000_000);
    return answers.at(-1) as CriResponse;
  };
  const made = ask({
    method: 'RunPodSandbox',
    namespace: 'kube-system',
    name: 'etcd-cp-1',
    uid: 'u',
    attempt: 0,
    hostNetwork: true,
  }) as Extract<CriResponse, { method: 'RunPodSandbox' }>;
  const spec = { name: 'etcd', image: IMAGE, command: ['etcd'], args: [], env: [], attempt: 0 };
  const created = ask({ method: 'CreateContainer', sandbox: made.sandbox.id, spec });
  const { container } = created as Extract<CriResponse, { method: 'CreateContainer' }>;
  const status = (id = container) => {
    const answer = ask({ method: 'ContainerStatus', container: id });
    return (answer as { container: CriContainer }).container;
  };
  const isUp = () => simulator.runningOf(2).status === 'running';
  return { simulator, ask, container, sandbox: made.sandbox.id, spec, status, isUp };
}

test('the part begins with its container, and ends when the container is stopped', () => {
  const { ask, container, status, isUp } = node();
  expect(isUp()).toBe(false);
  ask({ method: 'StartContainer', container });
  expect([isUp(), status().state]).toEqual([true, 'RUNNING']);
  expect(ask({ method: 'StopContainer', container, timeoutInSeconds: 30 }).method).toBe('done');
  expect([isUp(), status()]).toMatchObject([false, { state: 'EXITED', exitCode: 0, reason: 'Completed' }]);
});

test('a part that ends while containerd is down has ended its container all the same', () => {
  const { simulator, ask, container, status, isUp } = node();
  ask({ method: 'StartContainer', container });
  simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'rt' } });
  runUntil(simulator, simulator.nowUs + 1_000_000);
  expect(isUp()).toBe(true);
  simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'etcd-1' } });
  simulator.inject({ kind: 'heal-all' });
  expect(status()).toMatchObject({ state: 'EXITED', exitCode: 137, reason: 'Error' });
});

test('with the part ends every container that was to run it', () => {
  const { simulator, ask, container, sandbox, spec, status } = node();
  ask({ method: 'StartContainer', container });
  const second = ask({ method: 'CreateContainer', sandbox, spec }) as { container: string };
  ask({ method: 'StartContainer', container: second.container });
  simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'etcd-1' } });
  expect([status().state, status(second.container).state]).toEqual(['EXITED', 'EXITED']);
});

test('nothing but the program is in its image', () => {
  const { ask, container } = node();
  ask({ method: 'StartContainer', container });
  const run = (...command: string[]) =>
    ask({ method: 'ExecSync', container, command, stdin: '', timeoutInSeconds: 0 });
  expect(run('sh')).toMatchObject({
    method: 'error',
    message: expect.stringContaining('"sh": executable file'),
  });
  expect(run('etcdctl', 'endpoint', 'health')).toMatchObject({ method: 'ExecSync', exitCode: 0 });
});

import { describe, expect, test } from 'vitest';
import type { Fault } from '../../../src/protocol/fault.ts';
import type { LoadBalancerDetail } from '../../../src/protocol/view-state.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';
import type { Timeline } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;
const BALANCER = 'load-balancer';

const begin = () => {
  const { timeline: line } = bootedCluster('ha', 11, 5 * SECOND);
  return line;
};
const wait = (line: Timeline, seconds: number) => line.run(line.frontierUs + seconds * SECOND);
const fault = (line: Timeline, which: Fault) => line.act(line.frontierUs, { kind: 'fault', fault: which });

/** What kubectl prints for a line, without the prompt and the exit code. */
function type(line: Timeline, text: string, seconds = 5): string {
  const from = line.simulator.trace.size;
  line.act(line.frontierUs, { kind: 'kubectl', session: 't', line: text });
  wait(line, seconds);
  return line.simulator.trace
    .events(from)
    .flatMap((event) =>
      event.kind === 'log' && event.part === 'kubectl' && event.stream.startsWith('std') ? [event.text] : [],
    )
    .join('\n');
}

/** How many clients each kube-apiserver has. */
function clients({ simulator }: Timeline): readonly number[] {
  const at = simulator.indexOf(BALANCER);
  const detail = simulator.partAt(at).viewState(simulator.states[at], simulator.nowUs)
    .detail as LoadBalancerDetail;
  return detail.servers.map((server) => server.clients.length);
}

describe('several kube-apiservers behind a load balancer', () => {
  test('each has its share of the clients', () => {
    const counts = clients(begin());
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
  });

  test('one dies: its clients go to the others, and what was asked of the cluster is done', () => {
    const line = begin();
    type(line, 'kubectl create deployment web --image=nginx --replicas=3', 10);
    fault(line, { kind: 'crash', part: 'kube-apiserver/cp-1' });
    expect(type(line, 'kubectl scale deployment web --replicas=5', 10)).toContain('scaled');
    expect(type(line, 'kubectl get pods').match(/Running/g)).toHaveLength(5);
    expect(clients(line)[0]).toBe(0);
    expect(clients(line).reduce((sum, count) => sum + count, 0)).toBeGreaterThanOrEqual(11);
  });

  test('what one writes, a watch at another brings', () => {
    const line = begin();
    line.act(line.frontierUs, { kind: 'kubectl', session: 'w', line: 'kubectl get configmaps -w' });
    wait(line, 1);
    const from = line.simulator.trace.size;
    for (let i = 0; i < 3; i += 1) type(line, `kubectl create configmap c${i}`, 1);
    const seen = line.simulator.trace
      .events(from)
      .flatMap((event) => (event.kind === 'log' && event.source === 'w' ? [event.text.split(' ')[0]] : []));
    expect(seen).toEqual(['c0', 'c1', 'c2']);
  });

  test('a custom kind that one was told of, all of them serve', () => {
    const line = begin();
    const schema = '{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}';
    const definition = [
      'apiVersion: apiextensions.k8s.io/v1',
      'kind: CustomResourceDefinition',
      'metadata: {name: shops.example.com}',
      `spec: {group: example.com, scope: Namespaced, names: {plural: shops, kind: Shop}, versions: [{name: v1, served: true, storage: true, schema: ${schema}}]}`,
    ].join('\n');
    const files = { 'shop.yaml': definition };
    line.act(line.frontierUs, {
      kind: 'kubectl',
      session: 't',
      line: 'kubectl apply -f shop.yaml',
      files,
    });
    wait(line, 10);
    // Each command has a connection of its own, to the next server in turn.
    for (let i = 0; i < 3; i += 1) expect(type(line, 'kubectl get shops')).toContain('No resources found');
  });

  test('without the balancer nobody gets through, and all come back with it', () => {
    const line = begin();
    fault(line, { kind: 'stop', part: BALANCER });
    expect(type(line, 'kubectl get nodes')).toContain('was refused');
    line.act(line.frontierUs, { kind: 'heal-all' });
    wait(line, 20);
    expect(type(line, 'kubectl get nodes').match(/ Ready /g)).toHaveLength(3);
    expect(clients(line).reduce((sum, count) => sum + count, 0)).toBeGreaterThanOrEqual(11);
  });

  test('who is cut off from the balancer reaches no server, and goes on when it is healed', () => {
    const line = begin();
    fault(line, { kind: 'cut', a: 'kube-scheduler/cp-1', b: BALANCER });
    expect(type(line, 'kubectl run web --image=nginx', 60)).toContain('created');
    expect(type(line, 'kubectl get pods')).toContain('Pending');
    line.act(line.frontierUs, { kind: 'heal-all' });
    wait(line, 30);
    expect(type(line, 'kubectl get pods')).toContain('Running');
  });

  test('a machine without power keeps its clients until they notice', () => {
    const line = begin();
    const before = clients(line)[2] as number;
    fault(line, { kind: 'power-off', machine: 'cp-3' });
    wait(line, 2);
    expect(clients(line)[2]).toBe(before);
    wait(line, 60);
    expect(clients(line)[2]).toBe(0);
  });

  test('an instant is the same when it is reached again', () => {
    const line = begin();
    fault(line, { kind: 'crash', part: 'kube-apiserver/cp-2' });
    wait(line, 5);
    const hash = line.simulator.stateHash();
    const { frontierUs } = line;
    const branch = line.fork(3 * SECOND);
    branch.run(5 * SECOND);
    fault(branch, { kind: 'crash', part: 'kube-apiserver/cp-2' });
    branch.run(frontierUs);
    expect(branch.simulator.stateHash()).toBe(hash);
  });
});

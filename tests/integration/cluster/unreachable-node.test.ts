import { describe, expect, test } from 'vitest';
import type { Node } from '../../../src/kube/types/node.ts';
import { conditionOf } from '../../../src/kube/pods/pod-status.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

/** `node-1 Ready`, … */
const nodesOf = (text: string) =>
  text
    .split('\n')
    .slice(1)
    .map((line) => line.split(/ +/).slice(0, 2).join(' '));

/** Of each Pod its status and its node, sorted. */
const podsOf = (text: string) =>
  text
    .split('\n')
    .slice(1)
    .map((line) => line.split(/ +/))
    .map((words) => `${words[2]} ${words[6]}`)
    .sort();

describe('a machine is switched off', () => {
  test('its node is NotReady after 50 s, its Pods are replaced after 5 minutes, and back it takes Pods again', () => {
    const { type, act, wait } = terminal();
    type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=3', 10);
    act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
    wait(35);
    expect(nodesOf(type('kubectl get nodes'))).toEqual(['node-1 Ready', 'node-2 Ready', 'node-3 Ready']);
    wait(20);
    expect(nodesOf(type('kubectl get nodes'))).toEqual(['node-1 NotReady', 'node-2 Ready', 'node-3 Ready']);
    expect(type('kubectl get deployment web')).toMatch(/web +2\/3/);
    wait(300);
    expect(podsOf(type('kubectl get pods -o wide'))).toEqual([
      'Running node-2',
      'Running node-2',
      'Running node-3',
      'Terminating node-1',
    ]);
    act({ kind: 'heal-all' });
    wait(45);
    expect(nodesOf(type('kubectl get nodes'))).toEqual(['node-1 Ready', 'node-2 Ready', 'node-3 Ready']);
    expect(podsOf(type('kubectl get pods -o wide'))).toHaveLength(3);
    expect((JSON.parse(type('kubectl get node node-1 -o json')) as Node).spec.taints).toBeUndefined();
  });
});

describe('only the way to a node is cut', () => {
  test('back in time, the node and its Pods are ready again, and nobody was evicted', () => {
    const { type, act, wait } = terminal();
    type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=3', 10);
    act({ kind: 'fault', fault: { kind: 'cut', a: 'kubelet/node-1', b: 'kube-apiserver/cp-1' } });
    wait(65);
    const node = JSON.parse(type('kubectl get node node-1 -o json')) as Node;
    expect(conditionOf(node.status, 'Ready')?.status).toBe('Unknown');
    expect(type('kubectl get deployment web')).toMatch(/web +2\/3/);
    act({ kind: 'heal-all' });
    wait(30);
    expect(type('kubectl get deployment web')).toMatch(/web +3\/3/);
    expect(type('kubectl get events')).toContain('Cancelling deletion of Pod');
  });
});

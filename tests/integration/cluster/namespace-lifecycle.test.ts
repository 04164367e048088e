import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test('a namespace comes with an account and a certificate, and takes all with it when it goes', () => {
  const { type, wait } = terminal();
  type('kubectl create namespace shop');
  const given = type('kubectl get serviceaccounts,configmaps -n shop');
  expect(given).toContain('serviceaccount/default');
  expect(given).toContain('configmap/kube-root-ca.crt');
  type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=2 -n shop', 5);
  expect(type('kubectl delete namespace shop', 3)).toBe('namespace "shop" deleted');
  expect(type('kubectl create configmap late --from-literal=a=b -n shop')).toContain(
    'because it is being terminated',
  );
  wait(20);
  expect(type('kubectl get namespaces')).not.toContain('shop');
  expect(type('kubectl get pods -A')).toBe('No resources found');
});

test('a node that is deleted takes its Lease with it, and its Pods are replaced after a while', () => {
  const { type, act, wait } = terminal();
  type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=3', 6);
  act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
  type('kubectl delete node node-1', 2);
  expect(type('kubectl get leases -n kube-node-lease')).not.toContain('node-1');
  wait(70);
  const pods = type('kubectl get pods -o wide').split('\n').slice(1);
  expect(pods).toHaveLength(3);
  for (const pod of pods) expect(pod).toMatch(/Running .*node-[23]/);
});

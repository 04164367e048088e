import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

/** A Deployment of two Pods, deleted in one of the three ways; what is left of it. */
function deleted(cascade: string): readonly KubeObject[] {
  const { type } = terminal();
  type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=2', 10);
  expect(type(`kubectl delete deployment web${cascade}`, 45)).toBe(
    'deployment.apps "web" deleted from default namespace',
  );
  const text = type('kubectl get deployments,replicasets,pods -o json');
  return (JSON.parse(text) as { readonly items: readonly KubeObject[] }).items;
}

describe('kubectl delete deployment', () => {
  test('leaves nothing', () => {
    expect(deleted('')).toEqual([]);
  });

  test('in the foreground waits for the Pods, and leaves nothing', () => {
    expect(deleted(' --cascade=foreground')).toEqual([]);
  });

  test('leaves its ReplicaSet and Pods when they are to be orphans', () => {
    const left = deleted(' --cascade=orphan');
    expect(left.map(({ kind }) => kind)).toEqual(['ReplicaSet', 'Pod', 'Pod']);
    expect(left.map(({ metadata }) => metadata.ownerReferences?.length ?? 0)).toEqual([0, 1, 1]);
  });
});

test('delete all --all minds nothing that went with its owner, and the Service kubernetes comes back', () => {
  const { type, wait } = terminal();
  const own = () =>
    type('kubectl get service,endpointslice,endpoints kubernetes --no-headers').replace(/ +\S+$/gm, '');
  const before = own();
  type('kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=3', 10);
  expect(type('kubectl delete all --all', 3)).not.toContain('Error');
  expect(type('kubectl get service kubernetes')).toContain('NotFound');
  wait(10);
  expect(own()).toBe(before);
});

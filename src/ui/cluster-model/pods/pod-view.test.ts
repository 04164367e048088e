import { expect, test } from 'vitest';
import { isFoldable, type PodView, podView } from './pod-view.ts';

function systemPod(name: string, metadata: object = {}): PodView {
  const object = {
    kind: 'Pod',
    metadata: { name, namespace: 'kube-system', ...metadata },
    spec: { containers: [] },
  };
  return {
    ...podView(`pods/kube-system/${name}`, object, undefined, true),
    word: 'Running',
    status: 'ready',
  };
}

test("a healthy add-on's Pod is folded away, but not a failing one, the control plane's or the user's", () => {
  const dns = systemPod('coredns-589f44dc88-ndrds', {
    labels: { 'k8s-app': 'kube-dns' },
  });
  const etcd = systemPod('etcd-cp-1', {
    labels: { tier: 'control-plane' },
    ownerReferences: [{ kind: 'Node', name: 'cp-1', controller: true }],
  });
  const pods = [dns, { ...dns, status: 'warning' } as const, etcd, systemPod('mine')];
  expect(pods.map(isFoldable)).toEqual([true, false, false, false]);
});

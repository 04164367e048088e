import { expect, test } from 'vitest';
import { viewForSubjects } from './subject-view.ts';

test.each([
  ['kubelet', '', ['image', 'problem'], 'details'],
  ['kubelet', 'volumes', ['env:PRICE'], 'details'],
  ['kubelet', '', ['liveness', 'restarts'], 'probes'],
  ['kubelet', 'memory', ['limit'], 'memory'],
  ['kubelet', '', [], ''],
  ['etcd', '', ['log:etcd-2'], 'details'],
  ['etcd', 'disk', ['wal'], 'disk'],
  ['kube-apiserver', 'watches', ['relisted'], 'watchers'],
  ['kube-controller-manager', '', ['desired'], 'loop'],
  ['kube-controller-manager', '', ['owners:deployments.apps/default/shop'], ''],
  ['prometheus', '', ['scrape'], 'details'],
  ['prometheus', 'monitors', ['targets'], 'monitors'],
  ['elasticsearch', 'line', ['shard'], 'details'],
])('%s with the view "%s" and the subjects %j opens "%s"', (kind, view, subjects, opened) => {
  expect(viewForSubjects(kind, view, subjects)).toBe(opened);
});

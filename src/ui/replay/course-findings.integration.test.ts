/** Commands from public courses whose captions or cards were misleading. */
import { expect, test } from 'vitest';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { perform } from '../scene/testing/cases.ts';
import { storyWordsOf } from './testing/story-words.ts';

const harness = openStoryHarness(42, 'standard');

const limitRange = (name: string, limit: string): string =>
  `{apiVersion: v1, kind: LimitRange, metadata: {name: ${name}, namespace: kube-public}, spec: {limits: [${limit}]}}`;

const FILES = {
  'claim.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
  'cpu.yaml': limitRange('cpu', '{type: Container, max: {cpu: 1}}'),
  'storage.yaml': limitRange('storage', '{type: PersistentVolumeClaim, max: {storage: 1Gi}}'),
};

const wordsOf = (line: string): string => storyWordsOf(harness, line, FILES);

test('a rejected connection picks no Pod and carries no HTTP request', () => {
  perform(harness, 'kubectl create service clusterip empty --tcp=80 --clusterip=10.96.0.80');
  const words = wordsOf(
    'kubectl run tmp --image=alpine/curl:8.5.0 --restart=Never -it --rm -- curl -sI 10.96.0.80',
  );
  expect(words).toContain('rejects every new connection');
  expect(words).toContain('|TCP|');
  expect(words).not.toContain('|HEAD|');
  expect(words).not.toContain('its other containers');
});

test('etcd counts the records that it has no room for', () => {
  perform(harness, 'for n in 1 2 3 4 5 6 7; do kubectl create role r$n --verb=get --resource=pods; done');
  expect(wordsOf('kubectl get roles')).toMatch(/\|etcd\|\+\d+\|/);
});

test.each(['namespace', 'clusterrole'])('a missing %s has no namespace to match', (kind) => {
  expect(wordsOf(`kubectl delete ${kind} ghost`)).toContain('cluster-scoped');
});

test('a LimitRange names the kinds that it limits', () => {
  expect(wordsOf('kubectl create -f cpu.yaml')).toContain('applies to new Pods in');
  expect(wordsOf('kubectl create -f storage.yaml')).toContain('applies to new PVCs in');
});

test('a claim that waits for its first consumer can be used', () => {
  expect(wordsOf('kubectl create -f claim.yaml')).toContain('stays Pending until a Pod uses it');
});

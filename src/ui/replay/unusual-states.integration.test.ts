/** Captions and cards stay true for users and objects in unusual states. */
import { expect, test } from 'vitest';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { perform } from '../scene/testing/cases.ts';
import { storyWordsOf } from './testing/story-words.ts';

const harness = openStoryHarness(42, 'standard');

const FILES = {
  'limits.yaml': `{apiVersion: v1, kind: LimitRange, metadata: {name: wide, namespace: kube-public},
    spec: {limits: [{type: Container, max: {memory: 512Mi}}]}}`,
  'namesakes.yaml': ['default', 'kube-public']
    .map((name) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: same, namespace: ${name}}}`)
    .join('\n---\n'),
  'unready.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: unready},
    spec: {containers: [{name: app, image: "nginx:1.27", readinessProbe: {tcpSocket: {port: 81}}}]}}`,
  'job.yaml': `{apiVersion: batch/v1, kind: Job, metadata: {name: hello}, spec: {ttlSecondsAfterFinished: 1,
    template: {spec: {restartPolicy: Never, containers: [{name: hello, image: "busybox:1.36", command: [date]}]}}}}`,
};

const wordsOf = (line: string): string => storyWordsOf(harness, line, FILES);

test('a request that impersonates a component gets its response', () => {
  const words = wordsOf('kubectl auth can-i get pods --as=system:serviceaccount:kube-system:default');
  expect(words).not.toContain('no response');
  expect(words).toContain('|no|');
});

test.each(['get pods', '--list'])('can-i %s draws no ServiceAccount that does not exist', (question) => {
  const words = wordsOf(`kubectl auth can-i ${question} --as=system:serviceaccount:default:ghost`);
  expect(words).toContain('|User|');
  expect(words).not.toContain('|ServiceAccount|');
});

test('a wildcard is not drawn as the narrow rule that was asked for', () => {
  perform(harness, 'kubectl create clusterrolebinding jane --clusterrole=cluster-admin --user=jane');
  expect(wordsOf('kubectl auth can-i create pods --as=jane')).toContain('|Rule|all verbs on all resources|');
});

test('namesakes in two namespaces are told apart', () => {
  const words = wordsOf('kubectl create -f namesakes.yaml');
  expect(words).toContain('|namespace|kube-public|');
  expect(words).toContain('|namespace|default|');
});

test('a table in a report keeps each value under its heading', () => {
  perform(harness, 'kubectl create -f limits.yaml', FILES);
  const rows = wordsOf('kubectl describe limitrange wide -n kube-public').split('|');
  const columnOf = (start: RegExp, cell: string) => rows.find((row) => start.test(row))?.indexOf(cell);
  expect(columnOf(/^Container\s+memory/, '512Mi')).toBe(columnOf(/^Type\s/, 'Max') ?? 'a heading');
});

test('setting the namespace "default" changes the kubeconfig', () => {
  expect(wordsOf('kubectl config set-context --current --namespace=default')).not.toContain(
    'stay as they were',
  );
});

test('a missing container is missed in the Pod that kubectl has picked', () => {
  perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
  expect(wordsOf('kubectl exec deploy/web -c toolbox -- date')).toMatch(/does not fit Pod web-/);
});

test('two Services of the same Pods count each Pod once', () => {
  const words = wordsOf('for name in a b; do kubectl expose deployment web --name=$name --port=80; done');
  expect(words).toContain('|2 Pods|');
  expect(words).not.toContain('|4 Pods|');
});

test('a deletion counts the Pods that go with it', () => {
  expect(wordsOf('kubectl delete deployment web')).toContain('2 Pods are deleted too');
});

test('a Pod that is not Ready has no status "False"', () => {
  perform(harness, 'kubectl apply -f unready.yaml', FILES);
  const words = wordsOf('kubectl logs unready');
  expect(words).toContain('|Ready=False|');
  expect(words).not.toContain('|False|');
});

test('a Job has no replicas, and is not called stored after its time to live', () => {
  const words = wordsOf('kubectl create -f job.yaml');
  expect(words).toContain('creates Job hello, and the cluster later deletes it');
  expect(words).not.toMatch(/\|replicas\||is stored/);
});

test('a CronJob between its runs is not active', () => {
  perform(harness, "kubectl create cronjob report --image=busybox:1.36 --schedule='0 0 1 1 *' -- date");
  const words = wordsOf('kubectl get cronjobs');
  expect(words).toContain('|report|');
  expect(words).not.toContain('|Active|');
});

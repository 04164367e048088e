/** Commands from public courses whose captions or cards were misleading. */
import { expect, test } from 'vitest';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { perform } from '../scene/testing/cases.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { isDrawnStep } from '../story/stage-step.ts';
import { actionStory } from './action-story.ts';
import { storyWordsOf } from './testing/story-words.ts';

const harness = openStoryHarness(42, 'standard');

const limitRange = (name: string, limit: string): string =>
  `{apiVersion: v1, kind: LimitRange, metadata: {name: ${name}, namespace: kube-public}, spec: {limits: [${limit}]}}`;

const FILES = {
  'claim.yaml': `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
  'cpu.yaml': limitRange('cpu', '{type: Container, max: {cpu: 1}}'),
  'storage.yaml': limitRange('storage', '{type: PersistentVolumeClaim, max: {storage: 1Gi}}'),
  'peers.yaml': `{apiVersion: v1, kind: Service, metadata: {name: peers},
    spec: {selector: {app: shop}, publishNotReadyAddresses: true, ports: [{port: 80}]}}`,
  'parallel.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db},
    spec: {replicas: 3, podManagementPolicy: Parallel, selector: {matchLabels: {app: db}},
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx}]}}}}`,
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

test('the arrows of a read count its requests', () => {
  perform(harness, 'kubectl create service clusterip api --tcp=80');
  perform(harness, 'kubectl create service clusterip site --tcp=80');
  perform(harness, 'kubectl create ingress shop --rule=/=site:80 --rule=/api=api:80');
  expect(wordsOf('kubectl describe ingress shop')).toMatch(/\|read ×5\|.*\|list ×2\|.*\|read ×7\|/);
  // The Services are listed from the watch cache, as are the EndpointSlices of each.
  expect(wordsOf('kubectl describe service -l "app in (api,site)"')).toMatch(/\|list ×3\|/);
});

test('a terminating endpoint is the fallback, and its Pod may be Ready', () => {
  perform(harness, 'kubectl create deployment shop --image=nginx');
  perform(harness, 'kubectl expose deployment shop --port=80 --type=NodePort');
  const words = wordsOf('kubectl delete pod -l app=shop');
  expect(words).toContain('falls back to terminating');
  expect(words).toContain('|1 terminating|');
  expect(words).not.toContain('it is not Ready');
});

test('a Service that publishes every address does not wait for readiness', () => {
  const words = wordsOf('kubectl create -f peers.yaml');
  expect(words).toContain('A Service with publishNotReadyAddresses');
  expect(words).not.toContain('Only ready ones');
});

test('a missing kubeconfig is named, and so is the address that is dialed', () => {
  const words = wordsOf('KUBECONFIG=/tmp/absent kubectl get pods');
  expect(words).toContain('$KUBECONFIG names a file that does not exist');
  expect(words).toContain('/tmp/absent');
  expect(words).toContain('|localhost:8080|');
  expect(wordsOf('kubectl --kubeconfig=/tmp/absent get pods')).toContain('--kubeconfig names this file');
});

test('only a relative path depends on the current directory', () => {
  expect(wordsOf('kubectl apply -f /tmp/absent.yaml')).not.toContain('relative to');
  expect(wordsOf('kubectl apply -f absent.yaml')).toContain('relative to');
});

test('a node port that was open stays open', () => {
  perform(harness, 'kubectl run canary --image=nginx');
  expect(wordsOf('kubectl set selector service shop run=canary')).toContain('Every node still accepts');
});

test('a field that is not set is not printed', () => {
  const words = wordsOf("kubectl get service shop -o jsonpath='http://{.status.loadBalancer.ingress[0].ip}'");
  expect(words).toContain('but .status.loadBalancer.ingress.ip is not set');
});

test('a long value in a file is left out, and not masked', () => {
  const literals = `--from-literal=short=abc --from-literal=long=${'abc'.repeat(20)}`;
  const words = wordsOf(`kubectl create secret generic db ${literals} --dry-run=client -o yaml > db.yaml`);
  expect(words).toContain('long: …');
});

test('opening a port-forward does not connect to the Pod', () => {
  const action = perform(harness, 'kubectl port-forward canary 8080:80 &');
  const step = actionStory(harness.trace, action, translatorFor('en')).findLast(isDrawnStep);
  const frame = JSON.stringify(step && drawingFrameOf(step.draw, AREAS.wide, true));
  expect(frame).toContain('flow:response');
  expect(frame).not.toContain('inner:');
});

test('only direct dependents lose their owner', () => {
  expect(wordsOf('kubectl delete deployment shop')).toContain('Its direct dependents');
});

test('a Parallel StatefulSet has no next Pod', () => {
  const words = wordsOf('kubectl create -f parallel.yaml');
  expect(words).toContain('0 of 3 exist');
  expect(words).not.toContain('create the next');
});

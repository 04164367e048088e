import { expect, test } from 'vitest';
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { diagnosedCaption } from '../diagnosed-caption.ts';
import { diagnosisAt } from '../diagnosis-at.ts';
import type { StoryStep } from '../story-step.ts';
import { storyOf } from '../story.ts';
import { actionFromLine, openStoryHarness } from './testing/story-harness.ts';

const WEB = 'kubectl run web --image=nginx:1.27';
const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
const FILES = {
  'claim.yaml':
    '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}',
  'kept.yaml':
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: dev, finalizers: [example.com/keep]}}',
  'tiny.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: tiny}, spec: {containers: [{name: c, image: nginx, resources: {limits: {memory: 64m}}}]}}',
  'windows.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: win}, spec: {os: {name: windows}, containers: [{name: c, image: nginx}]}}',
  'host-path.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {volumes: [{name: v, hostPath: {path: /srv/site, type: Directory}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]}}',
  'warming.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: warming}, spec: {volumes: [{name: v, configMap: {name: theme}}], containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}], readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 12, periodSeconds: 1}}]}}',
  'stress.yaml':
    '{apiVersion: v1, kind: Pod, metadata: {name: stress}, spec: {containers: [{name: c, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 100Mi}}}]}}',
};

function openCluster(lines: readonly string[]) {
  const play = openStoryHarness(DEFAULT_WORLD.seed, DEFAULT_WORLD.preset);
  const runs = lines.map((line) => play.tell(actionFromLine(line, play.roster, FILES), 1));
  const lastStep = () => storyOf(play.trace, 1).at(-1) as StoryStep;
  const captionAfter = (seconds: number) => {
    play.runTo(play.trace.frontierUs + seconds * 1_000_000);
    return play.read(lastStep());
  };
  const problem = () => {
    const chains = diagnosisAt(play.trace, play.trace.frontierUs)?.chains ?? [];
    return diagnosedCaption(lastStep(), chains, translatorFor('en')).problem;
  };
  return { ...play, runs, captionAfter, problem };
}

const NO_QUORUM = ['power-off cp-2', 'power-off cp-3'];
const KEPT_NAMESPACE = ['kubectl create namespace dev', 'kubectl apply -f kept.yaml'];

test.each<[RegExp, readonly string[], number]>([
  [/stays Terminating: node-1 cannot confirm.*powered off/, [SHOP, 'power-off node-1'], 420],
  [/stays Terminating: node-1 cannot confirm/, [WEB, 'power-off node-1', 'kubectl delete pod web'], 40],
  [/^The request timed out.*lost quorum/, [...NO_QUORUM, 'kubectl get pods'], 70],
  [/^The request timed out.*lost quorum/, [...NO_QUORUM, WEB], 70],
  [/dev is stuck.*`example.com.keep`/, [...KEPT_NAMESPACE, 'kubectl delete namespace dev'], 0],
  [/dev is stuck.*`example.com.keep`/, [...KEPT_NAMESPACE, 'kubectl delete namespace dev --wait=false'], 0],
  [/`viewer`, which does not exist/, ['kubectl create rolebinding bob --clusterrole=viewer --user=bob'], 15],
  [/`100Mi`.*OOMKilled.*the node has/, ['kubectl apply -f stress.yaml'], 15],
  [/sandbox.*Did you mean `64Mi`/, ['kubectl apply -f tiny.yaml'], 15],
  [/the nodes run Linux/, ['kubectl apply -f windows.yaml'], 5],
  [/cannot mount.*`.srv.site`/, ['kubectl apply -f host-path.yaml'], 5],
  [/only on your computer/, ['kubectl run app --image=myapp:dev'], 0],
  [
    /code 7.*targetPort.*listens on `80`/,
    [
      SHOP,
      'kubectl expose deployment shop --port=80 --target-port=8080',
      'kubectl exec deploy/shop -- curl shop',
    ],
    0,
  ],
])('the caption names the root cause and offers the diagnosis: %s', (caption, lines, seconds) => {
  const cluster = openCluster(lines);
  expect(cluster.captionAfter(seconds)).toMatch(caption);
  expect(cluster.problem()).toBeDefined();
});

test.each<[RegExp, readonly string[]]>([
  [/^All 3 Pods of Deployment shop are Running/, [SHOP]],
  [/^You are logged in to the machine/, ['ssh cp-1']],
  [/^The command has finished/, ['ssh cp-1', 'cd /etc']],
  [/stays Pending until a Pod uses it.*WaitForFirstConsumer/, ['kubectl apply -f claim.yaml']],
])('without a problem, the caption offers no diagnosis: %s', (caption, lines) => {
  const cluster = openCluster(lines);
  expect(cluster.captionAfter(15)).toMatch(caption);
  expect(cluster.problem()).toBeUndefined();
});

test("a run is not blamed for another app's problem", () => {
  const cluster = openCluster(['kubectl run app --image=myapp:dev', WEB]);
  expect(cluster.captionAfter(0)).toMatch(/^Pod web is Running/);
  expect(cluster.problem()).toBeUndefined();
});

test('a fault keeps its own caption and offers the diagnosis', () => {
  const cluster = openCluster([WEB, 'power-off node-1']);
  expect(cluster.captionAfter(0)).toMatch(/^You switched off node-1. Everything on it has stopped/);
  expect(cluster.problem()).toBe('nodes/node-1');
});

test('failing traffic is explained, and not called independent of the control plane', () => {
  const cluster = openCluster([SHOP, 'kubectl create service nodeport shopp --tcp=80:80 --node-port=30080']);
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 2, keptConnections: 0, headers: [] };
  cluster.act({ kind: 'traffic', traffic });
  expect(cluster.captionAfter(15)).toMatch(/^External requests .* fail. `spec.selector` of Service `shopp`/);
});

test('a new node explains why it is empty', () => {
  const cluster = openCluster([]);
  cluster.act({ kind: 'add-machine', machine: 'node-4' });
  expect(cluster.captionAfter(5)).toContain('Running Pods are not rebalanced');
});

test('the story follows the replacement of a Pod that is evicted together with CoreDNS', () => {
  const { act, runTo, roster, trace, read } = openCluster([]);
  act(actionFromLine(SHOP, roster));
  runTo(20_000_000);
  act(actionFromLine('crash kubelet/node-1', roster));
  runTo(371_000_000);
  const steps = storyOf(trace, 1).filter(({ atUs }) => atUs > 300_000_000);
  expect(steps.map(({ what }) => what.code)).toEqual(
    expect.arrayContaining(['evict-pod', 'replace-pod', 'bind'].map((name) => `captions.story.${name}.what`)),
  );
  expect(steps.filter(({ subject }) => subject.includes('kube-system'))).toEqual([]);
  expect(read(steps.at(-1) as StoryStep)).toMatch(/stays Terminating: node-1 cannot confirm/);
});

test('a failed remount does not end the wait for a Pod that runs and becomes ready', () => {
  const play = openCluster(['kubectl create configmap theme']);
  const line = [
    'kubectl apply -f warming.yaml',
    'kubectl wait pod/warming --for=jsonpath={.status.phase}=Running',
    'kubectl delete configmap theme',
    'kubectl label pod warming sync=1',
  ].join('; ');
  const captions = play.tell(actionFromLine(line, play.roster, FILES), 1).map((step) => play.read(step));
  expect(captions.join('\n')).not.toMatch(/no progress|cannot/);
  expect(captions.at(-1)).toMatch(/\[done\]$/);
});

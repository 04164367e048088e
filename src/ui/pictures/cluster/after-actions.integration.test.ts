/** Live agrees with the story of the action before it. */
import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { perform } from '../../scene/testing/cases.ts';
import { clusterProblems, drawCluster } from '../../scene/testing/cluster-frames.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { messageReader } from './messages/messages.ts';
import { clusterReader } from './pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from './pose/moment.ts';

const SECOND_IN_US = 1_000_000;

const harness = openStoryHarness(42, 'standard+dns+metrics+single-cp');
const { trace } = harness;
const topology = topologyOf(harness.roster, []);
const read = clusterReader(trace, topology, translatorFor('en'));
const poseNow = () => read(trace.frontierUs, { ...DEFAULT_VIEWING, controls: 'slots' });
const podsIn = (prefix: string) =>
  trace.objectsAt(trace.frontierUs, `pods/${prefix}`).map(({ object }) => object as Pod);
const firstPodName = () => must(podsIn('default/api')[0]?.metadata.name, 'the app has Pods');

function run(line: string, seconds = 3): void {
  harness.act(actionFromLine(line, harness.roster));
  harness.runTo(trace.frontierUs + seconds * SECOND_IN_US);
}

perform(harness, 'kubectl create deployment api --image=nginx:1.27 --replicas=4');

test.each(['kubectl get pods', 'kubectl exec deployment/api -- true', 'stop kube-scheduler', 'heal'])(
  'etcd no longer features an earlier write after %s',
  (line) => {
    run(`kubectl annotate node node-3 --overwrite note=${trace.frontierUs}`);
    expect(poseNow().etcd.records.map(({ name }) => name)).toEqual(['node-3']);
    run(line);
    expect(poseNow().etcd.records).toEqual([]);
  },
);

test.each([
  ['a deleted Pod', () => `kubectl delete pod ${firstPodName()}`, 'deleted'],
  ['a Deployment', () => 'kubectl set image deployment/api nginx=nginx:1.26', 'Deployment'],
  ['a drained node', () => 'kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data', 'node-3'],
])("a narrow etcd shows the app's Pods with %s", (_, lineOf, featured) => {
  run(lineOf(), 40);
  const drawn = drawCluster(poseNow(), topology, AREAS.beside);
  const { items } = drawn.frame;
  const stored = podsIn('default/api').map(({ metadata }) => `record:pods/default/${metadata.name}`);
  expect(items.some(({ id }) => id === 'app:default/api' || stored.includes(id))).toBe(true);
  expect(textsOf(drawn.frame)).toContain(featured);
  expect(clusterProblems(drawn)).toEqual([]);
});

test('a paused Deployment is not drawn as failing', () => {
  run('kubectl rollout pause deployment/api');
  const fields = poseNow().etcd.records.find(({ name }) => name === 'api')?.fields;
  run('kubectl rollout resume deployment/api');
  expect(fields?.[0]).toMatchObject({ name: 'status', value: 'Paused', tone: 'warning' });
  expect(fields?.[1]).toMatchObject({ name: 'ready', value: '4/4' });
});

test('a released Pod has the colour of its record', () => {
  const name = firstPodName();
  run(`kubectl label pod ${name} app=debug --overwrite`);
  const { etcd, nodes } = poseNow();
  const block = nodes.flatMap(({ pods }) => pods).find(({ key }) => key === `pods/default/${name}`);
  expect(block?.colour).toBe(must(etcd.records[0], 'the Pod is featured').colour);
});

test('the queue counts the Pods behind the first', () => {
  run('kubectl create deployment huge --image=nginx:1.27 --replicas=0');
  run('kubectl set resources deployment huge --requests=memory=500Gi');
  run('kubectl scale deployment huge --replicas=7');
  const texts = textsOf(drawCluster(poseNow(), topology, AREAS.wide).frame);
  run('kubectl delete deployment huge');
  expect(texts).toContain('+6');
  expect(texts).not.toContain('+7');
});

test('a stopped scheduler has no queue, and a paused one gets no new Pods', () => {
  const queued = () => poseNow().scheduler.queue.map(({ name }) => name);
  run(`kubectl run picky --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`);
  run('pause kube-scheduler');
  run('kubectl run late --image=nginx:1.27');
  expect(queued()).toEqual(['picky']);
  run('heal', 30);
  run('stop kube-scheduler');
  run('kubectl run later --image=nginx:1.27');
  expect(queued()).toEqual([]);
  expect(
    poseNow()
      .etcd.records.map(({ name }) => name)
      .toSorted(),
  ).toEqual(['later', 'picky']);
  run('heal', 30);
  expect(queued()).toEqual(['picky']);
});

test("an add-on's periodic requests to a node without power are not drawn, but the user's are", () => {
  const node = podsIn('kube-system/metrics-server')[0]?.spec.nodeName;
  const messagesAt = messageReader(trace);
  const stuckDuring = (line: string, seconds: number) => {
    const fromUs = trace.frontierUs;
    run(line, seconds);
    return Array.from({ length: seconds }, (_, i) => fromUs + i * SECOND_IN_US).flatMap((us) =>
      messagesAt(us, { isLive: true, selected: 0, current: 0 }),
    );
  };
  // Long enough for metrics-server's replacement to scrape the node.
  expect(stuckDuring(`power-off ${node}`, 420).map(({ label }) => label)).toEqual([]);
  run('heal', 30);
  run(`kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"${node}"}}'`, 10);
  run(`power-off ${node}`);
  expect(stuckDuring('kubectl logs web', 5).map(({ to }) => to)).toContain(`kubelet/${node}`);
});

test('revisions whose images share a tag are not told apart by it', () => {
  run('heal', 30);
  run('kubectl create deployment typo --image=nginx:1.27', 15);
  run('kubectl set image deployment/typo nginx=ngnix:1.27', 10);
  const pods = poseNow().nodes.flatMap((node) => node.pods.filter(({ key }) => key.includes('/typo-')));
  expect(pods.map(({ words }) => words)).toContainEqual(['nginx:1.27', 'revision 1']);
});

/** Captions and drawings stay true while parts of the cluster are broken. The tests share one cluster, in order. */
import { expect, test } from 'vitest';
import type { Pod } from '../../kube/types/pod.ts';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { perform } from '../scene/testing/cases.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { TONES } from '../shapes/basics.ts';
import { partId } from '../shapes/card.ts';
import { podId } from '../shapes/things/pod.ts';
import type { DrawnStep } from '../story/stage-step.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import { actionStory } from './action-story.ts';
import { Health } from './parts/health.ts';
import { partsWith } from './parts/roles.ts';
import { storyWordsOf } from './testing/story-words.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'ha+standbys+dns');
const { trace } = harness;

/** Does not wait for the story's end. */
function begin(line: string, seconds = 1): void {
  harness.act(actionFromLine(line, harness.roster));
  harness.runTo(trace.frontierUs + seconds * SECOND_IN_US);
}

function outcomeOf(line: string) {
  const steps = actionStory(trace, perform(harness, line), t);
  const { what, why, draw } = steps.at(-1) as DrawnStep;
  const frame = drawingFrameOf(draw, AREAS.wide, true);
  const items = [...frame.items, ...frame.labels];
  return {
    caption: `${t.say(what)} ${t.say(why)}`,
    texts: textsOf(frame),
    /** A label's ID is on the box around its shape. */
    paintOf(id: string) {
      const index = items.findIndex((item) => item.id === id);
      return index < 0 ? undefined : items.slice(index).find(({ paint }) => paint)?.paint;
    },
  };
}

const podsIn = (prefix: string) =>
  trace.objectsAt(trace.frontierUs, `pods/${prefix}`).map(({ key, object }) => ({ key, pod: object as Pod }));

harness.runTo(trace.frontierUs + 5 * SECOND_IN_US);

test('a taint that evicts only CoreDNS does not say that no Pod stops', () => {
  const node = podsIn('kube-system/coredns')[0]?.pod.spec.nodeName;
  const { caption } = outcomeOf(`kubectl taint node ${node} a=b:NoExecute`);
  begin(`kubectl taint node ${node} a-`);
  expect(caption).toContain('The taint eviction controller deletes');
});

test('a kubelet that answers with an error is not drawn as broken', () => {
  begin('kubectl create deployment web --image=nginx:1.27 --replicas=3', 8);
  const pod = podsIn('default/web')[0]?.pod;
  const { paintOf } = outcomeOf(`kubectl logs --previous ${pod?.metadata.name}`);
  const paint = paintOf(partId(`kubelet/${pod?.spec.nodeName}`));
  expect(paint).toHaveProperty('stroke');
  expect(paint).not.toMatchObject({ stroke: TONES.bad });
});

test('a rollout explains why Pods that are not ready go below the limit', () => {
  begin('kubectl create deployment broken --image=nginx:nope --replicas=2', 4);
  const words = storyWordsOf(harness, 'kubectl set image deployment/broken nginx=nginx:1.27', {});
  expect(words).toContain('Pods that are not ready go first');
});

test('a Pod without an IP is not marked in an EndpointSlice', () => {
  begin('kubectl cordon node-1 node-2 node-3; kubectl scale deployment web --replicas=5', 2);
  const words = storyWordsOf(harness, 'kubectl expose deployment web --port=80', {});
  begin('kubectl uncordon node-1 node-2 node-3', 5);
  expect(words).toContain('|3 of 5 Ready|');
  expect(words).not.toContain('mark the rest');
});

const health = () => new Health(trace, trace.frontierUs);
const standby = () => partsWith(trace, 'scheduler').find((part) => !health().leads(part)) ?? '';

test('a cut link of one standby is no hung replica', () => {
  const { caption, texts } = outcomeOf(`cut ${standby()} ${health().serverFor(standby())}`);
  begin('heal');
  expect(caption).toContain('nothing would have to wait');
  expect(texts.join()).not.toContain('hang');
});

test('a node that a fault of etcd cuts off is not called the place of the fault', () => {
  const memberOf = (part: string) => health().memberOf(health().serverFor(part));
  const used = [health().leaderOf('controllers'), health().leaderOf('scheduler')].map(memberOf);
  const member = partsWith(trace, 'kubelet')
    .map(memberOf)
    .find((one) => !used.includes(one));
  const { caption } = outcomeOf(`pause ${member}`);
  begin('heal', 15);
  expect(caption).toContain('only on the other nodes. The fault is in the control plane');
});

test('a new fault is not blamed for an older outage', () => {
  begin('stop kube-proxy/node-1');
  const { caption } = outcomeOf(`stop ${standby()}`);
  begin('heal', 2);
  expect(caption).toContain('already the case before this fault');
});

test('the Outcome draws no live Pod on a machine that is off', () => {
  const key = podsIn('default/broken').find(({ pod }) => pod.spec.nodeName === 'node-2')?.key ?? '';
  begin('power-off node-2');
  const { paintOf } = outcomeOf('kubectl scale deployment broken --replicas=4');
  expect(paintOf(`${podId(key)}:outcome`)).toMatchObject({ isDashed: true });
});

test('a node port is not open on every node while one is off', () => {
  const words = storyWordsOf(
    harness,
    'kubectl expose deployment web --name=outer --port=80 --type=NodePort',
    {},
  );
  expect(words).toContain('Only 2 nodes get the rules for port');
  expect(words).not.toMatch(/Every node now|any node’s/);
});

test('the deleted Node of a machine that is off has no kubelet', () => {
  const { texts, paintOf } = outcomeOf('kubectl delete node node-2');
  expect(texts).toContain(t('canvas.fault.power-off'));
  expect(paintOf('agent:node-2')).toBeUndefined();
});

test('the deleted Node of a removed machine has no kubelet', () => {
  harness.act({ kind: 'remove-machine', machine: 'node-3' });
  harness.runTo(trace.frontierUs + SECOND_IN_US);
  const words = storyWordsOf(harness, 'kubectl delete node node-3', {});
  expect(words).toContain('not registered');
  expect(words).not.toContain('kubelet still runs');
});

test('etcd is drawn as broken once it has no quorum', () => {
  begin('stop etcd-1');
  begin('stop etcd-2');
  const { paintOf } = outcomeOf('kubectl get pods --request-timeout=2s');
  expect(paintOf('etcd')).toMatchObject({ stroke: TONES.bad });
});

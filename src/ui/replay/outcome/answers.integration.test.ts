/** An Outcome states what a command means for the app, not only how it was carried out. */
import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { flatten } from '../../shapes/poses/pose.ts';
import { type DrawnStep, isStageStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';
import { storyWordsOf } from '../testing/story-words.ts';
import { misdirectedOf } from './testing/misdirected.ts';

const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
const WEB = 'kubectl run web --image=nginx:1.27';
const EXPOSE = 'kubectl expose deployment shop --port=80';
const BAD_IMAGE = 'kubectl set image deployment/shop nginx=nginx:9.99';
const FOUR = 'kubectl scale deploy shop --replicas=4';
const CRASH = 'kubectl run crash --image=busybox -- sh -c "exit 1"';
const BIG = JSON.stringify({
  spec: { containers: [{ name: 'big', image: 'nginx:1.27', resources: { requests: { memory: '100Gi' } } }] },
});

function harnessAfter(
  lines: readonly string[],
  preset = 'standard+dns',
): ReturnType<typeof openStoryHarness> {
  const harness = openStoryHarness(42, preset);
  for (const line of lines) perform(harness, line);
  return harness;
}

test.each<[name: string, before: readonly string[], line: string, words: readonly (string | RegExp)[]]>([
  ['a Pod without an owner is not replaced', [WEB], 'kubectl delete pod web', ['and nothing replaces it']],
  [
    'a released Pod keeps running beside the replicas',
    [SHOP],
    'kubectl label $(kubectl get pods -o name | head -1) app=other --overwrite',
    [/Pod \w+ keeps running, with no owner\. Deployment shop is available: 3 of 3/],
  ],
  [
    'a bad image leaves the old Pods serving',
    [SHOP],
    BAD_IMAGE,
    ['cannot pull the image', 'ImagePullBackOff', 'is stuck, and 3 old Pods keep serving'],
  ],
  ['new Pods are counted with the old', [SHOP], 'kubectl scale deploy shop --replicas=10', ['a total of 10']],
  [
    'a crash is followed until the back-off grows',
    [],
    CRASH,
    ["|sh -c 'exit 1'|", 'CrashLoopBackOff', '3 restarts so far', '|10 s|20 s|40 s|'],
  ],
  [
    'a stopped scheduler is named',
    ['stop kube-scheduler/cp-1'],
    WEB,
    ['stays Pending until the scheduler is back', '|stopped|'],
  ],
  ['a bar that is cut has its factor', [], `kubectl run big --image=nginx --overrides='${BIG}'`, ['|13×|']],
  ['a ReplicaSet comes back', [SHOP], 'kubectl delete rs -l app=shop', ['but a controller recreates it']],
  ['Pods go with their Deployment', [SHOP], 'kubectl delete deploy shop', ['3 Pods are deleted too']],
  [
    'a drain replaces only Pods with an owner',
    [SHOP, `${WEB} --overrides='{"spec":{"nodeName":"node-1"}}'`],
    'kubectl drain node-1 --ignore-daemonsets --force',
    [/replaced\. 1 had no owner, and is gone/],
  ],
  ['a taint on all nodes counts them', [], 'kubectl taint nodes --all a=b:NoSchedule', ['these 3 nodes']],
  [
    'evicted Pods have nowhere to go',
    [SHOP],
    'kubectl taint nodes --all a=b:NoExecute',
    ['3 Pods are evicted, and 3 Pods find no node'],
  ],
  [
    'a killed process is followed to the restart of its container',
    [SHOP],
    'kubectl exec deploy/shop -- kill 1',
    ['main process exits', 'starts a new container in the same Pod', '|restarts: 1|'],
  ],
  [
    'the node that a request enters by picks the Pod',
    [
      `${WEB} -l app=web --overrides='{"spec":{"nodeName":"node-1"}}'`,
      'kubectl create service nodeport web --tcp=80 --node-port=30080',
    ],
    'curl 192.0.2.11:30080',
    ['NodePort on node-2', '|node-2’s kernel|'],
  ],
  ['a node’s name leads to its address', [], 'curl node-1:30080', [/get\Wnodes\W-o\Wwide/]],
  [
    'a request from a node reaches a Pod while the API is down',
    [SHOP, 'kubectl expose deploy shop --port=80 --cluster-ip=10.96.0.50', 'stop kube-apiserver/cp-1'],
    'ssh node-1 curl -s 10.96.0.50',
    ['ClusterIP, and one Pod answers it', '|200|'],
  ],
  [
    'a Deployment ignores a Pod with its label',
    [SHOP],
    `${WEB} -l app=shop`,
    ['shop does not adopt Pod web'],
  ],
  [
    'a refused drain leaves its node cordoned',
    [`${WEB} --overrides='{"spec":{"nodeName":"node-1"}}'`],
    'kubectl drain node-1 --ignore-daemonsets',
    ['|Node node-1 is cordoned, but no Pod was evicted.|', '|nothing is undone|'],
  ],
  [
    'a terminating Pod is not part of the surge',
    [SHOP, FOUR],
    BAD_IMAGE,
    ['Terminating Pods do not count toward maxSurge'],
  ],
])('%s', (_name, before, line, words) => {
  const story = storyWordsOf(harnessAfter(before), line, {});
  for (const expected of words) expect(story).toMatch(expected);
});

test('a rollout is said to wait at its limits only once it has reached them', () => {
  const harness = harnessAfter([SHOP, 'kubectl scale deploy shop --replicas=10']);
  const story = storyWordsOf(harness, 'kubectl set resources deploy shop --requests=memory=500Gi', {});
  expect(story).toMatch(/counts only once it is available.*goes on as far as its limits allow/);
  expect(story).not.toMatch(/waits at its limits.*goes on as far/);
});

test('a crash loop skips the routine start, and its Outcome leads to the diagnosis', () => {
  const harness = harnessAfter([]);
  const steps = actionStory(harness.trace, perform(harness, CRASH), translatorFor('en'));
  expect(steps.map(({ what }) => what.code)).not.toContain('scene.run.sandbox');
  expect(steps.at(-2)?.timeStrip).toBe('pods/default/crash');
  expect(steps.at(-1)?.concerns).toContain('pods/default/crash');
});

test.each(['kubectl rollout undo deployment/shop', 'kubectl set image deployment/shop nginx=nginx:1.27'])(
  'a reused ReplicaSet makes a rollback: %s',
  (line) => {
    const story = storyWordsOf(harnessAfter([SHOP, FOUR, BAD_IMAGE]), line, {});
    expect(story).toMatch('rolls Deployment shop back to revision 1');
    expect(story).toMatch('revision 1 becomes revision 3');
    expect(story).toMatch('|reused ReplicaSet|');
    expect(story).not.toMatch(/(?:old|new) (?:ReplicaSet|nginx)|for a rollback/);
  },
);

test('a new template is no rollback, and its Outcome does not count fewer writes than its steps', () => {
  const story = storyWordsOf(harnessAfter([SHOP, FOUR]), BAD_IMAGE, {});
  expect(story).not.toMatch(/reuse|write ×2/);
});

test('the Pod that the headline names is named on its node', () => {
  const story = storyWordsOf(
    harnessAfter([SHOP, 'kubectl scale deploy shop --replicas=12']),
    'kubectl label $(kubectl get pods -o name | tail -1) app=other --overwrite',
    {},
  );
  const [, name = '', outcome = ''] = /Pod (\w+) keeps running, but(.*)/.exec(story) ?? [];
  // Once on its record, and once on its node.
  expect(outcome.split('|').filter((word) => word === name)).toHaveLength(2);
});

test('an EndpointSlice step lists its new endpoints first, and does not count its updates', () => {
  const harness = harnessAfter([SHOP, EXPOSE]);
  const old = harness.trace.objectsAt(Number.MAX_SAFE_INTEGER).map(({ key }) => key);
  const story = storyWordsOf(harness, 'kubectl scale deploy shop --replicas=20', {});
  const [, first] = /Pods with these labels\|.*?Pod (\w{5})\|/.exec(story) ?? [];
  expect(first).toBeDefined();
  expect(old.filter((key) => key.endsWith(`-${first}`))).toEqual([]);
  expect(story).not.toMatch('update ×');
});

test('a drain counts every endpoint that it gains, and does not add up ReplicaSets', () => {
  const story = storyWordsOf(
    harnessAfter([
      'kubectl cordon node-2 node-3',
      // These Pods ignore SIGTERM, so they are still listed when their replacements are ready.
      'kubectl create deployment shop --image=busybox --replicas=3 -- sleep 3600',
      EXPOSE,
      'kubectl create deployment cart --image=nginx:1.27',
      'kubectl uncordon node-2 node-3',
    ]),
    'kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data',
    {},
  );
  expect(story).toMatch('3 more are Ready');
  expect(story).not.toMatch(/\d desired/);
});

test('a terminating Pod keeps its name beside its replacement', () => {
  const story = storyWordsOf(
    harnessAfter(['kubectl cordon node-2 node-3', 'kubectl create deployment shop --image=nginx:1.27']),
    'kubectl delete $(kubectl get pods -o name)',
    {},
  );
  const [, name] = /deletes? Pod (\w{5})/.exec(story) ?? [];
  const [bind = ''] = /kube-scheduler binds.*?Running and Ready/.exec(story) ?? [];
  expect(bind.split('|').filter((word) => word === name)).toHaveLength(2);
});

const TEN = 'kubectl scale deploy shop --replicas=10';
const FIRST_POD = '$(kubectl get pods -o name | head -1)';

/** A story without layout problems, and the picture of its last step. */
function storyAfter(before: readonly string[], line: string, preset = 'nodes-4+dns') {
  const harness = harnessAfter(before, preset);
  const t = translatorFor('en');
  const steps = actionStory(harness.trace, perform(harness, line), t);
  expect(storyProblems(steps, t)).toEqual([]);
  const outcome = drawingFrameOf((steps.at(-1) as DrawnStep).draw, AREAS.wide, true);
  return { trace: harness.trace, steps, outcome };
}

test.each([
  [[SHOP, TEN, 'stop kube-scheduler/cp-1'], `kubectl delete ${FIRST_POD}`],
  [[SHOP, TEN, 'stop kube-scheduler/cp-1'], BAD_IMAGE],
])('an arrow ends at a record that it wrote, and all four nodes are drawn: %j, %s', (before, line) => {
  const { trace, outcome } = storyAfter(before, line);
  expect.soft(misdirectedOf(outcome, trace)).toEqual([]);
  expect(outcome.items.filter(({ id }) => /^node:\S+$/.test(id))).toHaveLength(4);
});

test.each([WEB, 'kubectl create configmap settings'])('the nodes that do not fit are counted: %s', (line) => {
  expect(storyWordsOf(harnessAfter([], 'nodes-10'), line, {})).toMatch(/\|\+[67] nodes\|(?!.*\|node-1\|)/);
});

test('the EndpointSlice steps of a relabel draw one tree, without a stray Pod', () => {
  const { steps } = storyAfter([SHOP, TEN, EXPOSE], `kubectl label ${FIRST_POD} app=debug --overwrite`);
  const roots = steps
    .filter(isStageStep)
    .map((step) => step.pose().records)
    .filter((records) =>
      flatten(records).some(({ kind, role }) => kind === 'EndpointSlice' && role === 'subject'),
    );
  expect(roots.map((records) => records.map(({ kind }) => kind))).toEqual([['Service'], ['Service']]);
});

test('the Pods that serve during a stuck rollout are not pale', () => {
  const { steps } = storyAfter([SHOP, TEN], BAD_IMAGE);
  const nodes = steps.filter(isStageStep).at(-1)?.pose().nodes ?? [];
  const serving = nodes
    .flatMap(({ pods }) => pods)
    .filter(({ state, isOutdated }) => state === 'ready' && !isOutdated);
  expect(serving).toHaveLength(8);
});

test('after a scale-up, the nodes name the original Pods too', () => {
  const story = storyWordsOf(harnessAfter([SHOP]), TEN, {});
  const [, nodes = ''] = /for a total of 10.*?\|node-1\|(.*?)\|kubectl scales/.exec(story) ?? [];
  expect(new Set(nodes.match(/(?<=\|)[b-df-hj-np-tv-xz2-9]{5}(?=\|)/g)).size).toBe(10);
});

test('a drain skips the shutdown of CoreDNS, and ends with a drained node', () => {
  const harness = harnessAfter([SHOP, TEN, EXPOSE], 'nodes-4+dns');
  const node = '$(kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[0].spec.nodeName})';
  const story = storyWordsOf(harness, `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`, {});
  expect.soft(story).not.toMatch('stays Terminating');
  expect.soft(story).not.toMatch('shop-…');
  expect(story).toMatch(/Node node-\d is drained/);
});

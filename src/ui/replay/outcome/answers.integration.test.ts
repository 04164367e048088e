/** An Outcome states what a command means for the app, not only how it was carried out. */
import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { perform } from '../../scene/testing/cases.ts';
import { actionStory } from '../action-story.ts';
import { storyWordsOf } from '../testing/story-words.ts';

const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
const WEB = 'kubectl run web --image=nginx:1.27';
const CRASH = 'kubectl run crash --image=busybox -- sh -c "exit 1"';
const BIG = JSON.stringify({
  spec: { containers: [{ name: 'big', image: 'nginx:1.27', resources: { requests: { memory: '100Gi' } } }] },
});

function harnessAfter(lines: readonly string[]): ReturnType<typeof openStoryHarness> {
  const harness = openStoryHarness(42, 'standard+dns');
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
    'kubectl set image deployment/shop nginx=nginx:9.99',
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
])('%s', (_name, before, line, words) => {
  const story = storyWordsOf(harnessAfter(before), line, {});
  for (const expected of words) expect(story).toMatch(expected);
});

test('a crash loop skips the routine start, and its caption does not repeat the diagnosis', () => {
  const harness = harnessAfter([]);
  const steps = actionStory(harness.trace, perform(harness, CRASH), translatorFor('en'));
  expect(steps.map(({ what }) => what.code)).not.toContain('scene.run.sandbox');
  expect(steps.at(-2)?.timeStrip).toBe('pods/default/crash');
  expect(steps.at(-1)?.concerns).toBeUndefined();
});

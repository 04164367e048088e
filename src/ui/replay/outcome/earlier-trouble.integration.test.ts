/** Verdicts in a cluster that already has a fault or a broken app. The cases share it, in this order. */
import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard');

/** Does not wait for the end of a story, which takes minutes after a fault. */
function prepare(line: string, seconds = 2): void {
  harness.act(actionFromLine(line, harness.roster));
  harness.runTo(harness.trace.frontierUs + seconds * 1_000_000);
}

/** The caption, the picture and the ending of the last step. */
function endOf(line: string): string {
  const steps = actionStory(harness.trace, perform(harness, line), t).slice(-1);
  const { what, why, draw, ending } = steps[0] as DrawnStep;
  expect.soft(storyProblems(steps, t)).toEqual([]);
  const texts = textsOf(drawingFrameOf(draw, AREAS.wide, true));
  return [t.say(what), t.say(why), ...texts, `[${ending}]`].join(' | ');
}

prepare('kubectl create deployment web --image=nginx:1.27 --replicas=3', 10);

test('a Pod that never started has no containers to stop', () => {
  prepare('kubectl run never --image=nginx:nope; kubectl create configmap never', 5);
  expect(endOf('kubectl delete pod,configmap never')).toMatch('No container had started');
});

test('a rollout that is past its deadline is stuck, and its old Pods serve', () => {
  prepare('kubectl create deployment late --image=nginx:1.27', 5);
  prepare(`kubectl patch deployment late -p '{"spec":{"progressDeadlineSeconds":5}}'`);
  prepare('kubectl set image deployment/late nginx=nginx:nope', 10);
  expect.soft(endOf('kubectl rollout pause deployment/late')).toMatch(/^The rollout of late is stuck/);
  prepare('kubectl delete deployment late');
});

test('a drain waits for a budget', () => {
  prepare('kubectl create pdb web --selector=app=web --min-available=3');
  expect
    .soft(endOf('kubectl drain node-1 --pod-selector=app=web'))
    .toMatch(/^The drain waits: a PodDisruptionBudget blocks 1 eviction.*Not finished: 1 Pod.*\[waits\]$/);
  harness.act({ kind: 'interrupt', session: 't1' });
  prepare('kubectl delete pdb web; kubectl uncordon node-1');
});

test('the status of a Pod whose kubelet is silent says nothing about a new image', () => {
  const pinned = `--overrides='{"spec":{"nodeName":"node-2"}}'`;
  prepare(`kubectl run good --image=nginx:1.27 ${pinned}; kubectl run typo --image=nginx:nope ${pinned}`, 5);
  prepare('stop kubelet/node-2');
  for (const name of ['good', 'typo'])
    expect
      .soft(endOf(`kubectl set image pod/${name} ${name}=nginx:1.26`))
      .toMatch(`Pod ${name} is on a node whose kubelet does not respond.`);
  prepare('heal', 5);
});

test('a Pod that was already stranded does not hold up a Deployment', () => {
  prepare('stop kubelet/node-2');
  prepare('kubectl cordon node-2');
  prepare('kubectl delete pod -l app=web --field-selector=spec.nodeName=node-2 --wait=false', 5);
  expect.soft(endOf('kubectl scale deployment web --replicas=4')).toMatch(/4 of 4 Pods are ready.*\[done\]$/);
  prepare('heal', 5);
  prepare('kubectl uncordon node-2');
});

test('a ready endpoint on a machine without power cannot answer', () => {
  prepare('power-off node-3');
  expect
    .soft(endOf('kubectl expose deployment web --port=80'))
    .toMatch(/^Service web lists \d Pods? that cannot answer.*\[waits\]$/);
  prepare('heal', 15);
});

test('a stopped component is blamed, and not the Pods from before the command', () => {
  prepare(
    'kubectl create deployment bad --image=nginx:nope; kubectl create deployment worse --image=nginx:nope',
  );
  prepare('kubectl create deployment big --image=nginx:1.27 --replicas=0');
  prepare(
    'kubectl set resources deployment big --requests=cpu=64; kubectl scale deployment big --replicas=1',
    5,
  );
  prepare('stop kube-scheduler');
  for (const line of ['set image deployment/bad nginx=nginx:1.27', 'scale deployment big --replicas=2'])
    expect.soft(endOf(`kubectl ${line}`)).toMatch(/^Pod \S+ stays Pending until the scheduler is back/);
  prepare('stop kube-controller-manager');
  expect
    .soft(endOf('kubectl set image deployment/worse nginx=nginx:1.27'))
    .toMatch(/^Deployment worse waits until kube-controller-manager is back/);
  prepare('heal', 20);
});

test('stopped controllers release no Pod, scale nothing and collect no garbage', () => {
  prepare(
    'kubectl create deployment held --image=nginx:1.27; kubectl create deployment old --image=nginx:1.27',
    5,
  );
  prepare('kubectl rollout pause deployment/held');
  prepare('stop kube-controller-manager');
  for (const [line, end] of [
    ['scale deployment held --replicas=2', /^Deployment held waits until kube-controller-manager/],
    ['label pod -l app=held tier=front', /\[done\]$/],
    ['label pod -l app=held app=x --overwrite', /^ReplicaSet \S+ waits until kube-controller-manager/],
    ['delete deployment held', /^Deployment held is deleted, but 1 dependent remains.*\[waits\]$/],
    ['delete rs -l app=old', /^ReplicaSet \S+ is deleted, but 1 dependent remains.*\[waits\]$/],
  ] as const)
    expect.soft(endOf(`kubectl ${line}`)).toMatch(end);
});

test('a list marks the count that stopped controllers leave out of date', () => {
  expect(endOf('kubectl get deployment web')).not.toMatch('is not working, so');
  prepare('kubectl delete $(kubectl get pods -l app=web -o name | head -1)', 5);
  expect(endOf('kubectl get deployments')).toMatch(/kube-controller-manager is not working, so.*out of date/);
});

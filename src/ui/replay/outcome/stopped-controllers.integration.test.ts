/** Outcomes while kube-controller-manager or kube-scheduler is stopped. */
import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { TONES } from '../../shapes/basics.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard');
perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
perform(harness, 'kubectl expose deployment web --port=80; kubectl cordon node-3');
harness.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-controller-manager/cp-1' } });

function outcomeOf(line: string) {
  const step = actionStory(harness.trace, perform(harness, line), t).at(-1) as DrawnStep;
  return drawingFrameOf(step.draw, AREAS.wide, true);
}

test.each([
  ['kubectl set selector service web app=other', 'Service web is not being reconciled.'],
  ['kubectl set selector service web app=web', 'Service web has 3 ready endpoints.'],
  [
    `kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`,
    'Service web is not being reconciled.',
  ],
  ['kubectl uncordon node-3', 'Node node-3 is not being reconciled.'],
  ['kubectl taint node node-1 a=b:NoSchedule', 'Node node-1 is updated.'],
  ['kubectl taint node node-1 a=b:NoExecute', 'Node node-1 is not being reconciled.'],
])('%s ends with "%s"', (line, verdict) => {
  expect(textsOf(outcomeOf(line))).toContain(verdict);
});

test.each([
  ['kubectl delete $(kubectl get pods -o name | head -1)', '2 of 3'],
  ['kubectl scale deployment web --replicas=5', '2 of 5'],
])('%s does not count a deleted Pod as ready', (line, count) => {
  expect(textsOf(outcomeOf(line))).toContain(
    `Deployment web is not being reconciled. ${count} Pods are ready.`,
  );
});

test('a component that takes no part is still drawn as down', () => {
  const { items } = outcomeOf('kubectl delete deployment web');
  const paintOf = (id: string) => items.find((item) => item.id === id)?.paint;
  expect(paintOf('controllers')).toMatchObject({ stroke: TONES.bad });
  expect(paintOf('scheduler')).not.toMatchObject({ stroke: TONES.bad });
});

test('nothing is promised of a stopped scheduler', () => {
  const own = openStoryHarness(42, 'standard');
  perform(own, 'kubectl cordon node-1');
  own.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-scheduler/cp-1' } });
  const [uncordon, priority] = ['uncordon node-1', 'create priorityclass high --value=10'].map((line) => {
    const steps = actionStory(own.trace, perform(own, `kubectl ${line}`), t);
    expect(storyProblems(steps, t)).toEqual([]);
    return steps.at(-1) as DrawnStep;
  }) as [DrawnStep, DrawnStep];
  expect(t.say(uncordon.what)).toBe('New Pods are allowed on node-1, but kube-scheduler is not working.');
  expect(textsOf(drawingFrameOf(priority.draw, AREAS.wide, true))).toContain(
    'is not working, so it places no Pods',
  );
});

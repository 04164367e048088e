/** Outcomes while kube-controller-manager is stopped, and no status of a workload is updated. */
import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { TONES } from '../../shapes/basics.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard');
perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
harness.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-controller-manager/cp-1' } });

function outcomeOf(line: string) {
  const step = actionStory(harness.trace, perform(harness, line), t).at(-1) as DrawnStep;
  return drawingFrameOf(step.draw, AREAS.wide, true);
}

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

/** An Outcome has to be true of a whole line, whose commands may repeat, undo or have nothing to do with each other. */
import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard');

const IMAGE = '--image=nginx:1.27';
const TEMPLATE = '{metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "nginx:1.27"}]}}';
const FILES = {
  'db.yaml': `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: ${TEMPLATE}}}`,
};

/** The captions of the story, and the words of its last picture. */
function wordsOf(line: string): string {
  const steps = actionStory(harness.trace, perform(harness, line, FILES), t);
  const frame = drawingFrameOf((steps.at(-1) as DrawnStep).draw, AREAS.wide, true);
  return [...steps.flatMap(({ what, why }) => [t.say(what), t.say(why)]), ...textsOf(frame)].join(' ');
}

// Each line starts from what the earlier ones have left.
test.each([
  [`kubectl create deployment web ${IMAGE}; kubectl run one ${IMAGE}`, /and 2 Pods are running\./],
  ['kubectl label pod -l app=web tier=front', /Pod web-\w+-\w+ is updated/],
  ['kubectl apply -f db.yaml; kubectl expose deployment web --port=80', /and 1 Pod is running\./],
  [
    'for i in 1 2 3; do kubectl delete pod db-0; done',
    /deletes 3 Pods\. The StatefulSet controller creates 3 Pods\..*create ×3/,
  ],
  ['for i in 2 3; do kubectl scale deployment web --replicas=$i; done', /web from 1 to 3, and 3 Pods/],
  ['for i in 1 2 3; do kubectl create configmap settings; done', /2 requests were rejected/],
  ['kubectl delete configmap settings; kubectl create configmap settings', /deletes and recreates ConfigMap/],
  ['kubectl delete configmap settings; kubectl scale deployment web --replicas=1', /settings is deleted\./],
  [`kubectl scale deployment web --replicas=0; kubectl run two ${IMAGE}`, /and the Pod is running/],
  ['kubectl scale deployment web --replicas=1; kubectl run bad --image=nginx:nope', /1 of 2 Pods are ready/],
  ['kubectl cordon node-1; kubectl cordon node-2; kubectl uncordon node-1', /Node node-2 is cordoned/],
  [
    `kubectl uncordon node-2; kubectl create deployment api ${IMAGE}; sleep 1; kubectl taint nodes --all repair:NoExecute`,
    /^(?!.*\d bind).*finds no node for \d Pods/,
  ],
])('%s', (line, words) => {
  expect(wordsOf(line)).toMatch(words);
});

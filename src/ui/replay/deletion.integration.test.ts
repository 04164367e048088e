/** A deletion is drawn in its true order, and with no count that leaves something out. */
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
const storyOf = (line: string) => actionStory(harness.trace, perform(harness, line), translatorFor('en'));
const captionsOf = (line: string): readonly string[] => storyOf(line).map(({ what }) => what.code);

test('a report comes from each kubelet that has sent one', () => {
  const outcome = storyOf('kubectl create deployment web --image=nginx --replicas=3').findLast(isDrawnStep);
  const wires = outcome ? drawingFrameOf(outcome.draw, AREAS.wide, true).wires : [];
  const senders = wires.flatMap(({ evidence }) => {
    const hop = evidence?.kind === 'observed' ? harness.trace.eventById(evidence.events[0]) : undefined;
    return hop?.kind === 'hop' && hop.verb === 'PATCH' ? hop.from : [];
  });
  expect(senders.toSorted()).toEqual(['kubelet/node-1', 'kubelet/node-2', 'kubelet/node-3']);
});

test('an old Pod is not removed before its replacement is bound', () => {
  const captions = captionsOf('kubectl delete pod -l app=web');
  expect(captions).toContain('stage.bind.what');
  expect(captions.indexOf('stage.stopped.what')).toBeGreaterThan(captions.indexOf('stage.bind.what'));
});

test('a Pod that stops at once is removed before the wait for a slow one', () => {
  perform(harness, 'kubectl run quick --image=nginx -l app=mixed');
  perform(harness, 'kubectl run slow --image=busybox:1.36 -l app=mixed --command -- sleep 3600');
  const captions = captionsOf('kubectl delete pod -l app=mixed --grace-period=8');
  expect(captions.slice(1, -1)).toEqual(['stage.stopped.what', 'stage.killed.what', 'stage.stopped.what']);
});

test('the contents of a namespace include its quota, and have no total', () => {
  perform(harness, 'kubectl create namespace lab; kubectl -n lab create quota cpu --hard=pods=5');
  perform(harness, 'kubectl -n lab create service clusterip web --tcp=80');
  const words = storyWordsOf(harness, 'kubectl delete namespace lab', {});
  expect(words).toContain('ResourceQuota');
  expect(words).not.toMatch(/\d objects/);
});

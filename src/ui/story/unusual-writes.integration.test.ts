/** Captions stay true when the objects of a step differ, and when a line has several commands. */
import { expect, test } from 'vitest';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { actionStory } from '../replay/action-story.ts';
import { perform } from '../scene/testing/cases.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard');

const captionsOf = (line: string): readonly string[] =>
  actionStory(harness.trace, perform(harness, line), t).map(
    ({ what, why }) => `${t.say(what)} ${t.say(why)}`,
  );

const withGrace = (name: string, seconds: number): string =>
  `kubectl run ${name} --image=nginx:1.27 --overrides='{"spec":{"terminationGracePeriodSeconds":${seconds}}}'`;

const exiting = (name: string, code: number): string =>
  `kubectl run ${name} --image=busybox:1.36 --restart=Never -- sh -c 'sleep 1; exit ${code}'`;

test('several Pods get up to the longest of their grace periods', () => {
  perform(harness, `${withGrace('short', 5)}; ${withGrace('long', 50)}`);
  expect(captionsOf('kubectl delete pod short long')[0]).toContain('up to 50 seconds');
});

test('Pods with different exit codes are not given one of them', () => {
  const captions = captionsOf(`${exiting('first', 1)}; ${exiting('second', 2)}`).join('\n');
  expect(captions).toContain('2 failing Pods');
  expect(captions).not.toContain('2 Pods end with');
});

test('a rejected command is shown between the writes around it', () => {
  const captions = captionsOf(
    'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl create namespace default; kubectl expose deployment web --port=80',
  );
  expect(captions[0]).toContain('kubectl creates Deployment web.');
});

test('a scale-down and a scale-up are two steps', () => {
  const captions = captionsOf('for i in 1 2; do kubectl scale deployment web --replicas=$i; sleep 1; done');
  expect(captions.filter((one) => one.includes('the replicas field of Deployment web'))).toHaveLength(2);
});

test('old Pods that never ran are not said to keep serving', () => {
  perform(harness, 'kubectl create deployment typo --image=ngnix:1');
  const captions = captionsOf('kubectl set image deployment/typo ngnix=ngnix:2').join('\n');
  expect(captions).toContain('No old Pod is ready');
  expect(captions).not.toContain('keep serving');
});

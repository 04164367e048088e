import { expect, test } from 'vitest';
import { storyOf } from '../story.ts';
import { actionFromLine, openStoryHarness } from './testing/story-harness.ts';

const manifest = (command: string) =>
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: try}\nspec: {backoffLimit: 2, template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ${command}}]}}}\n`;

/** The last sentences of a Job's run, by the names of their texts, with how they end. */
function lastWords(command: string, count: number): readonly string[] {
  const play = openStoryHarness();
  play.act(actionFromLine('kubectl apply -f try.yaml', play.roster, { 'try.yaml': manifest(command) }));
  play.runTo(55_000_000);
  return storyOf(play.trace, 1)
    .slice(-count)
    .map(({ what, ending = '' }) => `${what.code.replace('captions.story.', '')} ${ending}`.trim());
}

test('a Job that fails three times is told attempt by attempt, with its pauses as waits', () => {
  expect(lastWords('[sh, -c, "exit 1"]', 5)).toEqual([
    'wait-retry.what waits',
    'retry-pod.what',
    'wait-retry.what waits',
    'retry-pod.what',
    'end-given-up.what done',
  ]);
});

test('a Job that succeeds ends when it is complete', () => {
  expect(lastWords('[echo, hi]', 2)).toEqual(['start.what', 'end-complete.what done']);
});

import { expect, test } from 'vitest';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { perform } from '../../scene/testing/cases.ts';
import { podStoryline } from './control.ts';

test('a deleted Pod is not said to stay Pending', () => {
  const harness = openStoryHarness();
  const { trace } = harness;
  const stepsAfter = (line: string) => {
    perform(harness, line);
    return podStoryline(trace, trace.frontierUs, trace.frontierUs).map(({ id }) => id);
  };
  expect(
    stepsAfter(`kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`),
  ).toContain('queue');
  expect(stepsAfter('kubectl delete pod web')).not.toContain('queue');
});

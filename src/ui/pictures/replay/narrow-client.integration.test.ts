import { expect, test } from 'vitest';
import { frameProblems } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionStory } from '../../replay/action-story.ts';
import { perform, playCase } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { isStageStep } from '../../story/stage-step.ts';
import { replayFrameOf } from './layout.ts';

const harness = playCase({ lines: ['kubectl create deployment shop --image=nginx:1.26 --replicas=3'] });

test.each([
  'kubectl set image deployment/shop nginx=nginx:1.27',
  'kubectl delete pods -l app=shop --wait=false',
  'kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data',
])('on any canvas, the request of %s starts at kubectl', (line) => {
  const action = perform(harness, line);
  harness.runTo(harness.trace.frontierUs + 20_000_000);
  const poses = actionStory(harness.trace, action, translatorFor('en'))
    .flatMap((step) => (isStageStep(step) ? [step.pose()] : []))
    .filter(({ closeUp, trails }) => !closeUp && trails.some(({ place }) => place === 'client'));
  expect(poses.length).toBeGreaterThan(0);
  for (const area of Object.values(AREAS))
    for (const frame of poses.map((pose) => replayFrameOf(pose, area))) {
      expect(frame.items.map(({ id }) => id)).toContain('client');
      expect(frameProblems(frame, area)).toEqual([]);
    }
});

import { expect, test } from 'vitest';
import { citedCaption } from '../../protocol/cited-text.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import { translatorFor } from '../kit/i18n.ts';
import { parseSubjects } from '../lesson-state/parse-subjects.ts';
import type { StoryStep } from '../narration/story-step.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { FOLDED } from '../cluster-model/steps/subjects.ts';
import { playedDecisionOf, stagedStep } from './lesson-close-ups.ts';

const { trace, act, runTo } = openStoryHarness();

function run(name: string, cpu: number, priorityClassName = '') {
  const containers = [{ name, image: 'nginx', resources: { requests: { cpu: String(cpu) } } }];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, priorityClassName } };
  act({
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl apply -f pod.json',
    files: { 'pod.json': JSON.stringify(pod) },
  });
  runTo(trace.frontierUs + 8_000_000);
}

for (const name of ['a', 'b', 'c']) run(name, 3);
run('large', 3);
run('urgent', 3, 'system-cluster-critical');

test.each([
  ['a', 'filter', ['filter']],
  ['a', 'choose', ['filter', 'score', 'choose']],
  ['c', 'choose', ['filter', 'choose']],
  ['c', 'score', undefined],
  ['large', 'unschedulable', ['filter', 'unschedulable']],
  ['large', 'choose', undefined],
  ['urgent', 'preempt', ['filter', 'preempt']],
  ['urgent', 'choose', ['filter', 'choose']],
])('for the Pod %s, scheduling:%s plays %j', (pod, stage, stages) => {
  const subjects = [`scheduling:${stage}`, `pods/default/${pod}`];
  expect(playedDecisionOf(trace, { ...parseSubjects(subjects), standUs: trace.frontierUs })?.stages).toEqual(
    stages,
  );
});

test('a step about an image pull opens the node, unless it also points elsewhere', () => {
  const { id, from, to } = trace.hops.find(
    ({ verb, subject }) => verb === 'PullImage' && subject === 'pods/default/a',
  ) as HopEvent;
  const imageOf = (...subjects: string[]) => {
    const step: StoryStep = {
      kind: 'lesson',
      position: { step: 1, of: 1 },
      isInside: false,
      hasEvidence: false,
      asksForCard: false,
      hops: [],
      motionInSeconds: 0,
      atUs: 0,
      standUs: 1,
      ...citedCaption('', ''),
      lights: [],
      chapter: 'start',
      subject: '',
      event: id,
      ...parseSubjects(subjects),
    };
    return stagedStep(trace, translatorFor('en'), { step, cards: new Set(), unfolded: FOLDED })?.pose()
      .closeUp?.runtime?.image?.name;
  };
  expect([imageOf(from, to), imageOf(from, to, 'kubectl')]).toEqual(['nginx', undefined]);
});

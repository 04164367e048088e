import { expect, test } from 'vitest';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { playedDecisionOf } from './lesson-decision.ts';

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
  expect(playedDecisionOf(trace, { subjects, standUs: trace.frontierUs })?.stages).toEqual(stages);
});

import { expect, test } from 'vitest';
import { explainPod } from '../../../scheduling/explain.ts';
import { clusterOf, node, pod } from '../../../scheduling/testing/objects.ts';
import { choiceHeadline } from './headlines.ts';

test('the scheduler would not have left a Pod Pending that can preempt another', () => {
  const cluster = clusterOf(node('a'), pod('db', '2', { nodeName: 'a' }));
  const codeFor = (priority: number) =>
    choiceHeadline(explainPod(cluster, pod('web', '3', { priority })), 'a').code;
  expect([codeFor(0), codeFor(5)]).toEqual(['hands.head.choice.none', 'hands.head.choice.same']);
});

/** Neither a name nor a printed word may choose what the map or the Objects view shows. */
import { expect, test } from 'vitest';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { rejectionAt } from '../objects/rejection.ts';
import { inventoryAt } from './model/inventory.ts';
import { outageAt } from './outage.ts';

const { trace, roster, act, runTo } = openStoryHarness(42, 'standard+single-cp');

/** Returns an instant at which the line has ended. */
function run(line: string): number {
  act(actionFromLine(line, roster));
  runTo(trace.frontierUs + 1_000_000);
  return trace.frontierUs;
}

test('an image that is named like an add-on is an app', () => {
  const us = run('kubectl create deployment web --image=example.com/logstash-demo');
  const { cards } = inventoryAt({ trace, roster, links: [], clusters: [], cluster: '' }, us);
  expect(cards.filter(({ pod }) => pod?.app.name === 'web').map(({ kind }) => kind)).toEqual(['app']);
});

test('a failed read is no rejected creation', () => {
  expect(rejectionAt(trace, run('kubectl get pod create -o wide'))).toBeNull();
});

test('an outage reports what kubectl did', () => {
  run('stop kube-scheduler');
  const outcomeOf = (line: string) => {
    const { command, replicas } = outageAt(trace, run(line)) ?? {};
    return [command, replicas];
  };
  expect(outcomeOf('kubectl scale deployment web --replicas=$((1 + 1))')).toEqual(['succeeds', 2]);
  expect(outcomeOf('kubectl get nodes # scale web --replicas=7')).toEqual(['succeeds', undefined]);
  expect(outcomeOf('kubectl get jobs')).toEqual(['succeeds', undefined]);
  expect(outcomeOf('kubectl get job nope 2>&1')).toEqual(['fails', undefined]);
});

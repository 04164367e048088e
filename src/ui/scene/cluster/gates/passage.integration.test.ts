import { expect, test } from 'vitest';
import type { DashboardOperation } from '../../../../protocol/addons/dashboard.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { passageOf } from './passage.ts';

const { trace, act, runTo } = openStoryHarness();

function passage(line: string, ...subjects: readonly string[]) {
  act({ kind: 'kubectl', session: 't1', line });
  runTo(trace.frontierUs + 1_000_000);
  return passageOf(trace, { subjects, standUs: trace.frontierUs });
}

test.each([
  ['kubectl run a --image=nginx', 'gate:request', 0, undefined, false],
  ['kubectl run b --image=nginx', 'gate:authorization', 2, undefined, false],
  ['kubectl run c --image=nginx', 'gate:response', 6, undefined, true],
  ['kubectl run d --image=nginx --as=nobody', 'gate:response', 1, 'authorization', true],
  ['kubectl run E --image=nginx', 'gate:mutation', 3, undefined, false],
  ['kubectl run F --image=nginx', 'gate:storage', 3, 'validation', true],
  ['kubectl run a --image=nginx', 'gate:response', 5, 'storage', true],
])('%s with the subject %s passes %i stages', (line, subject, passed, failed, showsResponse) => {
  expect(passage(line, subject)).toMatchObject({ passed, failed, showsResponse });
});

test('the older names of the inside view stop at the same gates', () => {
  expect(passage('kubectl run g --image=nginx', 'gate:request', 'checks')).toMatchObject({
    passed: 5,
    subjects: ['validation', 'admission'],
  });
});

test('a request that is served without etcd does not travel there', () => {
  expect(passage('kubectl auth whoami', 'gate:response')).toMatchObject({ passed: 5, showsResponse: true });
});

test('a step with other subjects does not open kube-apiserver', () => {
  expect(passage('kubectl get pods', 'kube-apiserver')).toBeUndefined();
});

test("a click in the Dashboard is its request's client, until kubectl sends the next one", () => {
  const cluster = openStoryHarness(1, 'standard+dashboard');
  const later = () => {
    cluster.runTo(cluster.trace.frontierUs + 2_000_000);
    return passageOf(cluster.trace, { subjects: ['gate:response'], standUs: cluster.trace.frontierUs });
  };
  const kubectl = (line: string) => {
    cluster.act({ kind: 'kubectl', session: 't1', line });
    return later();
  };
  const click = (operation: DashboardOperation, on: string) => {
    cluster.act({ kind: 'dashboard', click: { do: operation, on, value: '' } });
    return later();
  };
  kubectl('kubectl create token viewer -n headlamp');
  click('sign-in', 'headlamp/viewer');
  expect(click('delete', 'deployments.apps/default/shop')).toMatchObject({
    failed: 'authorization',
    click: { do: 'delete', on: 'deployments.apps/default/shop' },
  });
  expect(kubectl('kubectl get pods')).toMatchObject({ failed: undefined, click: undefined });
});

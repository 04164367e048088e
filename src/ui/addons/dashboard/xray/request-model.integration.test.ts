import { expect, test } from 'vitest';
import type { DashboardOperation } from '../../../../protocol/addons/dashboard.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { clickRequestAt } from './request-model.ts';

const SECOND = 1_000_000;
const SHOP = 'deployments.apps/default/shop';
const { trace, act, runTo } = openStoryHarness(42, 'standard+dashboard');

function run(line: string, seconds = 1): void {
  act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` });
  runTo(trace.frontierUs + seconds * SECOND);
}

function click(operation: DashboardOperation, on: string, value = '') {
  act({ kind: 'dashboard', click: { do: operation, on, value } });
  runTo(trace.frontierUs + SECOND);
  return clickRequestAt(trace, trace.frontierUs);
}

function signIn(account: string): void {
  run(`create token ${account} -n headlamp`);
  click('sign-in', `headlamp/${account}`);
}

runTo(20 * SECOND);
run('create deployment shop --image=nginx:1.27');

test('a forbidden click passes authentication and fails authorization', () => {
  expect(clickRequestAt(trace, trace.frontierUs)).toBeNull();
  signIn('viewer');
  const request = click('delete', SHOP);
  expect(request).toMatchObject({
    method: 'DELETE',
    uri: '/apis/apps/v1/namespaces/default/deployments/shop',
    user: 'system:serviceaccount:headlamp:viewer',
    code: 403,
    end: 403,
    authentication: 'passed',
    authorization: 'failed',
    kubectl: 'kubectl delete deployment shop',
  });
  const answer = trace.hops.findLast(({ wire, verb }) => wire === 'http' && verb === '403');
  expect(clickRequestAt(trace, answer?.atUs ?? 0)).toMatchObject({ code: 403, end: 0 });
  expect(clickRequestAt(trace, request?.atUs ?? 0)).toMatchObject({
    method: 'DELETE',
    apiserver: '',
    code: 0,
  });
});

test('access reviews and watches do not hide the request of the click', () => {
  expect(click('open', SHOP)).toMatchObject({ click: `open ${SHOP}`, code: 200, authorization: 'passed' });
});

test('a 403 from admission is not blamed on RBAC', () => {
  signIn('headlamp');
  expect(click('scale', SHOP, '3')).toMatchObject({
    code: 200,
    kubectl: 'kubectl scale deployment shop --replicas=3',
  });
  expect(click('delete', 'namespaces/default')).toMatchObject({ code: 403, authorization: 'passed' });
});

test('the token of a deleted account fails authentication', () => {
  signIn('guest');
  run('delete serviceaccount guest -n headlamp', 12);
  expect(click('list', 'pods/default')).toMatchObject({
    code: 401,
    authentication: 'failed',
    authorization: 'untried',
  });
});

test('without the Pod a click never reaches kube-apiserver', () => {
  run('scale deployment headlamp -n headlamp --replicas=0', 10);
  expect(click('list', 'pods/default')).toMatchObject({ end: 'ECONNREFUSED', apiserver: '', code: 0 });
});

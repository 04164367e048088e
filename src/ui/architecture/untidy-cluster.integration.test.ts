/** The map's sentences in clusters that are unlike the sample. */
import { expect, test } from 'vitest';
import { translatorFor } from '../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import type { Session } from '../session/session.ts';
import { lastStoppedCard } from './card-faults.ts';
import { outageTextsAt } from './outage-texts.ts';
import { outageAt } from './outage.ts';
import { podStoryline } from './storylines/control.ts';
import { requestStoryline } from './storylines/requests.ts';
import './texts.ts';

const t = translatorFor('en');

function openCluster() {
  const { trace, roster, act, runTo } = openStoryHarness(42, 'ha+standbys+dns');
  const run = (line: string, seconds = 1): number => {
    act(actionFromLine(line, roster));
    runTo(trace.frontierUs + seconds * 1_000_000);
    return trace.frontierUs;
  };
  return { trace, roster, act, run };
}

function headlineAfter(...lines: readonly string[]): string | undefined {
  const { trace, roster, run } = openCluster();
  const us = Math.max(...lines.map((line) => run(line)));
  const session = { trace, playhead: { us }, state: { roster, clusters: [] } } as unknown as Session;
  const texts = outageTextsAt(trace, us, lastStoppedCard(session), t);
  return texts && t.say(texts.what);
}

test('one stopped scheduler of three is named', () => {
  expect(headlineAfter('stop kube-scheduler/cp-3')).toBe('kube-scheduler/cp-3 is stopped.');
});

test('a slow kube-apiserver still serves', () => {
  expect(
    headlineAfter('slow kube-apiserver/cp-1', 'stop kube-apiserver/cp-2', 'stop kube-apiserver/cp-3'),
  ).toBe('kube-apiserver/cp-3 is stopped.');
});

test('a Pod that is created on a node skips the scheduler, and starts without kube-proxy', () => {
  const { trace, run } = openCluster();
  const stepsAt = (us: number) => podStoryline(trace, us, us).map(({ id }) => id);
  run('stop kube-proxy/node-1');
  const us = run(`kubectl run db --image=postgres:17 --overrides='{"spec":{"nodeName":"node-1"}}'`);
  expect.soft(stepsAt(us)).toEqual(['submit', 'store', 'assign']);
  expect.soft(outageAt(trace, us)?.waits.length).toBe(0);
  run('kubectl create deployment web --image=nginx:1.27');
  const patch = '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}';
  expect(stepsAt(run(`kubectl patch deployment web -p '${patch}'`))).toContain('createAssigned');
});

test('only a Service with a cluster IP is said to resolve to one', () => {
  const { trace, act, run } = openCluster();
  const lookupAfter = (line: string) => {
    const us = run(line, 40);
    return requestStoryline(trace, us - 3_000_000, us).find(({ hop }) => hop.verb === 'A?');
  };
  run('kubectl run api --image=kubeorrery/shop:1.0 -- catalogue');
  run('kubectl run web --image=kubeorrery/shop:1.0 --env=CATALOGUE_URL=http://api:8080 -- front');
  run(
    `kubectl expose pod web --port=8080 --type=NodePort --overrides='{"spec":{"ports":[{"port":8080,"nodePort":30090}]}}'`,
    20,
  );
  act({
    kind: 'traffic',
    traffic: { url: 'http://192.0.2.10:30090/', perSecond: 1, keptConnections: 0, headers: [] },
  });
  expect
    .soft(lookupAfter('kubectl create service clusterip api --tcp=80 -n kube-public')?.id)
    .toBe('lookupFailed');
  expect.soft(lookupAfter('kubectl expose pod api --port=8080 --cluster-ip=None')?.id).toBe('lookupOther');
  run('kubectl delete service api');
  expect(lookupAfter('kubectl expose pod api --port=8080 --cluster-ip=10.96.0.77')).toMatchObject({
    id: 'lookup',
    facts: { serviceIp: '10.96.0.77' },
  });
}, 60_000);

import { expect, test } from 'vitest';
import type { DashboardOperation } from '../../../../protocol/addons/dashboard.ts';
import { frameProblems, textsOf } from '../../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { parseSubjects } from '../../../lesson-state/parse-subjects.ts';
import { openStoryHarness, type StoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../../../pictures/cluster/still-frame.ts';
import { AREAS } from '../../../scene/testing/story-problems.ts';
import { passageOf } from './passage.ts';

const { trace, roster, act, runTo } = openStoryHarness();

function passage(line: string, ...subjects: readonly string[]) {
  act({ kind: 'kubectl', session: 't1', line });
  runTo(trace.frontierUs + 1_000_000);
  return passageOf({ trace, keys: parseSubjects(subjects).form?.keys ?? [], us: trace.frontierUs });
}

test.each([
  ['kubectl run a --image=nginx', 'gate:request', -1, undefined, false],
  ['kubectl run b --image=nginx', 'gate:authorization', 1, undefined, false],
  ['kubectl run c --image=nginx', 'gate:response', 5, undefined, true],
  ['kubectl run d --image=nginx --as=nobody', 'gate:response', 1, 'authorization', true],
  ['kubectl run E --image=nginx', 'gate:mutation', 2, undefined, false],
  ['kubectl run F --image=nginx', 'gate:storage', 3, 'validation', true],
  ['kubectl run a --image=nginx', 'gate:response', 5, 'storage', true],
])('%s with the subject %s reaches stage %i', (line, subject, reached, failed, showsResponse) => {
  expect(passage(line, subject)).toMatchObject({ reached, failed, showsResponse });
});

test('a request that is served without etcd does not travel there', () => {
  expect(passage('kubectl auth whoami', 'gate:response')).toMatchObject({ reached: 4, showsResponse: true });
});

/** Checks the frame at each size, and returns the words of the widest. */
function wordsOf(run: Pick<StoryHarness, 'trace' | 'roster'>, subject = 'gate:response'): string {
  const [words = ''] = Object.values(AREAS).map((area) => {
    const frame = stillFrameOf(
      { ...run, us: run.trace.frontierUs },
      parseSubjects([subject]),
      area,
      translatorFor('en'),
    );
    expect(frameProblems(frame, area)).toEqual([]);
    return textsOf(frame).join(' ');
  });
  return words;
}

test('a step with other subjects does not open kube-apiserver', () => {
  passage('kubectl get pods');
  expect(wordsOf({ trace, roster }, 'kube-apiserver')).not.toContain('Validation');
});

test.each([
  ['kubectl run h --image=nginx', '+ serviceAccountName: default'],
  ['kubectl run h --image=nginx', 'already exists'],
  ['kubectl get pods -A', 'system:masters'],
  ['kubectl get pods --token=a.b.c', 'The credentials are invalid'],
  ['kubectl get pods --as=nobody', '403 Forbidden'],
  ['kubectl create deployment a-rather-long-name-for-a-shop --image=nginx', 'Stored with'],
  ['kubectl create clusterrolebinding all --clusterrole=view --user=alice', 'ClusterRoleBinding'],
  ['kubectl get pods --as=alice', 'Allowed through ClusterRoleBinding all'],
])('the picture of %s says "%s"', (line, text) => {
  passage(line);
  expect(wordsOf({ trace, roster })).toContain(text);
});

test('a webhook hangs on its gate, and its patch is on the record', () => {
  const cluster = openStoryHarness();
  const source = `export function mutate({ object }) { object.spec.containers.push({ name: 'cache', image: 'redis:7.4' }); }
export const validate = ({ name }) => name !== 'bad';`;
  for (const line of ['orrery load hook.js', 'kubectl run bad --image=nginx'])
    cluster.tell({ kind: 'kubectl', session: 't1', line, files: { 'hook.js': source } }, 1);
  expect(wordsOf(cluster)).toMatch(/Webhook hook Patched.*Webhook hook Denied.*\+ containers: cache/);
});

test("a click in the Dashboard is its request's client, until kubectl sends the next one", () => {
  const cluster = openStoryHarness(1, 'standard+dashboard');
  const later = () => {
    cluster.runTo(cluster.trace.frontierUs + 2_000_000);
    return passageOf({
      trace: cluster.trace,
      keys: ['response'],
      us: cluster.trace.frontierUs,
    });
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
  expect(wordsOf(cluster)).toMatch(/Browser shop Delete Headlamp.*ServiceAccount viewer/);
  expect(kubectl('kubectl get pods')).toMatchObject({ failed: undefined, click: undefined });
});

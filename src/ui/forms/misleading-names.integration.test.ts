/** Nothing that a user types, prints or names may choose what a form shows. */
import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { parseSubjects } from '../lesson-state/parse-subjects.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { stillFrameOf } from '../pictures/cluster/still-frame.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import { keyOfWritten } from './api/manifest/read-record.ts';

const pod = (name: string, ...containers: readonly object[]): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { nodeName: 'node-1', containers },
  });

const busybox = (name: string, script: string, more: object = {}) => ({
  name,
  image: 'busybox:1.36',
  command: ['sh', '-c', `${script}; sleep 999`],
  ...more,
});

const AS_USER = { securityContext: { runAsUser: 1000 } };

const FILES = {
  'pods.yaml': [
    pod('talker', busybox('app', 'echo "/etc: Permission denied"', AS_USER)),
    pod('denied', { name: 'web', image: 'nginx:1.27', ...AS_USER }),
    pod('pair', busybox('first', 'echo sleep 7'), busybox('second', 'echo hello')),
    pod('modest', busybox('app', 'echo --vm-bytes 777M', { resources: { limits: { memory: '64Mi' } } })),
    pod(
      'probed',
      busybox('app', 'true', {
        readinessProbe: { periodSeconds: 2, exec: { command: ['sh', '-c', 'echo statuscode: 418; false'] } },
      }),
    ),
  ].join('\n---\n'),
  'hook.js': `export function mutate({ object }) { (object.metadata.labels ??= {}).containers = 'proxy'; }
export function validate({ name }) { return name !== 'bad'; }`,
  'bad.json': pod('bad', busybox('inner', 'true')),
};

const { trace, roster, act, runTo } = openStoryHarness(42, 'kubeadm+single-cp');

function type(line: string, seconds = 1): void {
  act({ kind: 'kubectl', session: 't1', line, files: FILES });
  runTo(trace.frontierUs + seconds * SECOND_IN_US);
}

function frameAfter(line: string, ...subjects: readonly string[]) {
  const sinceUs = trace.frontierUs;
  type(line);
  const run = { trace, roster, sinceUs, us: trace.frontierUs };
  return stillFrameOf(run, parseSubjects(subjects), AREAS.wide, translatorFor('en'));
}

const textAfter = (line: string, ...subjects: readonly string[]): string =>
  textsOf(frameAfter(line, ...subjects)).join(' ');

type('kubectl create configmap plain; kubectl create quota small --hard=pods=50');
type('kubectl create poddisruptionbudget few --selector=app=none --min-available=1');
type('kubectl apply -f pods.yaml', 25);

const QUOTA = 'quota:resourcequotas/default/small';

test.each([
  [`echo 'no matches for kind "Backup"'`, ['kinds:backups.example.com'], 'You are here'],
  [`echo '{"count":7}'`, ['log:pods/default/pair', 'kubectl'], '7 lines match'],
  ['kubectl create configmap logs', ['log:pods/default/pair', 'kubectl'], 'configmap/logs'],
  ['kubectl create configmap drain', ['budget:poddisruptionbudgets.policy/default/few'], 'configmap'],
  ['true', ['processes:pods/default/talker'], 'Permission denied'],
  ['true', ['pod:pods/default/pair', 'hide:states', 'with:duration'], '7 s'],
  ['true', ['memory:nodes/node-1', 'with:needs'], '777'],
  ['true', ['probes:pods/default/probed'], '→ 418'],
])('after %s, %j does not show "%s"', (line, subjects, text) => {
  expect(textAfter(line, ...subjects)).not.toContain(text);
});

test.each([
  [`kubectl get cm plain -o jsonpath='{"not force deleted"}'`, [QUOTA], `' not force`],
  [`echo 'The connection to me was refused' >&2`, ['connection:kubectl'], '>&2 The connection'],
  ['sleep 0.1; kubectl create configmap late', [QUOTA], 'configmap/late'],
  ['kubectl logs pair --container "second"', ['stream:pods/default/pair'], 'second hello'],
  ['true', ['processes:pods/default/denied'], 'Permission denied'],
])('after %s, %j shows "%s"', (line, subjects, text) => {
  expect(textAfter(line, ...subjects)).toContain(text);
});

test('a refused command that only mentions a node has moved no Pod', () => {
  const patchWith = (field: string) =>
    frameAfter(
      `kubectl patch pod pair -p '{"spec":{"${field}":"node-2"}}'`,
      'placement:pods/default/pair',
      'with:kubectl',
    ).items.length;
  expect(patchWith('hostname')).toBeLessThan(patchWith('nodeName'));
});

test("a command's arrow has its subcommand", () => {
  expect(textsOf(frameAfter('kubectl -n default get pods', 'static:cp-1', 'with:command'))).toContain('get');
});

test("another program's -n is no namespace", () => {
  const object = { apiVersion: 'v1', kind: 'Pod', name: 'web', namespace: '' };
  const keyAfter = (command: string) => keyOfWritten(trace, trace.frontierUs, { object, command });
  expect(keyAfter('kubectl apply -f web.yaml | head -n 1')).toBe('pods/default/web');
  expect(keyAfter('kubectl -n shop apply -f web.yaml')).toBe('pods/shop/web');
});

test('a label named containers is no container, and a rejected Pod has its own', () => {
  type('orrery load hook.js', 20);
  const formOf = (phase: string) =>
    `admission:${phase}webhookconfigurations.admissionregistration.k8s.io/hook`;
  expect(textAfter('kubectl run web --image=nginx:1.27', formOf('mutating'))).toMatch(/\+ con\S+: proxy/);
  expect(textAfter('kubectl create -f bad.json', formOf('validating'))).toMatch(
    /denied the request.*inner|inner.*denied the request/,
  );
});

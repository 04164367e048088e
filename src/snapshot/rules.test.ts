import { expect, test } from 'vitest';
import { mergePatch } from '../kube/patch/merge-patch.ts';
import { deployment, node, pod } from '../scheduling/testing/objects.ts';
import { formatReport } from './format-report.ts';
import { reportOf } from './report.ts';
import { listText } from './sample.ts';
import { open } from './testing/open.ts';

const minutesAgo = (minutes: number) => new Date(Date.UTC(2026, 4, 9) - minutes * 60_000).toISOString();
const NODE = mergePatch(node('a'), { metadata: { creationTimestamp: minutesAgo(0) } });

const reportOn = async (...objects: readonly object[]) =>
  reportOf(await open([listText([NODE, ...objects])]));
const problemsIn = async (...objects: readonly object[]) =>
  (await reportOn(...objects)).otherProblems.map(({ symptom }) => /Pod `(.*?)`/.exec(symptom)?.[1]);

/** The times are in minutes before the snapshot. */
function restarted(
  name: string,
  {
    created = 600,
    began = 500,
    ended = 4,
    started = 3,
    restartCount = 2,
    exitCode = 255,
    reason = 'Error',
  } = {},
) {
  const terminated = { exitCode, reason, startedAt: minutesAgo(began), finishedAt: minutesAgo(ended) };
  const state = { running: { startedAt: minutesAgo(started) } };
  return mergePatch(pod(name, '0', { nodeName: 'a' }), {
    metadata: { creationTimestamp: minutesAgo(created) },
    status: {
      containerStatuses: [{ name: 'main', ready: true, restartCount, state, lastState: { terminated } }],
    },
  });
}

test('containers that exited together with their node have not crashed', async () => {
  const { notes, otherProblems } = await reportOn(
    restarted('dns'),
    restarted('web', { exitCode: 137, ended: 3.8 }),
    restarted('provisioner', { exitCode: 1, began: 3, ended: 2.5, started: 0.3 }),
  );
  expect(otherProblems).toEqual([]);
  expect(notes).toContainEqual(expect.stringContaining('on `a` last exited together'));
});

test('a simultaneous exit is a crash if another container survived it, or if only replicas share it', async () => {
  const survivor = restarted('db', { ended: 400, started: 399 });
  expect(await problemsIn(restarted('dns'), restarted('web'), survivor)).toEqual(['dns', 'web']);
  expect(await problemsIn(...deployment('web', [restarted('web-1'), restarted('web-2')]))).toEqual(['web-1']);
});

test('a container that keeps being killed is reported between two kills', async () => {
  const killed = { exitCode: 137, reason: 'OOMKilled', restartCount: 40, began: 22, ended: 21, started: 20 };
  expect(formatReport(await reportOn(restarted('api', killed)))).toMatch(/OOMKilled.*\n.*restarted 40 times/);
  const atStart = { exitCode: 1, restartCount: 6, began: 591, ended: 590, started: 588 };
  expect(await problemsIn(restarted('api', atStart))).toEqual([]);
});

test('evicted, rejected and stuck Pods are reported, but not those that a shutdown has left behind', async () => {
  const failed = (name: string, reason: string, message: string) =>
    mergePatch(pod(name, '0', { nodeName: 'a' }), {
      metadata: { creationTimestamp: minutesAgo(900) },
      status: { phase: 'Failed', reason, message, conditions: null },
    });
  const deleted = (name: string, minutes: number) =>
    mergePatch(pod(name, '0', { nodeName: 'a' }), { metadata: { deletionTimestamp: minutesAgo(minutes) } });
  const objects = [
    ...deployment('cache', [failed('cache-1', 'Evicted', 'The node was low on resource: memory.')]),
    ...deployment('web', [failed('web-1', 'Terminated', 'The node is shutting down.')]),
    failed('report', 'OutOfcpu', 'Pod was rejected'),
    deleted('stuck', 60),
    deleted('leaving', 0),
  ];
  expect(await problemsIn(...objects)).toEqual(['cache-1', 'report', 'stuck']);
  expect(formatReport(await reportOn(...objects))).toContain(
    'Evicted: The node was low on resource: memory.',
  );
});

import { expect, test } from 'vitest';
import { conditionSchema } from '../../lessons/format/condition-schema.ts';
import { readLesson } from '../../lessons/format/read-lesson.ts';
import { explainUnmet } from '../../lessons/format/unmet-condition.ts';
import { openYaml } from '../../base/schema/yaml-file.ts';
import { translatorFor } from '../kit/i18n.ts';
import { runLesson } from '../learn/player/testing/run-lesson.ts';

const lessonOf = (yaml: string) =>
  readLesson({ id: 'x', yaml: `minutes: 1\nworld: nodes-1\n${yaml}`, en: '', chinese: '' }).lesson;

const STUCK = lessonOf(`goal: [{ object: nodes/node-1 }]
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
steps:
  - question: intro
  - { try: task, solution: { kubectl: "run web --image=nginx:1.27" } }
  - { say: all-gone, until: { gone: "pods/default/shop-*" } }
  - end: done
`);
const stuck = await runLesson(STUCK, 'step');

test('Next names the step that is never reached, and what is in its way', () => {
  expect(stuck.stall).toEqual([
    'The lesson cannot reach step 3, “all-gone”: its condition did not hold in 11 simulated minutes.',
    'Expected no object to match pods/default/shop-*.',
    expect.stringMatching(/^2 objects match: pods\/default\/shop-\S+, pods\/default\/shop-\S+$/),
  ]);
  expect(stuck.session.state.banners.map(({ id }) => id)).toEqual(['stalled']);
});

test.each([
  ['object: deployments.apps/default/shop, has: { status.readyReplicas: 3 }', /readyReplicas is 2, not 3\.$/],
  ['object: pods/default/web, has: { status.ready: true }', /web, status\.ready is not set\.$/],
  ['object: "pods/default/shop-*", count: 3', /exactly 3 objects .* 2 objects match/],
  ['object: deployments/default/shop', /The nearest is deployments\.apps\/default\/shop\.$/],
  ['object: "pods/default/shpo-*"', /The nearest is pods\/default\/shop-/],
  ['message: PUT, about: "*/pods/web/binding"', /most similar one was { message: POST, from: kube-scheduler/],
  ['message: POST, about: "*/deployments*"', /It did happen before this step began to wait\.$/],
  ['state: Reserved, chart: scheduling-cycle', /only these states: .*\bReserve\b/],
  ['state: Reserve, chart: scheduling-cycle, about: "*/db"', /ran only for: .*web/],
  ['prints: deleted', /Its last line was “pod\/web created”\.$/],
  ['prints: created, session: t2', /It printed nothing\.$/],
  ['requests: "E*", count: 2', /2 more requests to end with E\*\. No external request/],
])('{ %s } is explained', (written, expected) => {
  const { wholeTrace: trace } = stuck.session;
  const sinceUs = stuck.played.reading.progress(trace).awaited?.sinceUs ?? 0;
  const conditions = [openYaml('x', `{ ${written} }`, [], '')?.read(conditionSchema) ?? []].flat();
  expect(explainUnmet(trace, sinceUs, conditions).map(translatorFor('en').say).join(' ')).toMatch(expected);
});

test('playback reports the part of the goal that does not hold, and a command that failed', async () => {
  const lesson = lessonOf(`goal: [{ object: nodes/node-1 }, { object: configmaps/default/settings }]
steps: [{ question: intro }, { end: done, do: { kubectl: "create configmap Settings" } }]`);
  expect((await runLesson(lesson, 16)).stall).toEqual([
    expect.stringContaining('its goal did not hold'),
    'Expected an object to match configmaps/default/settings.',
    expect.stringContaining('No object has such a key.'),
    expect.stringMatching(/^A command reported: .*Settings/),
  ]);
});

test('a setup that never finishes is reported', async () => {
  const lesson = lessonOf(`goal: [{ object: nodes/node-1 }]
setup: [{ until: { object: nodes/node1 } }]
steps: [{ question: intro }, { end: done }]`);
  expect((await runLesson(lesson, 'step')).stall).toEqual([
    expect.stringContaining('setup step 1 did not hold'),
    'Expected an object to match nodes/node1.',
    'No object has such a key. The nearest is nodes/node-1.',
  ]);
});

test('a task waits for the learner, and so for no condition', async () => {
  const { session, played } = await runLesson(STUCK, 'step', { until: 'task' });
  const { moments, awaited } = played.reading.progress(session.wholeTrace);
  expect([moments.at(-1)?.step.kind, awaited]).toEqual(['try', undefined]);
});

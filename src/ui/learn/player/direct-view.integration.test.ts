import { beforeAll, expect, test } from 'vitest';
import { followLesson } from '../../../lessons/format/follow-lesson.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { readLesson } from '../../../lessons/format/read-lesson.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { exhibitsOf, openPartOf, viewOf } from '../../session/canvas.ts';
import type { SessionState } from '../../session/state.ts';
import { type LessonRunResult, runLesson } from './testing/run-lesson.ts';

const PLAN = `minutes: 1
world: standard+dns
renamed: { pod: { now: gpu-job, was: draw } }
terms: [term]
docs: https://kubernetes.io/docs/
goal: [{ object: nodes/node-1 }]
steps:
  - question: intro
  - predict: guess
    choose: [1, 2]
    answer: { count: "pods/default/*", at: running }
    view: objects
  - say: running
    do: { kubectl: "run {pod} --image=nginx:1.27" }
    until: { object: "pods/default/{pod}", has: { status.phase: Running } }
    names: { node: spec.nodeName }
    xray: { part: "kubelet/{node}", view: details, about: "pods/default/{pod}" }
    subjects: ["pods/default/*", "kubectl~kube-apiserver/*"]
  - say: dns
    xray: { part: "pods/kube-system/coredns-*", view: details }
  - break: stop
    offer: [{ text: button, stop: etcd-1 }]
    show: { yaml: "pods/default/{pod}", mark: [spec.nodeName, status.phase] }
  - check: count
    choose: [1, 2]
    answer: { count: "pods/default/*" }
  - end: summary
`;
const IDS = 'intro guess guess.after running dns stop button count count.after summary term';
const TEXT = `# Title\n\nsubtitle\n\n${IDS.replaceAll(/(\S+) ?/g, '## $1\n\nThe step $1?\n\n')}`;

function lessonOf(yaml: string): Lesson {
  const { lesson, problems } = readLesson({ id: 'x', yaml, en: TEXT, chinese: TEXT });
  expect(problems).toEqual([]);
  return lesson;
}

let run: LessonRunResult;
beforeAll(async () => {
  run = await runLesson(lessonOf(PLAN), 'step');
});

function stateAt(text: string): SessionState {
  const { session, played } = run;
  const { moments } = played.reading.progress(session.wholeTrace);
  session.playhead.seek(moments.find(({ step }) => step.text === text)?.standUs ?? 0);
  return session.state;
}

test('a view lasts for its step', () => {
  expect(['intro', 'guess', 'count'].map((text) => viewOf(stateAt(text)))).toEqual([
    'cluster',
    'objects',
    'cluster',
  ]);
  expect(openPartOf(stateAt('running'))).toMatch(/^kubelet\/node-\d$/);
  expect(stateAt('count')).toMatchObject({ canvas: { kind: 'cluster' }, subjects: [] });
});

test('patterns and variables in subjects are resolved against the run', () => {
  expect(stateAt('running')).toMatchObject({
    canvas: { kind: 'inside', about: 'pods/default/gpu-job' },
    subjects: ['pods/default/gpu-job', 'kubectl~kube-apiserver/cp-1'],
  });
});

test('the key of a Pod opens the program that runs in it', () => {
  expect(openPartOf(stateAt('dns'))).toMatch(/^process\/node-\d\/kube-system\/coredns-/);
});

test('the marks of an exhibit are subjects, and the last step shows the summary', () => {
  expect(stateAt('stop')).toMatchObject({
    canvas: { kind: 'exhibit', exhibits: [{ kind: 'yaml', of: 'pods/default/gpu-job' }] },
    subjects: ['exhibit-1.1', 'exhibit-1.2'],
  });
  expect(exhibitsOf(stateAt('summary'))).toMatchObject([{ kind: 'summary', termCodes: ['lesson.x.term'] }]);
});

test('a run that was saved before an object was renamed still plays to its end', async () => {
  const { session } = await runLesson(lessonOf(PLAN.replace('now: gpu-job', 'now: draw')), 'step');
  const { next, moments } = followLesson(lessonOf(PLAN), BOOT_UNTIL_US)(session.wholeTrace);
  expect([next, moments.at(-1)?.names['pod']]).toEqual(['over', 'draw']);
});

test('a run that was saved before a waiting step was inserted still plays to its end', () => {
  const inserted = '  - say: term\n    numbered: no\n    until: { gone: "pods/default/*" }\n  - say: dns';
  const lesson = lessonOf(PLAN.replace('  - say: dns', inserted));
  expect(followLesson(lesson, BOOT_UNTIL_US)(run.session.wholeTrace).next).toBe('over');
});

test('playback shows a step that waits for nothing, even in an idle cluster', async () => {
  const idle = '  - say: term\n    do: { kubectl: get pods }\n    until: { prints: gpu-job }\n  - say: dns';
  const { said } = await runLesson(lessonOf(PLAN.replace('  - say: dns', idle)), 2);
  expect(said.join()).toContain('The step dns?');
});

import { expect, test } from 'vitest';
import { type LessonDraft, readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { readLessonFile } from '../../../lessons/format/lesson-file.ts';
import { withOptionalText, withStep } from './edit-draft.ts';
import { draftViewOf, withSubjects, withView, withXrayView } from './step-view.ts';

const PLAN = `minutes: 1
goal: [{ object: pods/default/web }]
steps:
  - question: why
  - { say: asked, do: { kubectl: run web --image=nginx } }
  - { predict: where, click: node, answer: { field: spec.nodeName, of: pods/default/web } }
  - { say: stored, until: { object: pods/default/web } }
  - { break: stop, offer: [{ text: button, stop: etcd-1 }] }
  - { say: stopped }
  - { check: again, click: node, answer: { field: spec.nodeName, of: pods/default/web } }
  - end: done
`;
const TEXTS = 'why asked where where.after stored stop button stopped again again.after done'
  .split(' ')
  .map((id) => `## ${id}\n\nWhy?\n`);
const draft = readDraft('a', `${PLAN}--- en\n# Title\n\nSubtitle\n\n${TEXTS.join('\n')}`)
  .draft as LessonDraft;
const step = draft.plan.steps[1] ?? {};

function lessonOf(edited: LessonDraft) {
  const { lesson, problems } = readLessonFile('a', 'a.lesson', writeDraft(edited));
  expect(problems).toEqual([]);
  return lesson;
}

test.each([
  ['cluster', { view: 'cluster', depth: null, xray: null }],
  ['components', { view: 'cluster', depth: 'components', xray: null }],
  ['objects', { view: 'objects', xray: null }],
  ['architecture:logs', { view: 'architecture', layer: 'logs', xray: null }],
  ['xray:kubelet/node-1', { view: 'cluster', xray: { part: 'kubelet/node-1', view: '' } }],
])('the view %s replaces the previous one in the lesson file', (choice, expected) => {
  const edited = withView(withXrayView(withView(step, 'xray:etcd-1'), 'v2'), choice);
  expect(draftViewOf(edited).choice).toBe(choice);
  expect(lessonOf(withStep(draft, 1, edited)).steps[1]).toMatchObject(expected);
});

test('subjects, the view within a component and speaker notes are written to the lesson file', () => {
  const edited = withSubjects(withXrayView(withView(step, 'xray:etcd-1'), 'v2'), ['etcd-1', 'etcd-1']);
  const noted = withOptionalText(withStep(draft, 1, edited), 'en', 'asked.notes', 'Ask first.');
  const lesson = lessonOf(withOptionalText(noted, 'en', 'asked.name', 'Request'));
  expect(lesson.steps[1]).toMatchObject({ subjects: ['etcd-1'], xray: { part: 'etcd-1', view: 'v2' } });
  expect(lesson.texts.en.said['asked.notes']?.what).toBe('Ask first.');
  expect(
    lessonOf(withOptionalText(noted, 'en', 'asked.notes', '')).texts.en.said['asked.notes'],
  ).toBeUndefined();
});

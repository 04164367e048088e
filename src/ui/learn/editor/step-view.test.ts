import { expect, test } from 'vitest';
import { type LessonDraft, readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { readLessonFile } from '../../../lessons/format/lesson-file.ts';
import { withOptionalText, withStep, withStepText, withTexts } from './edit-draft.ts';
import { otherSubjectsOf, withForm, withFormKey, withOption } from './step-form.ts';
import { draftViewOf, withSubjects, withView } from './step-view.ts';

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
const inside = { ...step, xray: { part: 'etcd-1', view: 'v2' } };

function lessonOf(edited: LessonDraft) {
  const { lesson, problems } = readLessonFile('a', 'a.lesson', writeDraft(edited));
  expect(problems).toEqual([]);
  return lesson;
}

test.each([
  ['cluster', { view: 'cluster', depth: null, xray: null }],
  ['objects', { view: 'objects', xray: null }],
  ['architecture:logs', { view: 'architecture', layer: 'logs', xray: null }],
])('the view %s replaces the previous one in the lesson file', (choice, expected) => {
  const edited = withView(inside, choice);
  expect(draftViewOf(edited).choice).toBe(choice);
  expect(lessonOf(withStep(draft, 1, edited)).steps[1]).toMatchObject(expected);
});

test('subjects and speaker notes are written to the lesson file, which keeps its inside view', () => {
  const edited = withSubjects(inside, ['etcd-1', 'etcd-1']);
  const noted = withOptionalText(withStep(draft, 1, edited), 'en', 'asked.notes', 'Ask first.');
  const lesson = lessonOf(withOptionalText(noted, 'en', 'asked.name', 'Request'));
  expect(lesson.steps[1]).toMatchObject({ subjects: ['etcd-1'], xray: { part: 'etcd-1', view: 'v2' } });
  expect(lesson.texts.en.said['asked.notes']?.what).toBe('Ask first.');
  expect(
    lessonOf(withOptionalText(noted, 'en', 'asked.notes', '')).texts.en.said['asked.notes'],
  ).toBeUndefined();
});

test('speaker notes keep their line breaks, in the lesson and in the reopened draft', () => {
  const notes = 'Ask first:\n- who?\n\nkubectl run web \\\n--image=nginx\n\nThen go on.';
  const noted = withOptionalText(draft, 'en', 'asked.notes', notes);
  expect(lessonOf(noted).texts.en.said['asked.notes']?.what).toBe(notes);
  expect(readDraft('a', writeDraft(noted)).draft).toEqual(noted);
});

test('a text with too many paragraphs is opened in full, so that it can be corrected', () => {
  const content = writeDraft(draft).replace('## asked\n', '$&\nOne.\n\nTwo.\n');
  expect(readDraft('a', content).draft?.texts.en?.said['asked']).toEqual({ what: 'One.', why: 'Two. Why?' });
});

test('a second language that is empty again does not block the lesson', () => {
  const begun = withStepText(withTexts(draft, 'zh-CN', { title: '标' }), 'zh-CN', 'asked', { what: '问' });
  const emptied = withStepText(withTexts(begun, 'zh-CN', { title: '' }), 'zh-CN', 'asked', { what: '' });
  expect(emptied).toEqual(draft);
});

test('a form keeps its options for another key, and loses them to another form', () => {
  const chosen = withForm({ subjects: ['clients', 'hide:outcome', 'pods/default/web'] }, 'routing:ingress');
  const marked = withOption(withOption(chosen, 'with:host=HOST', 'a.example'), 'with:host', true);
  expect(withOption(marked, 'with:host=HOST', 'b.example')['subjects']).toEqual([
    'routing:ingress',
    'pods/default/web',
    'with:host=b.example',
    'with:host',
  ]);
  expect(withOption(withOption(marked, 'with:host=HOST', ''), 'with:host', false)).toEqual(chosen);
  expect(withForm(marked)['subjects']).toEqual(['pods/default/web']);
  expect(withFormKey({ subjects: ['raft:logs', 'hide:quorum'] }, 'raft', 'wal')['subjects']).toEqual([
    'raft:wal',
    'hide:quorum',
  ]);
});

test('a misspelt option can be removed like any other subject', () => {
  const subjects = ['raft:logs', 'hide:quorum', 'hide:state', 'etcd-1'];
  expect(otherSubjectsOf({ subjects })).toEqual(['hide:state', 'etcd-1']);
});

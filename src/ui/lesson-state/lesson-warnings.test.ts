import { expect, test } from 'vitest';
import { counterexampleFolders, lessonFolders, readLessonAt } from '../../../scripts/build/lesson-files.ts';
import { readLessonFile } from '../../lessons/format/lesson-file.ts';
import { type ReadLesson, readLesson } from '../../lessons/format/read-lesson.ts';
import { translatorFor } from '../kit/i18n.ts';
import { type LessonWarning, lessonWarnings } from './lesson-warnings.ts';

const PLAN = `minutes: 1
goal: [{ object: pods/default/web }]
steps:
  - question: intro
    subjects:
      - rollout:deployments.apps/default/shop
      - hide:limit
  - say: plain
    subjects: ["time:pods/default/web", "hide:rules"]
  - say: inside
    xray: { part: etcd-1 }
    subjects: "member:etcd-1"
  - end: done
    subjects: ["recall:plain"]
terms: [term]
dial:
  values: [1, 2]
  run: [{ kubectl: "scale deployment shop --replicas={value}" }]
  subjects: ["rolout:deployments.apps/default/shop"]
`;

const lineOf = ({ file, line, text }: LessonWarning) => `${file}:${line} ${translatorFor('en').say(text)}`;

test.each([
  ['my.lesson', readLessonFile('my', 'my.lesson', `${PLAN}--- en\n# Title\n\nSubtitle\n`)],
  ['my/lesson.yaml', readLesson({ id: 'my', yaml: PLAN, en: '', chinese: '' })],
])('the warnings of %s have their lines and the nearest valid spelling', (file, read) => {
  expect(lessonWarnings(read).map(lineOf)).toEqual([
    `${file}:7 “hide:limit” is not an option of this form. Did you mean “hide:limits”?`,
    `${file}:9 “hide:rules” is ignored, because this step has no form.`,
    `${file}:12 “member:etcd-1” no longer points at anything.`,
    `${file}:14 “recall:plain” names a step without a form. Did you mean “recall:intro”?`,
    `${file}:19 “rolout:deployments.apps/default/shop” has an unknown prefix. Did you mean “rollout:deployments.apps/default/shop”?`,
  ]);
});

const RELEASED = import.meta.glob<string>('../../host/testing/sessions/release-b75ab29a/lessons/*.lesson', {
  query: '?raw',
  import: 'default',
  eager: true,
});

test.each([
  [
    'the built-in lessons',
    [...lessonFolders(), ...counterexampleFolders()].map((path) => readLessonAt(path)),
  ],
  [
    'the lessons of b75ab29a',
    Object.entries(RELEASED).map(([path, text]) => readLessonFile('x', path, text)),
  ],
])('%s have no warnings', (_, lessons: readonly ReadLesson[]) => {
  expect(lessons.length).toBeGreaterThan(70);
  expect(lessons.flatMap(({ problems }) => problems)).toEqual([]);
  expect(lessons.flatMap((read) => lessonWarnings(read).map(lineOf))).toEqual([]);
});

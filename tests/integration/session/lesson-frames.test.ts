/** The frames of the lessons' steps in the Cluster view: nothing is cut, covered or small, and the subjects are drawn. */
import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { lessonPictures } from '../../../scripts/screens/step-pictures.ts';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { AREAS } from '../../../src/ui/scene/stage/testing/story-problems.ts';

/** Between them: records and fields, replicas, programs on nodes, facts, webhooks and forms. */
const IN_EVERY_RUN = [
  'first-pod',
  'admission-webhooks',
  'one-scheduler-works',
  'let-in-not-drawn-in',
  'canary',
  'custom-resources',
];

const LESSONS = lessonFolders()
  .map((folder) => readLessonFolder(folder).lesson)
  .filter(({ id }) => IS_FULL_RUN || IN_EVERY_RUN.includes(id));

test.each(LESSONS)('the steps of $id are legible', async (lesson) => {
  const pictures = await lessonPictures(lesson, {
    t: translatorFor('en'),
    area: AREAS.wide,
    shares: [0.5, 1],
  });
  expect(pictures.length).toBeGreaterThanOrEqual(Number(IN_EVERY_RUN.includes(lesson.id)));
  expect(
    pictures.flatMap(({ step, problems }) => problems.map((problem) => `${step.what.code}: ${problem}`)),
  ).toEqual([]);
  expect(pictures.filter(({ svg }) => /NaN|Infinity/.test(svg)).map(({ step }) => step.what.code)).toEqual(
    [],
  );
});

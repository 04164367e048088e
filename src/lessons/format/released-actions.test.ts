/**
 * A link or saved work holds the actions that a lesson ran. A lesson that waits for any other action stalls on
 * replay. It may drop one, which then counts as the learner's, or mark a new one as `added`.
 */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { MERGED_LESSONS } from '../merged-lessons.ts';
import { initialNames } from './follow-lesson.ts';
import { interpolateAction } from './lesson-action.ts';
import type { Lesson } from './lesson.ts';
import { RELEASED_ACTIONS } from './testing/released-actions.ts';

/** Released runs of these lessons open on the legacy cluster, which released-lesson-runs.test.ts plays. */
const RELEASED_WORLDS: Readonly<Record<string, string>> = { 'static-pods': 'kubeadm' };

const fingerprintOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 6);

function fingerprintsOf(lesson: Lesson): readonly string[] {
  const names = initialNames(lesson, 'was');
  const actions = [...lesson.setup, ...lesson.steps].flatMap(({ acts, isAdded }) =>
    (isAdded ? [] : acts).map((act) => ({ ...interpolateAction(act, names), text: '' })),
  );
  return [RELEASED_WORLDS[lesson.id] ?? lesson.world, ...actions].map(fingerprintOf);
}

const lessons = new Map(
  lessonFolders()
    .map((folder) => readLessonFolder(folder).lesson)
    .map((lesson) => [lesson.id, lesson]),
);

test.each(Object.entries(RELEASED_ACTIONS).filter(([id]) => !MERGED_LESSONS.has(id)))(
  '%s runs only actions that it ran when it was released, in the same order',
  (id, released) => {
    expect(released).toMatch(new RegExp(`^${fingerprintsOf(lessons.get(id) as Lesson).join('.* ')}`));
  },
);

import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { followLesson } from '../../../lessons/format/follow-lesson.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { runLesson } from './testing/run-lesson.ts';

test('a lesson comes to its end, in a real run, by a line that it does not know', async () => {
  const line = 'kubectl label pods -l app=shop app=shpo --overwrite';
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/typo-in-a-selector')) ?? '',
  );
  const behind = lesson.steps.findIndex(({ kind }) => kind === 'try') + 1;
  // A copy of the lesson types the other line; the lesson itself then reads that run.
  const steps = lesson.steps.map((step, i) =>
    i === behind ? { ...step, acts: step.acts.map((act) => ({ ...act, line })) } : step,
  );
  const { session } = await runLesson({ ...lesson, steps }, 'step');
  const { moments, next } = followLesson(lesson, BOOT_UNTIL_US)(session.wholeTrace);
  expect(session.wholeTrace.logsOf('t1', session.playhead.us).map(({ text }) => text)).toContain(line);
  expect([next, moments[behind]?.actsTaken]).toEqual(['over', 1]);
});

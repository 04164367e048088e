import { expect, test } from 'vitest';
import { readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { lessonOf } from '../../session/place.ts';
import { closeWhatIfRun, openWhatIfRun } from './what-if-run.ts';
import { saveProgress } from '../../lesson-state/progress.ts';
import { runLesson } from './testing/run-lesson.ts';

test('a what-if run has its own branch, and the lesson resumes where it was left', async () => {
  const { lesson } = readLessonFolder('src/lessons/content/misconceptions/m03');
  const { session, played } = await runLesson(lesson, 'step');
  played.close();
  const { branch } = session.state;
  const standUs = Math.floor(session.playhead.us);
  // The lesson's title in an earlier release, which saved work still has.
  session.renameBranch(branch, 'The first Pod');
  saveProgress('first-pod', { branch });
  await openWhatIfRun(session, 'first-pod', 'M12');
  expect(session.state.branches.map(({ name }) => name)).toContain('Do running apps need the control plane?');
  expect(session.state.branch).not.toBe(branch);
  expect(session.playhead.us).toBeLessThan(standUs);
  // Else the page would wait for *Next step*, with nothing to say.
  await expect.poll(() => session.state.branches.at(-1)?.journal.length).toBe(1);
  await closeWhatIfRun(session, { demo: 'first-pod', misconception: 'M12', branch: session.state.branch });
  await expect.poll(() => session.state.branches.map(({ id }) => id)).toEqual([branch]);
  expect(Math.floor(session.playhead.us)).toBe(standUs);
  expect(lessonOf(session.state)).toBe('first-pod');
});

test('a misconception without a counter-world changes nothing', async () => {
  await expect(openWhatIfRun({} as never, 'first-pod', 'M99')).resolves.toBeUndefined();
});

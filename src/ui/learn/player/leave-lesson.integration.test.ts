import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { resumeLesson, isLessonInProgress, leaveLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { lessonMomentAt } from '../../lesson-state/lesson-narration.ts';
import { NO_PROGRESS, savedProgressOf, saveProgress } from '../../lesson-state/progress.ts';
import { lessonOf } from '../../session/place.ts';
import { runLesson } from './testing/run-lesson.ts';

const idle = async () => {
  for (let i = 0; i < 400; i += 1) await Promise.resolve();
};

test('whoever leaves a lesson finds it as it was, whatever was done to the cluster meanwhile', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/api-server-dies')) ?? '',
  );
  const { session, played } = await runLesson(lesson, 'step');
  const stands = () =>
    lessonMomentAt(played.reading.progress(session.wholeTrace).moments, session.playhead.us);
  session.playhead.step(-1, 'storyStep');
  await idle();
  const before = { us: session.playhead.us, step: stands()?.step.text };
  expect(before.step).not.toBe(lesson.steps.at(-1)?.text);
  // Its branch has the lesson's name, as if the page had begun it.
  session.renameBranch('main', lesson.texts.en.title);
  await idle();
  saveProgress(lesson.id, { ...NO_PROGRESS, branch: 'main', world: lesson.world, step: 3 });
  session.set({ lesson: lesson.id });

  await leaveLesson(session);
  await idle();
  expect(lessonOf(session.state)).toBeNull();
  expect(session.state.branch).not.toBe('main');
  expect(session.playhead.us).toBe(before.us);
  expect(session.wholeTrace.objectsAt(before.us, 'pods/default/shop-')).toHaveLength(2);
  await session.kubectl('kubectl delete deployment shop');
  await session.waitForFrontier(before.us + 40_000_000);
  session.playhead.seek(before.us + 40_000_000);
  expect(session.wholeTrace.objectsAt(session.playhead.us, 'pods/default/shop-')).toHaveLength(0);
  expect(isLessonInProgress(session, lesson.id)).toBe(true);
  expect(savedProgressOf(lesson.id).isLeft).toBe(true);

  await resumeLesson(session, lesson.id);
  await idle();
  expect(session.state).toMatchObject({ lesson: lesson.id, branch: 'main' });
  expect(savedProgressOf(lesson.id).isLeft).toBe(false);
  expect({ us: session.playhead.us, step: stands()?.step.text }).toEqual(before);
  expect(session.wholeTrace.objectsAt(before.us, 'pods/default/shop-')).toHaveLength(2);

  // On a busy machine the way back is taken before the other branch is there.
  await Promise.all([leaveLesson(session), resumeLesson(session, lesson.id)]);
  await idle();
  expect(session.state).toMatchObject({ lesson: lesson.id, branch: 'main' });
});

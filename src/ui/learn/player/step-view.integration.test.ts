import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { runLesson } from './testing/run-lesson.ts';

test('a step about API objects opens the Objects view, and the next one returns to the map', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/name-of-another-namespace')) ?? '',
  );
  const { session, played } = await runLesson(lesson, 'step');
  const { moments } = played.reading.progress(session.wholeTrace);
  const viewAt = (text: string) => {
    session.playhead.seek(moments.find(({ step }) => step.text === text)?.standUs ?? 0);
    return session.state.view;
  };
  expect(['a-bakery', 'the-baker-finds-it', 'two-who-ask'].map(viewAt)).toEqual([
    'objects',
    'cluster',
    'objects',
  ]);
});

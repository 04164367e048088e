import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { runLesson } from './testing/run-lesson.ts';

test('playing goes over the minutes in which a cluster only waits, and the reader does not', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/node-unplugged')) ?? '',
  );
  const { isOver, seconds, session } = await runLesson(lesson, 6);
  expect(isOver).toBe(true);
  expect(session.playhead.us).toBeGreaterThan(350_000_000);
  expect(seconds).toBeLessThan(120);
});

test('who only wants to see is not asked to break anything', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/api-server-dies')) ?? '',
  );
  const stops = async (onlyLooks: boolean) => {
    const run = await runLesson(lesson, 6, { onlyLooks, until: 'it-is-gone' });
    expect(run.isOver).toBe(true);
    return run.stops.filter((text) =>
      lesson.steps.some((step) => step.text === text && step.kind === 'break'),
    );
  };
  expect(await stops(false)).not.toEqual([]);
  expect(await stops(true)).toEqual([]);
});

test('a lesson stands where its trace stands: after an undo its act is done again', async () => {
  const { lesson } = readLessonFolder(
    lessonFolders().find((folder) => folder.endsWith('/api-server-dies')) ?? '',
  );
  const { session, played } = await runLesson(lesson, 'step', { until: 'no-answer' });
  const told = () => played.reading.progress(session.wholeTrace).moments.map((moment) => moment.step.text);
  const idle = async () => {
    for (let i = 0; i < 50; i += 1) await Promise.resolve();
  };
  expect(told().at(-1)).toBe('no-answer');
  session.undo();
  await idle();
  expect(told().at(-1)).toBe('it-is-gone');
  session.playhead.step(1, 'storyStep');
  for (let i = 0; i < 200 && told().at(-1) !== 'no-answer'; i += 1) await idle();
  expect(told().at(-1)).toBe('no-answer');
});

test('what the reader has healed by hand is not waited for again', async () => {
  const { lesson } = readLessonFolder(lessonFolders().find((folder) => folder.endsWith('/power-on')) ?? '');
  const { session, played } = await runLesson(lesson, 'step');
  const told = () => played.reading.progress(session.wholeTrace).moments.at(-1)?.step.text;
  const until = async (isSo: () => boolean) => {
    for (let i = 0; i < 4_000 && !isSo(); i += 1) await Promise.resolve();
  };
  for (const wanted of ['nobody-starts-them', 'no-node', 'no-pods']) {
    session.undo();
    await until(() => told() === wanted);
    expect(told()).toBe(wanted);
  }
  await session.act({ kind: 'heal-all' });
  for (let i = 0; i < 10 && told() !== 'one-after-the-other'; i += 1) {
    const before = told();
    session.playhead.step(1, 'storyStep');
    await until(() => told() !== before);
  }
  expect(told()).toBe('one-after-the-other');
  const acts = session.state.branches.find(({ id }) => id === session.state.branch)?.journal ?? [];
  expect(acts.at(-1)?.action).toEqual({ kind: 'heal-all' });
});

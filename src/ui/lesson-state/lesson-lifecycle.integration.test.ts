import { expect, test } from 'vitest';
import { openLesson } from '../../lessons/catalog.ts';
import { Frames, openSession } from '../learn/player/testing/run-lesson.ts';
import { resumeLesson, startCluster, startLesson } from './lesson-lifecycle.ts';
import { saveProgress } from './progress.ts';

test('a new lesson drops a high speed and keeps a low one', async () => {
  const session = await openSession(1, 'standard', new Frames());
  for (const [speed, expected] of [
    [100, 1],
    [0.5, 0.5],
  ] as const) {
    session.playhead.setPace({ speed });
    await startLesson(session, 'first-pod');
    expect(session.playhead.speed).toBe(expected);
  }
});

test('a suspended lesson resumes on its branch after its session was moved to the legacy cluster', async () => {
  const [lesson, world] = ['static-pods', 'kubeadm+legacy'];
  const session = await openSession(1, world, new Frames());
  await startCluster(session, world, (await openLesson(lesson))?.texts.en.title ?? '');
  const { branch } = session.trace;
  saveProgress(lesson, { branch, world: 'kubeadm' });
  await resumeLesson(session, lesson);
  expect(session.state).toMatchObject({ lesson, world, branch });
});

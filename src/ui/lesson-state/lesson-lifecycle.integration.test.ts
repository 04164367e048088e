import { expect, test } from 'vitest';
import { Frames, openSession } from '../learn/player/testing/run-lesson.ts';
import { startLesson } from './lesson-lifecycle.ts';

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

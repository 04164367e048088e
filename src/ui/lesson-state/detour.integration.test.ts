import { expect, test } from 'vitest';
import { Frames, openSession } from '../learn/player/testing/run-lesson.ts';
import { openWhatIfRun } from '../learn/player/what-if-run.ts';
import { lessonOf } from '../session/place.ts';
import type { Session } from '../session/session.ts';
import { endDetour, startDetour } from './detour.ts';
import { resumeLesson, startLesson, tryLessonByHand } from './lesson-lifecycle.ts';

function positionOf({ state, playhead, wholeTrace }: Session) {
  const pods = wholeTrace.objectsAt(playhead.us, 'pods/default/').map(({ key }) => key);
  return { lesson: lessonOf(state), branch: state.branch, us: playhead.us, pods };
}

async function openLessonAt(id: string, step: number): Promise<Session> {
  const session = await openSession(1, 'standard', new Frames());
  expect(await startLesson(session, id, step)).toBe(true);
  return session;
}

test.each([startDetour, tryLessonByHand])(
  '%o copies the cluster, and the lesson stays as it is',
  async (leave) => {
    const session = await openLessonAt('it-comes-back', 3);
    const before = positionOf(session);
    await leave(session);
    expect(positionOf(session)).toEqual({
      ...before,
      lesson: null,
      branch: expect.not.stringMatching(before.branch),
    });
    await session.kubectl('kubectl delete deployment shop');
    await session.waitForFrontier(before.us + 40_000_000);
    session.playhead.seek(before.us + 40_000_000);
    expect([before.pods.length > 0, positionOf(session).pods]).toEqual([true, []]);

    await resumeLesson(session, 'it-comes-back');
    expect(positionOf(session)).toEqual(before);
    // On a busy machine, the way back is taken before the copy is there.
    await Promise.all([leave(session), resumeLesson(session, 'it-comes-back')]);
    expect(positionOf(session)).toEqual(before);
  },
);

test('the Playground says that it shows a copy, until the user leaves it', async () => {
  const session = await openLessonAt('it-comes-back', 3);
  const notices = () => session.state.banners.map(({ text }) => text.code);
  await tryLessonByHand(session);
  expect(notices()).toEqual(['shell.banner.lessonCopy']);
  await resumeLesson(session, 'it-comes-back');
  expect(notices()).toEqual([]);
});

test('a counterexample runs on a branch that is deleted when the lesson resumes', async () => {
  const session = await openLessonAt('first-pod', 3);
  const [before, branches] = [positionOf(session), session.state.branches.map(({ id }) => id)];
  await openWhatIfRun(session, 'M12');
  expect(session.state.branches.at(-1)?.name).toBe('Do running apps need the control plane?');
  // It has no opening question, so its first action runs at once.
  await expect.poll(() => session.state.branches.at(-1)?.journal.length).toBe(1);
  await endDetour(session);
  expect([positionOf(session), session.state.branches.map(({ id }) => id)]).toEqual([before, branches]);
});

test('a counterexample that does not exist fails visibly, and leads back', async () => {
  const session = await openLessonAt('first-pod', 1);
  const before = positionOf(session);
  await openWhatIfRun(session, 'M99');
  expect(session.state.placeStatus.kind).toBe('failed');
  await endDetour(session);
  expect(positionOf(session)).toEqual(before);
});

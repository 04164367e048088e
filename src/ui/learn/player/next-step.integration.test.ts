import { expect, test } from 'vitest';
import { readLesson } from '../../../lessons/format/read-lesson.ts';
import { prepareOpening } from '../../lesson-state/fast-forward.ts';
import { lessonMomentAt } from '../../lesson-state/lesson-narration.ts';
import { togglePresenting } from '../../session/presenting.ts';
import { playLesson } from './play-lesson.ts';
import { Frames, openSession, turn } from './testing/run-lesson.ts';

async function start(yaml: string) {
  const frames = new Frames();
  const session = await openSession(1, 'standard', frames);
  const { lesson } = readLesson({ id: 'x', yaml, en: '', chinese: '' });
  await prepareOpening(session, lesson);
  const played = playLesson(session, lesson, { frames, hasTerminal: true });
  const settle = async () => {
    for (let i = 0; i < 100; i += 1) {
      await turn();
      frames.next();
    }
    return lessonMomentAt(played.reading.progress(session.wholeTrace).moments, session.playhead.us)?.step
      .text;
  };
  const next = () => {
    session.player.step(1);
    return settle();
  };
  await settle();
  return { session, lesson, played, settle, next };
}

const TASK = `minutes: 1
goal: [{ object: pods/default/web }]
steps:
  - question: opening
  - try: task
    solution: { kubectl: "run web --image=nginx:1.27" }
  - end: done
`;

test("a task counts as the learner's if they type its solution", async () => {
  const { session, played, settle, next } = await start(TASK);
  expect(await next()).toBe('task');
  await session.kubectl('kubectl run web --image=nginx:1.27');
  expect(await settle()).toBe('done');
  expect(played.store.getState().isDoneByLearner['task']).toBe(true);
});

test("a skipped task does not count as the learner's, even after a command of theirs", async () => {
  const { session, played, settle, next } = await start(TASK);
  await next();
  await session.kubectl('kubectl get pods');
  await settle();
  expect([await next(), await next()]).toEqual(['task', 'done']);
  expect(played.store.getState().isDoneByLearner['task']).toBe(false);
});

const DELETIONS = `minutes: 1
goal: [{ gone: pods/default/web }]
steps:
  - question: opening
  - { say: runs, do: { kubectl: "run web --image=nginx:1.27" }, until: { object: pods/default/web, has: { status.phase: Running } } }
  - { say: created, do: { kubectl: "create configmap a" }, until: { object: configmaps/default/a } }
  - { say: at-once, do: { kubectl: "delete configmap a" }, until: { gone: configmaps/default/a } }
  - { say: later, do: { kubectl: "delete pod web" }, until: { gone: pods/default/web } }
  - { say: already, do: { kubectl: "get pods" }, until: { gone: pods/default/web } }
  - { say: again, do: { kubectl: "delete pods --all" }, until: { gone: "pods/default/*" } }
  - end: done
`;

test.each([true, false])(
  'one press passes a step that deletes (reduced motion %s)',
  async (reducedMotion) => {
    const { session, lesson, next } = await start(DELETIONS);
    session.set({ reducedMotion });
    togglePresenting(session);
    session.playhead.pause();
    expect(lesson.steps).toHaveLength(8);
    for (const { text } of lesson.steps.slice(1)) expect(await next()).toBe(text);
  },
);

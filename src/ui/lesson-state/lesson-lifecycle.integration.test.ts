import { expect, test } from 'vitest';
import { openLesson } from '../../lessons/catalog.ts';
import { asLessonStep, storyStepAt } from '../narration/story-step.ts';
import { importLessonFile } from '../learn/editor/open-lesson.ts';
import { playLesson } from '../learn/player/play-lesson.ts';
import { Frames, openSession, turn } from '../learn/player/testing/run-lesson.ts';
import { definePlaces, goTo } from '../session/places/navigator.ts';
import { beginCluster } from '../session/places/open-cluster.ts';
import { lessonPosition } from './current-lesson.ts';
import { resumeLesson, startLesson } from './lesson-lifecycle.ts';
import { saveProgress } from './progress.ts';

test('a new lesson drops a high speed and keeps a low one', async () => {
  const session = await openSession(1, 'standard', new Frames());
  for (const [speed, expected] of [
    [100, 1],
    [0.5, 0.5],
  ] as const) {
    session.playhead.setSpeed(speed);
    await startLesson(session, 'first-pod');
    expect(session.playhead.speed).toBe(expected);
  }
});

test('a suspended lesson resumes on its branch after its session was moved to the legacy cluster', async () => {
  const [lesson, world] = ['static-pods', 'kubeadm+legacy'];
  const session = await openSession(1, world, new Frames());
  const title = (await openLesson(lesson))?.texts.en.title;
  await goTo(session, { kind: 'lecture' }, (loader) => beginCluster(loader, title));
  const { branch } = session.trace;
  saveProgress(lesson, { branch, world: 'kubeadm' });
  await resumeLesson(session, lesson);
  expect(session.state).toMatchObject({ place: { id: lesson }, world, branch });
});

const CREATE = 'do: { kubectl: create configmap a }, until: { object: configmaps/default/a }';
const TEXTS = 'intro guess guess.after stop button stopped again again.after done'
  .split(' ')
  .map((id) => `## ${id}\n\nWhat happens next?\n`);

test.each([
  ['at once', 'steps:\n  - question: intro'],
  ['after a setup', `setup: [{ ${CREATE} }]\nsteps:\n  - question: intro`],
  ['after its own action', `steps:\n  - { question: intro, ${CREATE} }`],
])('an opening question that comes %s is shown when the lesson starts', async (_, start) => {
  const frames = new Frames();
  const session = await openSession(1, 'standard', frames);
  const play = async (count: number) => {
    for (let i = 0; i < count; i += 1) {
      frames.next();
      await turn();
    }
    return asLessonStep(storyStepAt(session.storySteps, session.playhead.us))?.position.step;
  };
  const file = `minutes: 1
goal: [{ object: nodes/node-1 }]
${start}
  - { predict: guess, choose: [3], answer: { count: "nodes/*", at: stopped } }
  - { break: stop, offer: [{ text: button, stop: etcd-1 }] }
  - { say: stopped }
  - { check: again, choose: [3], answer: { count: "nodes/*" } }
  - end: done
--- en\n# Title\n\nSubtitle\n\n${TEXTS.join('\n')}`;
  const lesson = importLessonFile(session, 'mine.lesson', file);
  if (lesson === null) throw new Error('the lesson does not load');
  session.set({ reducedMotion: false });
  const activate = () => {
    const player = playLesson(session, lesson, { frames });
    return () => player.close();
  };
  definePlaces(session, { lesson: { activate } });
  await startLesson(session, lesson.id);
  expect(await play(15)).toBe(1);
  await play(60);
  expect([lessonPosition(session, lesson).index, session.playhead.playing]).toEqual([1, false]);
});

import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../../scripts/build/lesson-files.ts';
import { IS_FULL_RUN } from '../../../base/testing/test-size.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { storyStepAt } from '../../narration/story-step.ts';
import { pendingVerdict } from '../../learn/player/pending-verdict.ts';
import { playLesson } from '../../learn/player/play-lesson.ts';
import { Frames, openSession, turn } from '../../learn/player/testing/run-lesson.ts';
import { prepareOpening } from '../../lesson-state/fast-forward.ts';
import { lessonMomentAt } from '../../lesson-state/lesson-narration.ts';
import { replaceAllProgress, savedProgressOf } from '../../lesson-state/progress.ts';
import { hideAnswer, reopenQuestions, revealAnswer } from './reveal.ts';
import { stepGroupsOf } from './step-groups.ts';
import './texts.ts';

const lessonNamed = (id: string) =>
  readLessonFolder(lessonFolders().find((folder) => folder.endsWith(`/${id}`)) ?? '').lesson;

async function present(id: string, lesson = lessonNamed(id)) {
  replaceAllProgress({});
  const frames = new Frames();
  const session = await openSession(1, lesson.world, frames);
  await prepareOpening(session, lesson);
  const { reading } = playLesson(session, lesson, { frames });
  const screen = () => {
    const { moments } = reading.progress(session.wholeTrace);
    const moment = lessonMomentAt(moments, session.playhead.us);
    const answer = moment && pendingVerdict(session.wholeTrace, moments, moment, savedProgressOf(id));
    return { step: moment?.step.text, answer: answer?.question.step.text };
  };
  const next = async () => {
    if (revealAnswer(session, lesson)) return screen();
    const shownAtUs = () => storyStepAt(session.storySteps, session.playhead.us)?.atUs ?? -1;
    const beforeUs = shownAtUs();
    session.playhead.step(1, 'storyStep');
    for (let i = 0; i < 4_000 && shownAtUs() <= beforeUs; i += 1) await turn();
    return screen();
  };
  return { lesson, session, screen, next };
}

test.each(['kube-proxy-stopped', 'how-the-scheduler-chooses', ...(IS_FULL_RUN ? ['canary'] : [])])(
  'the clicker shows every step of %s, and the answer to each question once',
  async (id) => {
    const { lesson, screen, next } = await present(id);
    const seen = [screen()];
    while (seen.at(-1)?.step !== lesson.steps.at(-1)?.text && seen.length < 100) seen.push(await next());
    expect([...new Set(seen.map(({ step }) => step))]).toEqual(lesson.steps.map(({ text }) => text));
    const questions = lesson.steps.filter(({ ask }) => ask !== null).map(({ text }) => text);
    expect(seen.flatMap(({ answer }) => answer ?? [])).toEqual(questions);
    for (const step of questions) expect(seen).toContainEqual({ step, answer: undefined });
  },
);

test('going back hides an answer, and the question can be asked again', async () => {
  const { lesson, session, screen, next } = await present('first-pod');
  const step = 'who-chose-the-node';
  for (let i = 0; i < 40 && screen().answer !== step; i += 1) await next();
  expect(hideAnswer(session, lesson)).toBe(true);
  expect(screen()).toEqual({ step, answer: undefined });
  expect(hideAnswer(session, lesson)).toBe(false);
  await next();
  expect((await next()).step).not.toBe(step);
  session.playhead.step(-1, 'storyStep');
  reopenQuestions(session, lesson);
  expect(screen()).toEqual({ step, answer: undefined });
  expect(await next()).toEqual({ step, answer: step });
});

test('steps are grouped by kind, and a step with a name starts its own group', () => {
  const lesson = lessonNamed('first-pod');
  const withTexts = (said: typeof lesson.texts.en.said) => ({
    ...lesson,
    texts: { ...lesson.texts, en: { ...lesson.texts.en, said } },
  });
  const t = translatorFor('en');
  expect(stepGroupsOf(withTexts({}), t, 0, 1)).toEqual([{ name: 'Intro', steps: [0, 1] }]);
  expect(stepGroupsOf(withTexts({ 'asked.name': { what: 'Request', why: '' } }), t, 0, 2)).toEqual([
    { name: 'Intro', steps: [0] },
    { name: 'Request', steps: [1, 2] },
  ]);
});

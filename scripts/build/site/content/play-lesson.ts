/** Plays a lesson as the links to its steps do, so that a page and the player show the same names and numbers. */
import { COURSE } from '../../../../src/lessons/course.ts';
import { hasBlanks } from '../../../../src/lessons/format/has-blanks.ts';
import type { LessonMoment } from '../../../../src/lessons/format/lesson-moment.ts';
import type { Lesson, LessonStep } from '../../../../src/lessons/format/lesson.ts';
import { type Verdict, verdictOf } from '../../../../src/lessons/format/measure.ts';
import { translatorFor } from '../../../../src/ui/kit/i18n.ts';
import { FillInTasks } from '../../../../src/ui/learn/fill-in/fill-in-tasks.ts';
import { reserveColours } from '../../../../src/ui/learn/player/reserve-colours.ts';
import { fastForwardLesson } from '../../../../src/ui/lesson-state/fast-forward.ts';
import { lessonNarrationOf, registerLessonTexts } from '../../../../src/ui/lesson-state/lesson-narration.ts';
import { runDial } from './dial.ts';
import { openSession } from './open-session.ts';
import type { PlayedSteps } from './page-step.ts';
import { StepReader } from './step-reader.ts';

/** A picture may show where a message in flight leads. */
const AHEAD_IN_US = 1_000_000;

/** The step of the course's thumbnail, or else the one that the lesson closes on. */
const keyStepOf = ({ id, steps }: Lesson): string | undefined =>
  COURSE.find((entry) => entry.id === id)?.keyStep ?? steps.at(-1)?.text;

/** The picture after a task with blanks shows the results of its checks. */
function checkSolution(tasks: FillInTasks, moment: LessonMoment): Promise<void> {
  return new Promise((resolve) => {
    tasks.store.subscribe((answers) => answers[moment.step.text]?.phase === 'applied' && resolve());
    tasks.skip(moment);
  });
}

export async function playLesson(lesson: Lesson): Promise<PlayedSteps> {
  registerLessonTexts(lesson);
  const session = await openSession(lesson.world);
  reserveColours(session.trace, lesson);
  const narration = lessonNarrationOf(lesson);
  const tasks = new FillInTasks(session, lesson, narration);
  const en = new StepReader(session, lesson, translatorFor('en'));
  const chinese = new StepReader(session, lesson, translatorFor('zh-CN'));
  const verdicts = new Map<LessonStep, Verdict>();
  for (const [i, step] of lesson.steps.entries()) {
    await fastForwardLesson(session, lesson, i + 1);
    await session.waitForFrontier(session.playhead.us + AHEAD_IN_US);
    const trace = session.wholeTrace;
    const moments = narration.progress(trace).moments.slice(0, i + 1);
    if (moments.length <= i) throw new Error(`The run does not reach the step "${step.text}".`);
    for (const moment of moments.filter((one) => !verdicts.has(one.step))) {
      const verdict = verdictOf(trace, moments, moment);
      if (verdict) verdicts.set(moment.step, verdict);
    }
    const hold = { moments, storySteps: tasks.withAnswers(narration.storySteps(trace)).slice(0, i + 1) };
    for (const reader of [en, chinese]) reader.read(hold);
    if (hasBlanks(step)) await checkSolution(tasks, moments[i] as LessonMoment);
  }
  const dialIn = await runDial(lesson);
  const stepsOf = (reader: StepReader) => reader.finish(verdicts, dialIn?.(reader.t));
  return {
    steps: { en: stepsOf(en), 'zh-CN': stepsOf(chinese) },
    posters: { en: en.posters, 'zh-CN': chinese.posters },
    keyFrame: en.steps.find(({ id }) => id === keyStepOf(lesson))?.picture.wide,
  };
}

/** The progress bar below the caption in presenter mode. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { useText } from '../../kit/i18n.ts';
import { decisionPodOf } from '../../session/canvas.ts';
import { useStorySteps, useSession, useSessionState } from '../../session/hooks.ts';
import { RunProgress } from '../../panels/caption/chapter-strip.tsx';
import { Progress, type ProgressMark, ProgressRow } from '../../widgets/caption/progress.tsx';
import { PlaylistPosition } from '../playlist/playlist-stage.tsx';
import { stepRangeOf } from '../playlist/references.ts';
import { useActiveRun } from '../playlist/run.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { useCurrentLesson, useStepIndex } from '../../lesson-state/current-lesson.ts';
import css from './presenter.module.css';
import { reopenQuestions } from './reveal.ts';
import { stepGroupsOf } from './step-groups.ts';

/** A lesson's steps are grouped and limited to the playlist item. Everything else is shown as in Learn. */
export function PresenterSteps() {
  const inside = useSessionState(decisionPodOf);
  const lesson = useCurrentLesson();
  return (
    <ProgressRow>
      {lesson === null || inside !== null ? <RunProgress /> : <LessonSteps lesson={lesson} />}
    </ProgressRow>
  );
}

/** One bar per step, in named groups. */
function LessonSteps({ lesson }: { readonly lesson: Lesson }) {
  const t = useText();
  const session = useSession();
  const storySteps = useStorySteps();
  const now = useStepIndex(lesson);
  const run = useActiveRun();
  const item = run?.item;
  const [first, last] = item?.kind === 'lesson' ? stepRangeOf(item, lesson) : [0, lesson.steps.length - 1];
  const markOf = (index: number): ProgressMark => {
    const id = lesson.steps[index]?.text ?? '';
    const storyStep = storySteps.find(({ what }) => what.code === lessonTextCode(lesson, id));
    const go = () => {
      session.playhead.pause();
      if (storyStep !== undefined) session.playhead.seek(storyStep.standUs);
      reopenQuestions(session, lesson);
    };
    return {
      // Later captions would give answers away.
      label:
        storyStep === undefined || index > now
          ? t('story.position', { step: index - first + 1, of: last - first + 1 })
          : t.say(storyStep.what),
      state: index < now ? 'past' : index === now ? 'now' : 'later',
      ...(storyStep === undefined ? {} : { go }),
    };
  };
  const groups = stepGroupsOf(lesson, t, first, last).map(({ name, steps }) => ({
    name,
    marks: steps.map(markOf),
  }));
  return (
    <>
      <Progress label={t('story.lessonSteps')} groups={groups} />
      <p className={css.place}>
        {run === null ? <span>{lesson.texts[t.locale].title}</span> : <PlaylistPosition run={run} />}
        <strong>{t('story.position', { step: Math.max(1, now - first + 1), of: last - first + 1 })}</strong>
      </p>
    </>
  );
}

/** The progress bar below the caption in presenter mode. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { useText } from '../../kit/i18n.ts';
import { useStoryStep, useStorySteps, useSession, useSessionState } from '../../session/hooks.ts';
import { decisionStepsAround } from '../../panels/caption/decision-marks.tsx';
import { groupDecisionStages } from '../../widgets/caption/decision-stages.ts';
import { goToMilestone } from '../../widgets/caption/go-to-milestone.ts';
import {
  milestoneLabel,
  FIRST_VISIT_MILESTONES,
  useSubjectNode,
} from '../../panels/caption/chapter-strip.tsx';
import type { CaptionState } from '../../widgets/caption/caption-state.ts';
import { stepRangeOf } from '../playlist/references.ts';
import { useActiveRun } from '../playlist/run.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { useCurrentLesson, useStepIndex } from '../../lesson-state/current-lesson.ts';
import css from './presenter.module.css';
import { reopenQuestions } from './reveal.ts';
import { stepGroupsOf } from './step-groups.ts';

/** A step of what is told, as a piece of the line below the sentence. */
interface Mark {
  readonly id: string;
  /** Shown below it; empty where there are too many. */
  readonly name: string;
  readonly state: 'past' | 'now' | 'later';
  /** Read aloud in place of a name. */
  readonly says: string;
  readonly go?: () => void;
}

/**
 * Where one stands: the steps of a decision that is told from inside, of a lesson, or the chapters of the
 * run.
 */
export function PresenterSteps({ caption }: { readonly caption: CaptionState }) {
  const inside = useSessionState((state) => state.inside);
  const lesson = useCurrentLesson();
  if (inside !== null) return <DecisionSteps />;
  return lesson === null ? <Chapters caption={caption} /> : <LessonSteps lesson={lesson} />;
}

function Line({ marks, label }: { readonly marks: readonly Mark[]; readonly label: string }) {
  return (
    <ol className={css.steps} aria-label={label} data-named={marks.some(({ name }) => name !== '')}>
      {marks.map(({ id, name, state, says, go }) => (
        <li key={id} data-state={state}>
          <button
            type="button"
            disabled={go === undefined}
            aria-current={state === 'now' ? 'step' : undefined}
            aria-label={name === '' ? says : undefined}
            onClick={go}
          >
            <span className={css.bar} />
            {name !== '' && <span className={css.name}>{name}</span>}
          </button>
        </li>
      ))}
    </ol>
  );
}

function Chapters({ caption }: { readonly caption: CaptionState }) {
  const t = useText();
  const session = useSession();
  const node = useSubjectNode(caption);
  const hasActed = useSessionState((state) => state.hasActed);
  const milestones = hasActed ? caption.milestones : FIRST_VISIT_MILESTONES;
  const marks = milestones.map((milestone): Mark => {
    const name = hasActed
      ? milestoneLabel(milestone, caption, node, t)
      : t(`story.chapter.${milestone.name}`);
    const go = () => void goToMilestone(session, milestone.name);
    return { id: milestone.name, name, says: name, state: milestone.state, ...(hasActed ? { go } : {}) };
  });
  return <Line marks={marks} label={t('story.chapters')} />;
}

/** With more groups than this, only the current one is named. */
const NAMED_GROUPS_MAX = 7;

/** One bar per step, in named groups. */
function LessonSteps({ lesson }: { readonly lesson: Lesson }) {
  const t = useText();
  const session = useSession();
  const storySteps = useStorySteps();
  const now = useStepIndex(lesson);
  const item = useActiveRun()?.item;
  const [first, last] = item?.kind === 'lesson' ? stepRangeOf(item, lesson) : [0, lesson.steps.length - 1];
  const markOf = (index: number): Mark => {
    const id = lesson.steps[index]?.text ?? '';
    const storyStep = storySteps.find(({ what }) => what.code === lessonTextCode(lesson, id));
    const go = () => {
      session.playhead.pause();
      if (storyStep !== undefined) session.playhead.seek(storyStep.standUs);
      reopenQuestions(session, lesson);
    };
    return {
      id,
      name: '',
      // Later captions would give answers away.
      says: storyStep === undefined || index > now ? t('story.behind') : t.say(storyStep.what),
      state: index < now ? 'past' : index === now ? 'now' : 'later',
      ...(storyStep === undefined ? {} : { go }),
    };
  };
  const groups = stepGroupsOf(lesson, t, first, last);
  const namesFit = groups.length <= NAMED_GROUPS_MAX;
  const current = groups.find(({ steps }) => steps.includes(now))?.name;
  const position = t('presenter.step', { at: Math.max(1, now - first + 1), n: last - first + 1 });
  return (
    <div className={css.line}>
      <div className={css.groups} role="group" aria-label={t('presenter.steps')}>
        {groups.map(({ name, steps }) => (
          <div key={steps[0]} style={{ flexGrow: steps.length }} data-current={steps.includes(now)}>
            <Line marks={steps.map(markOf)} label={name} />
            {namesFit && (
              <span className={css.name} aria-hidden>
                {name}
              </span>
            )}
          </div>
        ))}
      </div>
      <p className={css.place}>
        <span>{lesson.texts[t.locale].title}</span>
        <strong>{namesFit || current === undefined ? position : `${current} · ${position}`}</strong>
      </p>
    </div>
  );
}

function DecisionSteps() {
  const t = useText();
  const { playhead } = useSession();
  const storySteps = useStorySteps();
  const storyStep = useStoryStep();
  const us = storyStep?.atUs ?? 0;
  const marks = groupDecisionStages(decisionStepsAround(storySteps, storyStep), 1).map(
    ({ name, storySteps: steps }): Mark => {
      const at = storyStep === undefined ? -1 : steps.indexOf(storyStep);
      const stage = t(`story.decision.${name}`);
      const [first] = steps;
      const go = () => {
        playhead.pause();
        if (first !== undefined) playhead.seek(first.standUs);
      };
      return {
        id: `${name} ${first?.atUs}`,
        name: at < 0 ? stage : t('story.decision.at', { stage, at: at + 1, n: steps.length }),
        says: stage,
        state: at >= 0 ? 'now' : (first?.atUs ?? 0) <= us ? 'past' : 'later',
        go,
      };
    },
  );
  return <Line marks={marks} label={t('story.steps')} />;
}

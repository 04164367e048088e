import { useMemo } from 'react';
import type { StoryStep } from '../../narration/story-step.ts';
import { useText } from '../../kit/i18n.ts';
import { useStoryStep, useStorySteps, useSession } from '../../session/hooks.ts';
import { type DecisionStage, groupDecisionStages } from '../../widgets/caption/decision-stages.ts';
import css from './chapter-strip.module.css';

/** More would be too thin to be hit. */
const MARKS_MAX = 48;

/** The steps of the decision that is told now, or else of the next one: those between two beats of the free story. */
export function decisionStepsAround(
  storySteps: readonly StoryStep[],
  storyStep: StoryStep | undefined,
): readonly StoryStep[] {
  const isStep = (entry: StoryStep | undefined) => /^(?:decision|scene)\./.test(entry?.what.code ?? '');
  const here = storyStep === undefined ? -1 : storySteps.indexOf(storyStep);
  let first = isStep(storySteps[here]) ? here : storySteps.findIndex((entry, i) => i > here && isStep(entry));
  if (first < 0) first = storySteps.findLastIndex(isStep);
  if (first < 0) return [];
  let end = first + 1;
  while (first > 0 && isStep(storySteps[first - 1])) first -= 1;
  while (isStep(storySteps[end])) end += 1;
  return storySteps.slice(first, end);
}

/** A decision from inside: one mark a step, stage by stage. */
export function DecisionMarks() {
  const t = useText();
  const storySteps = useStorySteps();
  const storyStep = useStoryStep();
  const stages = useMemo(
    () => groupDecisionStages(decisionStepsAround(storySteps, storyStep), MARKS_MAX),
    [storySteps, storyStep],
  );
  const us = storyStep?.atUs ?? 0;
  return (
    <ol className={css.stages} aria-label={t('story.steps')}>
      {stages.map((stage) => {
        const at = storyStep === undefined ? -1 : stage.storySteps.indexOf(storyStep);
        const name = t(`story.decision.${stage.name}`);
        return (
          <li key={stage.storySteps[0]?.atUs} data-now={at >= 0} style={{ flexGrow: stage.marks.length }}>
            <Marks stage={stage} us={us} isHere={at >= 0} />
            <span className={css.name}>
              {at < 0
                ? name
                : t('story.decision.at', { stage: name, at: at + 1, n: stage.storySteps.length })}
            </span>
          </li>
        );
      })}
    </ol>
  );
}

interface MarksProps {
  readonly stage: DecisionStage;
  readonly us: number;
  readonly isHere: boolean;
}

function Marks({ stage: { marks }, us, isHere }: MarksProps) {
  const t = useText();
  const { playhead } = useSession();
  const current = marks.findLastIndex(({ first }) => first.atUs <= us);
  const goTo = ({ standUs }: StoryStep) => {
    playhead.pause();
    playhead.seek(standUs);
  };
  return (
    <span className={css.marks}>
      {marks.map(({ first, isBad }, i) => (
        <button
          key={`${first.atUs} ${first.what.code} ${first.event}`}
          type="button"
          className={css.step}
          data-state={i > current ? 'later' : i === current && isHere ? 'now' : 'past'}
          data-bad={isBad}
          aria-current={i === current && isHere ? 'step' : undefined}
          // What comes is not told before it is there.
          aria-label={i > current ? t('story.behind') : t.say(first.what)}
          onClick={() => goTo(first)}
        />
      ))}
    </span>
  );
}

import { useMemo } from 'react';
import type { StoryStep } from '../../narration/story-step.ts';
import { useText } from '../../kit/i18n.ts';
import { useStoryStep, useStorySteps, useSession } from '../../session/hooks.ts';
import { groupDecisionStages } from './decision-stages.ts';
import type { Playhead } from '../../playback/playhead.ts';
import { Progress, type ProgressGroup } from './progress.tsx';

/** More would be too thin to be hit. */
const MARKS_MAX = 48;

/** The steps of the decision that is told now, or else of the next one: those between two beats of the free story. */
function decisionStepsAround(
  storySteps: readonly StoryStep[],
  storyStep: StoryStep | undefined,
): readonly StoryStep[] {
  const isStep = (entry: StoryStep | undefined) => entry?.kind === 'motion';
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
  const { playhead } = useSession();
  const storySteps = useStorySteps();
  const storyStep = useStoryStep();
  const stages = useMemo(
    () => groupDecisionStages(decisionStepsAround(storySteps, storyStep), MARKS_MAX),
    [storySteps, storyStep],
  );
  const us = storyStep?.atUs ?? 0;
  const groups = stages.map(({ name, storySteps: steps, marks }): ProgressGroup => {
    const at = storyStep === undefined ? -1 : steps.indexOf(storyStep);
    const stage = t(`story.decision.${name}`);
    const current = marks.findLastIndex(({ first }) => first.atUs <= us);
    return {
      name: at < 0 ? stage : t('story.decision.at', { stage, at: at + 1, n: steps.length }),
      marks: marks.map(({ first }, i) => ({
        // Later captions would give the result away.
        label:
          i > current
            ? t('story.stageStep', { stage, step: steps.indexOf(first) + 1, of: steps.length })
            : t.say(first.what),
        state: i > current ? 'later' : i === current && at >= 0 ? 'now' : 'past',
        go: pauseAt(playhead, first.standUs),
      })),
    };
  });
  return <Progress label={t('story.steps')} groups={groups} />;
}

export const pauseAt = (playhead: Playhead, us: number) => (): void => {
  playhead.pause();
  playhead.seek(us);
};
